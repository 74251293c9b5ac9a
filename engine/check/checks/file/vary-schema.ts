/** The schema of `spec.vary`, the number that a Check leaves open. */
import * as z from 'zod'
import { requestRate } from '../../config/traffic-schema.ts'
import type { Variation, VariedSubject, VariedUnit } from '../../model/results/limit.ts'
import { reject } from '../../schema/problems.ts'
import { runTime } from '../../schema/scalars.ts'

type ParseContext = z.core.ParsePayload

const subjectField = (description: string, example: string) =>
  z
    .string()
    .min(1)
    .optional()
    .meta({ description, examples: [example] })

const amount = z.union([z.string(), z.number()]).meta({ title: 'integer, duration or rate' })

const fields = z.strictObject({
  replicas: subjectField(
    'Varies the number of replicas of this workload. Write it as `KIND/NAME` or `NAMESPACE/KIND/NAME`.',
    'deployment/web',
  ),
  value: subjectField('Varies this Helm value. Write its key as for `helm --set`.', 'replicaCount'),
  startup: subjectField('Varies the start-up time in the image rule that has this `match`.', 'ghcr.io/acme/web:*'),
  rate: subjectField('Varies the rate of the source of traffic, or of the step, that has this name.', 'shop'),
  object: subjectField(
    'Varies an integer field of this object. Write the object as `KIND/NAME` or `NAMESPACE/KIND/NAME`, and name the field in `field`.',
    'hpa/web',
  ),
  field: subjectField('The path of the integer field that varies in `object`.', 'spec.maxReplicas'),
  from: amount.meta({ description: 'The lowest value to try.', examples: [1] }),
  to: amount.meta({ description: 'The highest value to try.', examples: [10] }),
  step: amount.optional().meta({
    description:
      'The distance between two neighboring values. For integers, the default is 1. For durations and rates, it is the largest power of ten that divides the range into at least 20 parts.',
    examples: [2],
  }),
})

type VaryFields = z.output<typeof fields>

export const SUBJECT_FIELDS = ['replicas', 'value', 'startup', 'rate', 'object'] as const

/** `web.pools[0].size`. A dot within a name is escaped, as for `helm --set`. */
const VALUE_KEY = /^(?:[^\s.,=[\]\\]|\\\.)+(?:\[\d{1,3}\])*(?:\.(?:[^\s.,=[\]\\]|\\\.)+(?:\[\d{1,3}\])*)*$/

function toSubject(vary: VaryFields, context: ParseContext): VariedSubject | undefined {
  const [type, second] = SUBJECT_FIELDS.filter((name) => vary[name] !== undefined)
  const { field } = vary
  if (!type)
    reject(context, 'does not say what varies', 'Add one of "replicas", "value", "startup", "rate" and "object".')
  else if (second) reject(context, `only one number can vary, and "${type}" is set too`, 'Remove one.', [second])
  else if (type === 'value' && !VALUE_KEY.test(vary.value!))
    reject(context, `"${vary.value}" is not the key of a value`, 'Write a key such as web.replicaCount.', ['value'])
  else if (type === 'object' && field === undefined)
    reject(context, 'missing required field "field"', 'Add a path such as spec.maxReplicas.')
  else if (type !== 'object' && field !== undefined)
    reject(context, 'applies only to "object"', 'Remove it.', ['field'])
  else
    return field === undefined
      ? { type: type as VariedSubject['type'], name: vary[type]! }
      : { type: 'field', name: vary.object!, field }
  return undefined
}

/** A Helm value has the unit in which its range is written. */
function unitOf({ type }: VariedSubject, { to }: VaryFields): VariedUnit {
  if (type === 'startup' || (type === 'value' && typeof to === 'string' && /[a-z]$/.test(to))) return 'duration'
  return type === 'rate' ? 'rate' : 'integer'
}

const MAX_INTEGER = 2 ** 31 - 1

function toAmount(input: string | number, unit: VariedUnit, name: string, context: ParseContext): number | undefined {
  if (unit === 'integer') {
    if (typeof input === 'number' && Number.isInteger(input) && input >= 0 && input <= MAX_INTEGER) return input
    reject(
      context,
      `${JSON.stringify(input)} is not an integer from 0 to ${MAX_INTEGER}`,
      'Write a number such as 4.',
      [name],
    )
    return undefined
  }
  const scalar = unit === 'rate' ? requestRate : runTime
  // The scalar reports its problems at the path of this field.
  const parsed = z.object({ [name]: scalar }).safeParse({ [name]: input })
  if (parsed.success) return unit === 'rate' ? parsed.data[name]! : Math.round(parsed.data[name]!)
  context.issues.push(...parsed.error.issues.map((issue) => ({ ...issue, input }) as z.core.$ZodRawIssue))
  return undefined
}

const MIN_PARTS = 20

function defaultStep(unit: VariedUnit, span: number): number {
  if (unit === 'integer') return 1
  const power = Number(`1e${Math.floor(Math.log10(span / MIN_PARTS))}`)
  return unit === 'duration' ? Math.max(1, power) : power
}

/** Beyond this, neighbouring values could round to the same number. */
const MAX_VALUES = 2 ** 31

function toVariation(vary: VaryFields, context: ParseContext): Variation {
  const subject = toSubject(vary, context)
  if (!subject) return z.NEVER
  const unit = unitOf(subject, vary)
  const from = toAmount(vary.from, unit, 'from', context)
  const to = toAmount(vary.to, unit, 'to', context)
  if (from === undefined || to === undefined) return z.NEVER
  if (from >= to) return reject(context, `must be more than "from", which is ${vary.from}`, 'Widen the range.', ['to'])
  const step = vary.step === undefined ? defaultStep(unit, to - from) : toAmount(vary.step, unit, 'step', context)
  if (step === undefined) return z.NEVER
  if (to / step > MAX_VALUES) return reject(context, 'is too small', 'Use a larger step.', ['step'])
  return { subject, unit, from, to, step }
}

export const variation = fields.transform(toVariation)
