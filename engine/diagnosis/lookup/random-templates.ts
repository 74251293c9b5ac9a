/** Finds the call that makes a chart render an object differently each time. Helm keeps the templates with the release. */

import type { KubeObject } from '../../api/object.ts'
import { HELM_RELEASE_NAME_ANNOTATION, HELM_RELEASE_NAMESPACE_ANNOTATION } from '../../api/well-known-names.ts'
import type { Store } from '../../etcd/store.ts'
import { decodeRelease } from '../../helm/storage.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { releaseHistories } from './helm-releases.ts'

const RANDOM_FUNCTION =
  /\b(?:rand(?:AlphaNum|Alpha|Numeric|Ascii|Bytes|Int)|uuidv4|gen(?:CA|PrivateKey|SelfSignedCert|SignedCert))\b/

const documentsOf = (text: string): readonly string[] => text.split(/^---.*$/m)

function setsField(document: string, key: string, value: string): boolean {
  const words = document.split(/[\s"',{}]+/)
  return words.some((word, index) => word === `${key}:` && words[index + 1] === value)
}

/** For example `randAlphaNum`. Undefined if the template also calls `lookup`, because it may then keep the old value. */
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
