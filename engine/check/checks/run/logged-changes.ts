/**
 * Helps to tell what a write to the API server has changed. A `LoggedChange` has the object before and after the write.
 * For example, `kubectl cordon` makes a write that `repelsPods`, and a repeated `kubectl apply` leaves `contentOf` its
 * object as it was.
 */
import type { KubeObject } from '../../../api/object.ts'
import { LAST_APPLIED_ANNOTATION } from '../../../api/well-known-names.ts'
import type { LoggedChange } from '../../../etcd/store.ts'
import { jsonAtPath, jsonListAt, jsonMapAt, withoutKey } from '../../../std/json-value.ts'

/** Whether the write deletes, cordons or taints a node. */
export const repelsPods = ({ before, after }: LoggedChange): boolean =>
  after === undefined ||
  (jsonAtPath(after, 'spec', 'unschedulable') === true && !jsonAtPath(before, 'spec', 'unschedulable')) ||
  jsonListAt(after, 'spec', 'taints').length > jsonListAt(before, 'spec', 'taints').length

/** Whether the object is Helm's record of a release, which Helm writes even if the release changes nothing. */
export const isReleaseRecord = ({ before, after }: LoggedChange): boolean =>
  (after ?? before)!.metadata.labels?.owner === 'helm'

/** What a user can change in an object, apart from its name. */
export const contentOf = ({ metadata, ...content }: KubeObject): object => ({
  ...withoutKey(jsonMapAt(content), 'status'),
  labels: metadata.labels,
  annotations: withoutKey(jsonMapAt(metadata, 'annotations'), LAST_APPLIED_ANNOTATION),
})

export const templateOf = (object: KubeObject | undefined): unknown => jsonAtPath(object, 'spec', 'template')
