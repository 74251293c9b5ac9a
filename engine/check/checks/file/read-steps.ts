/** Reads `spec.steps` of a Check: it decides which action each step has, and at what time it starts. */

import { defaultTargetOf, parametersFrom, parametersOf } from '../../../search/faults/catalogue.ts'
import { type FaultKind, hasDuration } from '../../../search/faults/kinds.ts'
import { isLabelSelector } from '../../../search/faults/target-selector.ts'
import { byTime } from '../../../search/plan.ts'
import { parseScript } from '../../../shell/parse.ts'
import { formatDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import { definedFields } from '../../config/traffic-schema.ts'
import { MAX_RUN_TIME, MAX_RUN_TIME_TEXT } from '../../schema/scalars.ts'
import {
  type CheckFieldPath,
  defaultMillis,
  START_POINTS,
  type Step,
  type StepAction,
  type StepFault,
  type Wait,
} from './check-file.ts'
import { addFieldError, type ProblemCollector, warnUnused } from './field-problems.ts'
import { readCondition, requireSource, START_POINT_NAMES, validateTrafficQueries } from './read-expectations.ts'
import { canHitWorkload, validateForEach } from './read-for-each.ts'
import { readRefusal } from './read-refusal.ts'
import { CHECK_DEFAULTS, type SpecFields, type StepFields } from './schema.ts'

export function readCommand(collector: ProblemCollector, run: string, path: CheckFieldPath): StepAction | undefined {
  const parsed = parseScript(run)
  if ('script' in parsed) return { run }
  const shellError = 'error' in parsed ? parsed.error : undefined
  return addFieldError(collector, [...path, 'run'], { type: 'invalid-script', shellError })
}

const WORKLOAD_TITLE = /^[A-Z]\S* [^\s/]+\/\S+$/

const takesOwner = (fault: FaultKind, { target = '' }: StepFields): boolean =>
  isLabelSelector(target) && canHitWorkload(fault)

export const COMMON_STEP_FIELDS = ['name', 'after']

/** Where one of these does not fit the action, it is an error, and not only unused. */
const RESTRICTED_FIELDS = ['at', 'refused', 'forEach']

/** The actions of a step, and the further fields that each one uses. */
export const STEP_FORMS = {
  run: ['mayFail'],
  wait: ['within', 'mayFail'],
  fault: ['target', 'mayFail'],
  traffic: ['rate', 'over'],
  image: ['startup', 'request', 'paths'],
} as const

export const faultFieldsOf = (fault: FaultKind): readonly string[] => [
  ...parametersOf(fault),
  ...(hasDuration(fault) ? ['duration'] : []),
]

const optionalFieldsOf = (fault: FaultKind, fields: StepFields): readonly string[] =>
  takesOwner(fault, fields) ? [...faultFieldsOf(fault), 'owner'] : faultFieldsOf(fault)

function readFault(
  collector: ProblemCollector,
  fault: FaultKind,
  fields: StepFields,
  path: CheckFieldPath,
): StepFault | undefined {
  const { target = defaultTargetOf(fault), duration = defaultMillis(CHECK_DEFAULTS.faultDuration) } = fields
  const settings = { fault, duration: hasDuration(fault) ? duration : 0, ...parametersFrom(fault, fields) }
  if (fields.forEach) return { ...settings, target: '' }
  if (target === undefined) return addFieldError(collector, path, { type: 'fault-without-target' })
  if (settings.all && !isLabelSelector(target))
    return addFieldError(collector, [...path, 'all'], { type: 'all-without-selector', target })
  const { owner } = fields
  if (owner === undefined || !takesOwner(fault, fields)) return { ...settings, target }
  if (!WORKLOAD_TITLE.test(owner)) return addFieldError(collector, [...path, 'owner'], { type: 'invalid-owner', owner })
  return { ...settings, target, owner }
}

function readWait(collector: ProblemCollector, fields: StepFields, stepPath: CheckFieldPath): Wait | undefined {
  const { name, mayFail, within = defaultMillis(CHECK_DEFAULTS.within) } = fields
  const path = [...stepPath, 'wait']
  const condition = readCondition(collector, fields.wait, path)
  if (!condition) return undefined
  const text = mayFail
    ? `wait until ${condition.text}, or for ${formatDuration(within)}`
    : `wait until ${condition.text}`
  const description = { text, path, ...(name && { name }), ...(mayFail && { mayFail }) }
  return { wait: { is: 'eventually', condition, within, for: 0, appliesFrom: START_POINTS.wait, ...description } }
}

function readAction(collector: ProblemCollector, fields: StepFields, path: CheckFieldPath): StepAction | undefined {
  const { run, fault } = fields
  const warnUnlessUsed = (action: keyof typeof STEP_FORMS, form: string = action, used: readonly string[] = []) =>
    warnUnused(collector, fields, path, form, [
      ...COMMON_STEP_FIELDS,
      ...RESTRICTED_FIELDS,
      action,
      ...STEP_FORMS[action],
      ...used,
    ])
  if (run !== undefined && fields.wait === undefined) {
    warnUnlessUsed('run')
    return readCommand(collector, run, path)
  }
  if (fields.wait !== undefined) {
    if (run !== undefined || fault !== undefined || fields.image !== undefined || fields.traffic !== undefined)
      return addFieldError(collector, [...path, 'wait'], { type: 'wait-with-action' })
    warnUnlessUsed('wait')
    return readWait(collector, fields, path)
  }
  if (fault !== undefined) {
    warnUnlessUsed('fault', fault, optionalFieldsOf(fault, fields))
    return readFault(collector, fault, fields, path)
  }
  const { traffic, rate, over = 0, image, startup, request, paths } = fields
  if (traffic !== undefined) {
    warnUnlessUsed('traffic')
    return rate === undefined
      ? addFieldError(collector, path, { type: 'traffic-without-rate' })
      : { traffic, rate, over }
  }
  if (image === undefined) return addFieldError(collector, path, { type: 'step-without-action' })
  warnUnlessUsed('image')
  if (startup !== undefined || Object.keys({ ...request, ...paths }).length > 0)
    return definedFields({ image, startup, request, paths })
  return addFieldError(collector, path, { type: 'image-without-change' })
}

function readStep(
  collector: ProblemCollector,
  fields: StepFields,
  path: CheckFieldPath,
  traffic: readonly TrafficSource[],
): (Omit<Step, 'at'> & StepAction) | undefined {
  const { name, at, after, wait, mayFail, forEach } = fields
  if (at !== undefined && (after ?? wait) !== undefined)
    addFieldError(collector, [...path, 'at'], { type: 'conflicting-field', other: wait ? 'wait' : 'after' })
  const action = readAction(collector, fields, path)
  if (!action) return undefined
  if ('traffic' in action) requireSource(collector, action.traffic, traffic, [...path, 'traffic'])
  if ('wait' in action) validateTrafficQueries(collector, action.wait, { traffic }, action.wait.path)
  validateForEach(collector, fields, path)
  const refusal = readRefusal(collector, fields, path)
  return {
    ...action,
    ...(refusal && { refusal }),
    ...(forEach && { forEach }),
    path,
    ...(name && { name }),
    ...(mayFail && { mayFail }),
  }
}

const delayOf = ({ after, wait }: StepFields): Millis =>
  after ?? (wait === undefined ? defaultMillis(CHECK_DEFAULTS.stepDelay) : 0)

export function readSteps(collector: ProblemCollector, { steps: all = [], traffic = [] }: SpecFields): readonly Step[] {
  let elapsed = 0
  const steps = all.flatMap((fields, index): readonly Step[] => {
    const { name, at } = fields
    const path = ['spec', 'steps', String(index)]
    const previous = elapsed
    if (at === undefined) elapsed += delayOf(fields)
    if (previous <= MAX_RUN_TIME && elapsed > MAX_RUN_TIME)
      addFieldError(collector, path, { type: 'step-too-late', limit: MAX_RUN_TIME_TEXT })
    if (name !== undefined && [...START_POINT_NAMES, ...all.slice(0, index).map((step) => step.name)].includes(name))
      addFieldError(collector, [...path, 'name'], { type: 'duplicate-name', name })
    const step = readStep(collector, fields, path, traffic)
    if (!step) return []
    return [at === undefined ? { ...step, at: elapsed } : { ...step, at, isTimeFixed: true }]
  })
  return byTime(steps)
}
