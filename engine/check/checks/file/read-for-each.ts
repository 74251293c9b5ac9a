/** Validates the field `forEach` of a step against the step's action. */
import { type TargetType, targetTypeOf } from '../../../search/faults/catalogue.ts'
import type { FaultKind } from '../../../search/faults/kinds.ts'
import type { CheckFieldPath, ForEachSubject } from './check-file.ts'
import { addFieldError, type ProblemCollector } from './field-problems.ts'
import type { StepFields } from './schema.ts'

const SINGLE_NODE_TARGETS: readonly TargetType[] = [
  'node',
  'worker node',
  'cloud instance',
  'set of managed nodes',
  'Pod or node',
]

const TARGETS_BY_SUBJECT: Readonly<Record<ForEachSubject, readonly TargetType[]>> = {
  zone: [...SINGLE_NODE_TARGETS, 'pair of nodes'],
  node: [...SINGLE_NODE_TARGETS, 'pair of nodes'],
  workload: [...SINGLE_NODE_TARGETS, 'Pod'],
}

/** The values of `forEach` that a fault can hit. */
export const subjectsOf = (fault: FaultKind): readonly string[] =>
  Object.entries(TARGETS_BY_SUBJECT).flatMap(([subject, types]) => (types.includes(targetTypeOf(fault)) ? subject : []))

export const canHitWorkload = (fault: FaultKind): boolean => TARGETS_BY_SUBJECT.workload.includes(targetTypeOf(fault))

/** A script that ignores its value would do the same for each. `envsubst` and a script in a file read it from the environment. */
function usesValue(script: string, subject: ForEachSubject): boolean {
  const names = subject === 'workload' ? ['workload', 'namespace'] : [subject]
  const variables = Array.from(script.matchAll(/\$\{?(\w+)/g), ([, name]) => name)
  return names.some((name) => variables.includes(name)) || /\benvsubst\b|\.sh\b/.test(script)
}

export function validateForEach(collector: ProblemCollector, fields: StepFields, stepPath: CheckFieldPath): void {
  const { forEach: subject, run, fault, target } = fields
  const path = [...stepPath, 'forEach']
  if (subject === undefined) return
  if (run !== undefined) {
    if (!usesValue(run, subject)) addFieldError(collector, [...stepPath, 'run'], { type: 'for-each-unused', subject })
  } else if (fault === undefined) addFieldError(collector, path, { type: 'for-each-without-action' })
  else if (!subjectsOf(fault).includes(subject))
    addFieldError(collector, path, { type: 'for-each-wrong-fault', subject, fault, targetType: targetTypeOf(fault) })
  else if (target !== undefined)
    addFieldError(collector, [...stepPath, 'target'], { type: 'for-each-with-target', subject })
}
