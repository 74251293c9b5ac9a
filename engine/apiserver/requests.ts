/**
 * What the API server does for people and their programs, and never for the cluster's own parts, which are trusted: it reads and checks
 * what they write, and answers lists and watches over HTTP, server-side apply, scaling, evictions, logs, reviews. All of it is loaded
 * with the first such request.
 */
import { checkApproval, checkSigning, checkSubject } from './admission/certificates.ts'
import { checkResize } from './admission/claim-resize.ts'
import { takeDefaultClass } from './admission/default-classes.ts'
import { restrictNode } from './admission/node-restriction.ts'
import { checkPodResize } from './admission/pod-resize.ts'
import { secure } from './admission/pod-security/pod-security.ts'
import { takeRuntimeClass } from './admission/runtime-class.ts'
import type { Stage } from './exchange.ts'
import { apply } from './stages/apply.ts'
import { decode } from './stages/decode.ts'
import { deleteCollection } from './stages/delete-collection.ts'
import { forgetDisabled } from './stages/forget-disabled.ts'
import { judge } from './stages/judge.ts'
import { checkListOptions, checkVersionAsked, list } from './stages/list.ts'
import { checkOptions } from './stages/options.ts'
import { validateCreate, validateUpdate } from './stages/validate.ts'
import { warnOfOrphans } from './stages/warn-of-orphans.ts'
import { watch } from './stages/watch.ts'
import { accessReviews } from './subresources/access-reviews.ts'
import { binding } from './subresources/binding.ts'
import { bindings } from './subresources/bindings.ts'
import { componentStatus } from './subresources/component-status.ts'
import type { Door } from './subresources/door.ts'
import { eviction } from './subresources/eviction.ts'
import { kubeletDoors } from './subresources/kubelet.ts'
import { proxyDoors } from './subresources/proxy.ts'
import { scale } from './subresources/scale.ts'
import { selfSubjectReview } from './subresources/self-subject-review.ts'
import { serviceAccountToken, tokenReview } from './subresources/service-account-token.ts'

export const DOORS: readonly Door[] = [
  scale,
  eviction,
  serviceAccountToken,
  tokenReview,
  selfSubjectReview,
  binding,
  bindings,
  ...accessReviews,
  ...kubeletDoors,
  ...proxyDoors,
  componentStatus,
]

export const STAGES = {
  apply,
  checkApproval,
  checkListOptions,
  checkOptions,
  checkPodResize,
  checkResize,
  checkSigning,
  checkSubject,
  checkVersionAsked,
  decode,
  deleteCollection,
  forgetDisabled,
  judge,
  list,
  restrictNode,
  secure,
  takeDefaultClass,
  takeRuntimeClass,
  validateCreate,
  validateUpdate,
  warnOfOrphans,
  watch,
} satisfies Readonly<Record<string, Stage>>

export { jsonPatch } from '../api/json-patch.ts'
export { lookedAt } from './bootstrap/look.ts'
export { asSeen, inFewWords, spelledOut } from './in-few-words.ts'
export { otherUid } from './other-uid.ts'
export { settledElsewhere } from './other-versions.ts'
export { readSent } from './subresources/read-sent.ts'
