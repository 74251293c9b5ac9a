/**
 * The object that a reference to a missing one may have meant, such as the ConfigMap `app-config` for a Pod that mounts `app-confg`, or a
 * Secret that has the name of the missing ConfigMap.
 */

import type { NearMiss } from '../../links/names/intended-object.ts'

export type NearObject = NearMiss | { readonly type: 'other-kind'; readonly kind: string }

/**
 * The name that a fix may write instead. Some near misses are only mentioned: a name with another hash, which changes with the contents, and
 * the object of another environment, such as `db-staging` for `db-prod`, which has other data.
 */
export const intendedNameOf = (near: NearObject | undefined): string | undefined =>
  near?.type === 'similar-name' || near?.type === 'unused' ? near.name : undefined
