/**
 * Finds the function that makes a chart render an object differently each time, such as `randAlphaNum` for the password in a Secret. The
 * templates can be read from the cluster, because Helm stores them with the release.
 */

import type { KubeObject } from '../../api/object.ts'
import { HELM_RELEASE_NAME_ANNOTATION, HELM_RELEASE_NAMESPACE_ANNOTATION } from '../../api/well-known-names.ts'
import type { Store } from '../../etcd/store.ts'
import { decodeRelease, type Release } from '../../helm/storage.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { jsonAtPath, jsonEquals } from '../../std/json-value.ts'
import { releaseHistories } from './helm-releases.ts'

const RANDOM_FUNCTION =
  /\b(?:rand(?:AlphaNum|Alpha|Numeric|Ascii|Bytes|Int)|uuidv4|gen(?:CA|PrivateKey|SelfSignedCert|SignedCert))\b/

const documentsOf = (text: string): readonly string[] => text.split(/^---.*$/m)

/** Whether the text has `key: value` anywhere. It compares words, because a template is not valid YAML. */
function setsField(document: string, key: string, value: string): boolean {
  const words = document.split(/[\s"',{}]+/)
  return words.some((word, index) => word === `${key}:` && words[index + 1] === value)
}

function latestReleaseOf(store: Store, { metadata }: KubeObject): Release | undefined {
  const { [HELM_RELEASE_NAME_ANNOTATION]: name = '', [HELM_RELEASE_NAMESPACE_ANNOTATION]: namespace = '' } =
    metadata.annotations ?? {}
  return decodeRelease(releaseHistories(store, namespace).get(name)?.at(-1)?.data)
}

/** Whether each value that a template reads, such as `.Values.password`, is equal in both revisions. Other values may differ. */
function readsEqualValues(template: string, earlier: Release | undefined, later: Release | undefined): boolean {
  const paths = [...template.matchAll(/\.Values[\w.]*/g)].map(([reference]) => reference.split('.').slice(2))
  return paths.every(
    (path) =>
      jsonEquals(jsonAtPath(earlier?.config, ...path), jsonAtPath(later?.config, ...path)) &&
      jsonEquals(jsonAtPath(earlier?.chart.values, ...path), jsonAtPath(later?.chart.values, ...path)),
  )
}

/**
 * Returns the random function, such as `randAlphaNum`, that explains why an upgrade has changed an object. Undefined if the template also
 * calls `lookup`, because it may then keep the old value, or if it reads a value that the upgrade has changed.
 */
export function randomFunctionIn(before: Store, after: Store, object: KubeObject): string | undefined {
  const { kind, metadata } = object
  const release = latestReleaseOf(after, object)
  const rendered = documentsOf(release?.manifest ?? '').find(
    (document) => setsField(document, 'kind', kind) && setsField(document, 'name', metadata.name),
  )
  // The comment begins with the name of the chart, as in `# Source: shop/templates/secret.yaml`.
  const path = /^# Source: [^/]+\/(.+)$/m.exec(rendered ?? '')?.[1]
  const template = release?.chart.templates?.find((file) => file.name === path)
  const text = documentsOf(textOfBase64(template?.data ?? ''))
    .filter((document) => setsField(document, 'kind', kind))
    .join('\n')
  if (/\blookup\b/.test(text) || !readsEqualValues(text, latestReleaseOf(before, object), release)) return undefined
  return RANDOM_FUNCTION.exec(text)?.[0]
}
