/**
 * Validation of DaemonSets. A rolling update uses exactly one of `maxUnavailable` and `maxSurge`.
 *
 * Upstream: pkg/apis/apps/validation/validation.go (ValidateDaemonSet)
 */
import type { Problem } from '../../../api/problem.ts'
import type {
  DaemonSet,
  DaemonSetSpec,
  DaemonSetStatus,
  DaemonSetUpdateStrategy,
  RollingUpdateDaemonSet,
} from '../../../api/types.generated.ts'
import { all, at, type Check, FINE, notNegative } from '../../../api/validate/check.ts'
import { unchanged } from '../../../api/validate/immutable.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { invalid, notSupported, required } from '../../../api/validate/problems.ts'
import { labelSelector } from '../../../api/validate/selectors.ts'
import { type Share, shareOrCount, upToHundredPercent } from '../../../api/validate/shares.ts'
import { emptySelector, templateOf } from '../validate-workload.ts'

/** An unparsable value counts as zero. */
const isSome = (share: Share): boolean =>
  typeof share === 'number' ? share !== 0 : /^\d+%?$/.test(share) && Number.parseInt(share, 10) !== 0

const eitherWay: Check<RollingUpdateDaemonSet> = ({ maxUnavailable = 0, maxSurge = 0 }, path) => {
  const [less, more] = [isSome(maxUnavailable), isSome(maxSurge)]
  if (less && more) return [invalid(`${path}.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero')]
  return less || more ? FINE : [required(`${path}.maxUnavailable`, 'cannot be 0 when maxSurge is 0')]
}

const rolling = all<RollingUpdateDaemonSet>(
  at('maxUnavailable', shareOrCount),
  at('maxSurge', shareOrCount),
  at('maxUnavailable', upToHundredPercent),
  at('maxSurge', upToHundredPercent),
  eitherWay,
)

const strategy: Check<DaemonSetUpdateStrategy> = (said, path) => {
  if (said.type === 'OnDelete') return FINE
  if (said.type === 'RollingUpdate')
    return said.rollingUpdate
      ? rolling(said.rollingUpdate, `${path}.rollingUpdate`)
      : [required(`${path}.rollingUpdate`)]
  const shown = internalForm('DaemonSetUpdateStrategy', said, 'apps.v1')
  return [notSupported(path, shown, ['RollingUpdate', 'OnDelete'])]
}

const spec = all<DaemonSetSpec>(
  at('selector', labelSelector),
  templateOf('DaemonSet', emptySelector('daemonset')),
  at('minReadySeconds', notNegative),
  (value, path) => strategy(value.updateStrategy ?? {}, `${path}.updateStrategy`),
  at('revisionHistoryLimit', notNegative),
)

const NO_SPEC = {} as DaemonSetSpec

export const validateDaemonSet = (set: DaemonSet): readonly Problem[] => spec(set.spec ?? NO_SPEC, 'spec')

const COUNTS = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
] as const

const status = all<DaemonSetStatus>(...COUNTS.map((name) => at<DaemonSetStatus, typeof name>(name, notNegative)))

export function validateDaemonSetUpdate(set: DaemonSet, old: DaemonSet, door: string): readonly Problem[] {
  if (door === 'status') return status(set.status ?? ({} as DaemonSetStatus), 'status')
  return [...unchanged('spec.selector', set.spec?.selector, old.spec?.selector), ...validateDaemonSet(set)]
}
