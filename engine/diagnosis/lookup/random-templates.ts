/**
 * Finds the function that makes a chart render an object differently each time, such as `randAlphaNum` for the password in a Secret. The
 * templates can be read from the cluster, because Helm stores them with the release.
 */

import type { KubeObject } from '../../api/object.ts'
import { HELM_RELEASE_NAME_ANNOTATION, HELM_RELEASE_NAMESPACE_ANNOTATION } from '../../api/well-known-names.ts'
import type { Store } from '../../etcd/store.ts'
import { decodeRelease } from '../../helm/storage.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { releaseHistories } from './helm-releases.ts'

const RANDOM_FUNCTION =
  /\b(?:rand(?:AlphaNum|Alpha|Numeric|Ascii|Bytes|Int)|uuidv4|gen(?:CA|PrivateKey|SelfSignedCert|SignedCert))\b/

const documentsOf = (text: string): readonly string[] => text.split(/^---.*$/m)

/** Whether the text has `key: value` anywhere. It compares words, because a template is not valid YAML. */
function setsField(document: string, key: string, value: string): boolean {
  const words = document.split(/[\s"',{}]+/)
  return words.some((word, index) => word === `${key}:` && words[index + 1] === value)
}

/**
 * The name of the first random function in the template of an object. Undefined if there is none, or if the template also calls `lookup`,
 * because it may then keep the old value.
 */
export function randomFunctionIn(store: Store, { kind, metadata }: KubeObject): string | undefined {
  const { [HELM_RELEASE_NAME_ANNOTATION]: name = '', [HELM_RELEASE_NAMESPACE_ANNOTATION]: namespace = '' } =
    metadata.annotations ?? {}
  const release = decodeRelease(releaseHistories(store, namespace).get(name)?.at(-1)?.data)
  const rendered = documentsOf(release?.manifest ?? '').find(
    (document) => setsField(document, 'kind', kind) && setsField(document, 'name', metadata.name),
  )
  // The comment begins with the name of the chart, as in `# Source: shop/templates/secret.yaml`.
  const path = /^# Source: [^/]+\/(.+)$/m.exec(rendered ?? '')?.[1]
  const template = release?.chart.templates?.find((file) => file.name === path)
  const text = documentsOf(textOfBase64(template?.data ?? ''))
    .filter((document) => setsField(document, 'kind', kind))
    .join('\n')
  return /\blookup\b/.test(text) ? undefined : RANDOM_FUNCTION.exec(text)?.[0]
}
