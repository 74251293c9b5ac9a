/** Reads what one write of a step has changed. */
import type { KubeObject } from '../../../api/object.ts'
import { LAST_APPLIED_ANNOTATION } from '../../../api/well-known-names.ts'
import type { LoggedChange } from '../../../etcd/store.ts'
import { jsonAtPath, jsonListAt, jsonMapAt, withoutKey } from '../../../std/json-value.ts'

/** Whether the write deletes, cordons or taints a node. */
export const repelsPods = ({ before, after }: LoggedChange): boolean =>
  after === undefined ||
  (jsonAtPath(after, 'spec', 'unschedulable') === true && !jsonAtPath(before, 'spec', 'unschedulable')) ||
  jsonListAt(after, 'spec', 'taints').length > jsonListAt(before, 'spec', 'taints').length

/** Helm writes the record of a release even if the release changes nothing. */
export const isReleaseRecord = ({ before, after }: LoggedChange): boolean =>
  (after ?? before)!.metadata.labels?.owner === 'helm'

/** What a user can change in an object, apart from its name. */
export const contentOf = ({ metadata, ...content }: KubeObject): object => ({
  ...withoutKey(jsonMapAt(content), 'status'),
  labels: metadata.labels,
  annotations: withoutKey(jsonMapAt(metadata, 'annotations'), LAST_APPLIED_ANNOTATION),
})

export const templateOf = (object: KubeObject | undefined): unknown => jsonAtPath(object, 'spec', 'template')
