/** Values of a Helm release that its chart never reads. Helm ignores them without a word. */

import { listObjects, type Store } from '../../etcd/store.ts'
import { decodeRelease } from '../../helm/storage.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { isMap, jsonAtPath, jsonListAt, jsonTextAt } from '../../std/json-value.ts'
import { misuseChain } from '../commands/attempt.ts'
import type { Link } from '../model/chain.ts'

const MAX_RELEASES = 10

/** Only top-level keys, because a template may print everything below one. */
function unreadKeys(release: unknown): readonly string[] {
  const given = jsonAtPath(release, 'config')
  const chart = jsonAtPath(release, 'chart')
  // A release does not store the templates of its subcharts.
  const hasSubcharts =
    jsonListAt(chart, 'metadata', 'dependencies').length > 0 ||
    /^# Source: .*\/charts\//m.test(jsonTextAt(release, 'manifest'))
  if (!isMap(given) || hasSubcharts) return []
  const files = [...jsonListAt(chart, 'templates'), ...jsonListAt(chart, 'files')]
  // `tpl` can render a file or another value.
  const values = JSON.stringify([jsonAtPath(chart, 'values'), Object.values(given)])
  const text = [...files.map((file) => textOfBase64(jsonTextAt(file, 'data'))), values].join('\n')
  if (/\.Values(?!\.\w)|\.Values\.AsMap/.test(text)) return []
  const read = new Set(text.match(/(?<=\.Values\.)\w+/g))
  return Object.keys(given).filter((key) => !read.has(key))
}

export const unreadHelmValues = (store: Store, namespace: string): readonly Link[] =>
  listObjects(store, 'secrets', namespace)
    .filter(({ metadata: { labels } }) => labels?.owner === 'helm' && labels.status === 'deployed')
    .slice(0, MAX_RELEASES)
    .flatMap((secret) => {
      const [key] = unreadKeys(decodeRelease(jsonAtPath(secret, 'data', 'release')))
      return key === undefined
        ? []
        : misuseChain(`helm get values ${secret.metadata.labels?.name} -n ${namespace}`, 'helm-value-unread', key)
    })
