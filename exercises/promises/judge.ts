/** Runs the Check of a promise, as the page does. */

import { sourceOptionsOf } from '../../engine/check/checks/playback/source.ts'
import { runCheck } from '../../engine/check/checks/run-check.ts'
import { type Finding, headline } from '../../engine/check/model/findings/finding.ts'
import { verdictWithCondition } from '../../engine/check/model/results/check-result.ts'
import type { CheckSource } from '../../engine/check/model/runs/run-plan.ts'
import { bundledEnvironment } from '../../engine/library/check-controllers.ts'
import { type PromiseVerdict, promiseVerdictOf } from './task.ts'

export interface Judgement {
  readonly verdict: PromiseVerdict
  /** Why it is not kept, for the author. */
  readonly reasons: readonly string[]
}

const reasonsIn = (findings: readonly Finding[]): readonly string[] =>
  findings
    .filter(({ severity, isInconclusive }) => severity === 'error' || isInconclusive)
    .map((finding) => `${finding.place.file}:${finding.place.line}: ${headline(finding)}`)

export function judgePromise(source: CheckSource): Judgement {
  const options = sourceOptionsOf(source, { environment: bundledEnvironment() })
  if ('findings' in options) return { verdict: 'inconclusive', reasons: reasonsIn(options.findings) }
  const result = runCheck({ ...options, isVerdictsOnly: true })
  const open = result.expectations
    .filter(({ verdict, onlyIf }) => verdict !== 'held' || onlyIf)
    .map((one) => `${verdictWithCondition(one)}: ${one.says}${one.reason ? ` (${one.reason})` : ''}`)
  return { verdict: promiseVerdictOf(result), reasons: [...open, ...reasonsIn(result.findings)] }
}
