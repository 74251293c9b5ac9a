/**
 * Validation of PriorityClasses. The highest values and the `system-` prefix are reserved.
 *
 * Upstream: pkg/apis/scheduling/validation/validation.go
 */
import type { Problem } from '../../../api/problem.ts'
import type { PriorityClass } from '../../../api/types.generated.ts'
import { type Check, FINE } from '../../../api/validate/check.ts'
import { unchanged } from '../../../api/validate/immutable.ts'
import { forbidden, notSupported, required } from '../../../api/validate/problems.ts'

const HIGHEST_OF_USERS = 1_000_000_000

const SYSTEM: Readonly<Record<string, number>> = {
  'system-node-critical': 2_000_001_000,
  'system-cluster-critical': 2_000_000_000,
}

const RESERVED = "priority class names with 'system-' prefix are reserved for system use only. error: "

function systemMistake({ metadata: { name }, value, globalDefault }: PriorityClass): string | undefined {
  const wanted = SYSTEM[name]
  if (wanted === undefined) return `${name} is not a known system priority class`
  if (value !== wanted) return `value of ${name} PriorityClass must be ${wanted}`
  return globalDefault ? `globalDefault of ${name} PriorityClass must be false` : undefined
}

function rank(object: PriorityClass): readonly Problem[] {
  if (object.metadata.name?.startsWith('system-')) {
    const mistake = systemMistake(object)
    return mistake ? [forbidden('metadata.name', RESERVED + mistake)] : FINE
  }
  return (object.value ?? 0) > HIGHEST_OF_USERS
    ? [forbidden('value', `maximum allowed value of a user defined priority is ${HIGHEST_OF_USERS}`)]
    : FINE
}

const POLICIES = ['PreemptLowerPriority', 'Never']

const policy: Check<string> = (value, path) => {
  if (value === '') return [required(path)]
  return POLICIES.includes(value) ? FINE : [notSupported(path, value, POLICIES)]
}

export const validatePriorityClass = (object: PriorityClass): readonly Problem[] => [
  ...rank(object),
  ...policy(object.preemptionPolicy ?? '', 'preemptionPolicy'),
]

/** The value is immutable, because Pods hold a copy of it. */
export const validatePriorityClassUpdate = (object: PriorityClass, old: PriorityClass): readonly Problem[] => [
  ...(object.value === old.value ? FINE : [forbidden('value', 'may not be changed in an update.')]),
  ...unchanged('preemptionPolicy', object.preemptionPolicy, old.preemptionPolicy),
]
