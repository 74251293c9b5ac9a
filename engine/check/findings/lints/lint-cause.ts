/** The causes of the findings of lints. Their text is in the entry of each lint, in `rules/lints/`. */
import type { StallCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { FailedCallCause } from '../calls/failed-call.ts'

export type LintCause =
  /** The default: the field that the finding points at, and the key or value in it, if the lint names one. */
  | { readonly type: 'linted-field'; readonly path: readonly string[]; readonly value: string | undefined }
  /** A probe uses a port that the container is not known to serve. */
  | { readonly type: 'unserved-port'; readonly port: number }
  /** A rollout is stuck. A scenario gives the same cause. */
  | StallCause
  | FailedCallCause

/** Undefined if the finding is not that of a lint, or if its cause is masked: reduced to its `type`, to hide the value of a Secret. */
export const lintCauseOf = ({ isLint, cause }: Finding): LintCause | undefined =>
  isLint && cause && !cause.isMasked ? (cause as LintCause) : undefined

/** Whether the new Pod of a rollout is on another node, and cannot attach the volume of the old one. */
export const isMultiAttach = (cause: LintCause | undefined): boolean =>
  cause?.type === 'exclusive-volume' && cause.isMultiAttach
