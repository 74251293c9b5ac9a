/** Keeps the diagnosis from blaming a field for what only kubefold's model of a program did. */

import { isConcludedFromBehaviour } from '../causes/lookup.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import type { PodContainer } from '../workloads/pods/pod-container.ts'
import { ignoredSettingGap, imageUserGap, reportedGap, standInGap } from './programs.ts'

/** The settings of Redis that may define further accounts or passwords. */
const ACCOUNT_SETTINGS = /\b(?:user|aclfile|include)\b/

/** Replaces a root cause that rests on the behaviour of a program which kubefold does not model. */
export function withProgramGap(subject: PodContainer, chain: Chain): Chain {
  const { cause } = rootOf(chain)
  const ofUser = cause.type === 'container-runs-as-root' && imageUserGap(subject)
  if (ofUser) return [...chain.slice(0, -1), ofUser]
  if (!isConcludedFromBehaviour(cause)) return chain
  const port = 'port' in cause && 'probe' in cause ? Number(cause.port) : undefined
  const about = 'isLoginRefused' in cause ? ACCOUNT_SETTINGS : undefined
  const gap =
    standInGap(subject, port) ??
    reportedGap(subject) ??
    ('probe' in cause ? ignoredSettingGap(subject, about) : undefined)
  return gap ? [...chain.slice(0, -1), gap] : chain
}
