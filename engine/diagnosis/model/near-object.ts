/** The object that a reference to a missing one may have meant. */

import type { NearMiss } from '../../links/names/intended-object.ts'

export type NearObject = NearMiss | { readonly type: 'other-kind'; readonly kind: string }

/** The name to write instead. A hash changes with the contents, and the object of another stage has other data, so neither is offered. */
export const intendedNameOf = (near: NearObject | undefined): string | undefined =>
  near?.type === 'similar-name' || near?.type === 'unused' ? near.name : undefined
