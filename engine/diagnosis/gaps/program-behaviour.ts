/**
 * Keeps the diagnosis from blaming a field for what only kubefold's model of a program did.
 *
 * Suppose that a probe fails because nothing listens on its port, and that the container runs a stand-in. The real program might listen
 * there, so "correct the port" could be wrong. The chain then ends with a gap instead, which says what kubefold does not model.
 */

import { isConcludedFromBehaviour } from '../causes/lookup.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import type { PodContainer } from '../workloads/pods/pod-container.ts'
import { ignoredSettingGap, imageUserGap, reportedGap, standInGap } from './programs.ts'

/** The settings of Redis that may define further accounts or passwords. */
const ACCOUNT_SETTINGS = /\b(?:user|aclfile|include)\b/

/**
 * Replaces the root cause with a gap if it rests on behaviour that kubefold does not model. That is so if the real image's user is not
 * known, if a stand-in runs, if the model has reported something that it lacks, or, for a probe, if the model ignores a setting that
 * matters.
 */
export function withProgramGap(subject: PodContainer, chain: Chain): Chain {
  const { cause } = rootOf(chain)
  const ofUser = cause.type === 'container-runs-as-root' && imageUserGap(subject)
  if (ofUser) return [...chain.slice(0, -1), ofUser]
  if (!isConcludedFromBehaviour(cause)) return chain
  const port = 'port' in cause && 'probe' in cause ? Number(cause.port) : undefined
  // Which ignored settings matter: those about accounts if the probe's login was refused, and by default those about ports.
  const about = 'isLoginRefused' in cause ? ACCOUNT_SETTINGS : undefined
  const gap =
    standInGap(subject, port) ??
    reportedGap(subject) ??
    ('probe' in cause ? ignoredSettingGap(subject, about) : undefined)
  return gap ? [...chain.slice(0, -1), gap] : chain
}
