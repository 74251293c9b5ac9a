/** Decides whether a maintainer would fix a failure, or would tell the user to choose other values. */
import { ruleNameOf } from '../../accept/rules.ts'
import { needsBlankValue, needsDnsPolicy, needsOtherSwitch, switchesOffRbac, switchesOffTarget } from './companions.ts'
import {
  followsFromChoice,
  hasBetterValue,
  hasWrongStructure,
  isInconsistent,
  isInvalidInQuotes,
  namesOwnValue,
  rejectsOwnValue,
  removesDefault,
  repeatsOwnValue,
  suppliesObjects,
  suppliesPolicy,
} from './made-up.ts'
import type { Trial } from './trial.ts'

type Excuse = (trial: Trial) => boolean

/** A kind that was removed without a successor is behind a switch for the clusters that still have it. */
const isForOlderClusters: Excuse = ({ failure }) => failure.finding.object?.startsWith('PodSecurityPolicy ') === true

const FOR_REJECTIONS: readonly Excuse[] = [
  suppliesObjects,
  removesDefault,
  isInconsistent,
  followsFromChoice,
  rejectsOwnValue,
  repeatsOwnValue,
  hasBetterValue,
  needsBlankValue,
]

const FOR_LINTS: readonly Excuse[] = [
  suppliesPolicy,
  suppliesObjects,
  removesDefault,
  namesOwnValue,
  switchesOffTarget,
  rejectsOwnValue,
  hasBetterValue,
]

/** The chart creates the target once it has the content. */
const NEED_CONTENT = [
  'missing-object',
  'missing-key',
  'missing-credentials',
  'missing-issuer',
  'missing-route-parent',
  'not-ready',
]

/** The object is an addition to a feature that has its own switch. */
const NEED_FEATURE = [
  'monitor-selects-nothing',
  'unknown-monitor-port',
  'missing-ingress-backend',
  'missing-route-backend',
  'missing-scale-target',
  'budget-selects-no-pods',
  'policy-selects-no-pods',
]

/** By rule, the cheapest first. */
const EXCUSES: ReadonlyMap<string, readonly Excuse[]> = new Map<string, readonly Excuse[]>([
  ...NEED_CONTENT.map((rule) => [rule, [...FOR_LINTS, needsBlankValue]] as const),
  ...NEED_FEATURE.map((rule) => [rule, [...FOR_LINTS, needsOtherSwitch]] as const),
  ['unreadable-custom-resources', [removesDefault, switchesOffRbac]],
  ['unknown-service-address', [...FOR_LINTS, needsDnsPolicy]],
  ['helm-render', [removesDefault, hasWrongStructure, isInvalidInQuotes, hasBetterValue, needsBlankValue]],
  ['invalid-manifest', FOR_REJECTIONS],
  ['not-in-version', FOR_REJECTIONS],
  ['unknown-field', FOR_REJECTIONS],
  ['unknown-value', FOR_REJECTIONS],
  ['duplicate-key', [namesOwnValue, hasBetterValue]],
  ['api-warning', FOR_REJECTIONS],
  ['unknown-kind', [isForOlderClusters, suppliesObjects, namesOwnValue]],
  ['duplicate-object', [removesDefault, suppliesObjects, hasBetterValue]],
  ['ignored-value', []],
  ['namespace-override', [suppliesObjects]],
])

export function isChartsFault(trial: Trial): boolean {
  if (trial.render(trial.candidate).rendered.refusal !== undefined) return false
  return !(EXCUSES.get(ruleNameOf(trial.failure.finding)) ?? FOR_LINTS).some((excuses) => excuses(trial))
}
