/** Decides whether a maintainer would fix a failure, or would tell the user to choose other values. */
import { ruleNameOf } from '../../accept/rules.ts'
import { needsBlankValue, needsOtherSwitch, switchesOffTarget } from './companions.ts'
import { hasBetterValue, hasWrongStructure, namesOwnValue, rejectsOwnValue } from './made-up.ts'
import type { Trial } from './trial.ts'

type Excuse = (trial: Trial) => boolean

const FOR_REJECTIONS: readonly Excuse[] = [rejectsOwnValue, hasBetterValue, needsBlankValue]

const FOR_REFERENCES: readonly Excuse[] = [
  namesOwnValue,
  switchesOffTarget,
  rejectsOwnValue,
  hasBetterValue,
  needsOtherSwitch,
  needsBlankValue,
]

/** By rule, the cheapest first. */
const EXCUSES: ReadonlyMap<string, readonly Excuse[]> = new Map([
  ['helm-render', [hasWrongStructure, hasBetterValue, needsBlankValue]],
  ['invalid-manifest', FOR_REJECTIONS],
  ['not-in-version', FOR_REJECTIONS],
  ['unknown-field', FOR_REJECTIONS],
  ['unknown-value', FOR_REJECTIONS],
  ['duplicate-key', [namesOwnValue, hasBetterValue]],
  ['duplicate-object', [hasBetterValue]],
  ['ignored-value', []],
  ['namespace-override', []],
])

export function isChartsFault(trial: Trial): boolean {
  if (trial.render(trial.candidate).rendered.refusal !== undefined) return false
  return !(EXCUSES.get(ruleNameOf(trial.failure.finding)) ?? FOR_REFERENCES).some((excuses) => excuses(trial))
}
