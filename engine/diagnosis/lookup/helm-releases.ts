/** The history of Helm's releases, which Helm keeps in a Secret for each revision. */

import { listObjects, type Store } from '../../etcd/store.ts'
import type { Hook } from '../../helm/manifests.ts'
import { decodeRelease } from '../../helm/storage.ts'
import { groupBy } from '../../std/group-by.ts'
import { jsonAtPath } from '../../std/json-value.ts'

export interface Revision {
  readonly release: string
  readonly revision: number
  readonly status: string
  /** The encoded release. */
  readonly data: unknown
}

/** The revisions of each release by its name, oldest first. */
export function releaseHistories(store: Store, namespace: string): ReadonlyMap<string, readonly Revision[]> {
  const revisions = listObjects(store, 'secrets', namespace)
    .filter(({ metadata }) => metadata.labels?.owner === 'helm')
    .map((secret) => {
      const { name = '', version, status = '' } = secret.metadata.labels!
      return { release: name, revision: Number(version), status, data: jsonAtPath(secret, 'data', 'release') }
    })
    .toSorted((one, other) => one.revision - other.revision)
  return groupBy(revisions, ({ release }) => release)
}

export function hooksOf(revision: Revision | undefined): readonly Hook[] {
  const stored = decodeRelease(revision?.data)?.hooks
  return (Array.isArray(stored) ? stored : []).filter((hook) => typeof jsonAtPath(hook, 'name') === 'string')
}
