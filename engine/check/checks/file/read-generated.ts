/** Reads the expectations of a Check that have `generate`. Their kinds are looked up later, because a manifest may define them. */
import { type CheckFieldPath, type CheckFile, type ObjectExpectation, START_POINTS } from './check-file.ts'
import { addFieldError, type ProblemCollector } from './field-problems.ts'
import { COMMON_EXPECTATION_FIELDS } from './read-expectations.ts'
import type { SpecFields } from './schema.ts'

type Fields = NonNullable<SpecFields['expect']>[number]

export const GENERATE_FIELDS = ['namespace', 'where', 'refused', 'admitted']

const USED_FIELDS = [...COMMON_EXPECTATION_FIELDS, 'generate', ...GENERATE_FIELDS]

function asWritten({ generate, namespace, where, refused }: Fields): string {
  const words = [`every ${generate}`]
  if (namespace) words.push(`in ${namespace}`)
  words.push(refused ? 'is refused' : 'is admitted')
  if (typeof refused === 'string') words.push(`with "${refused}"`)
  if (where) words.push(`where ${where.trim().replace(/\s*\n\s*/g, ' ')}`)
  return words.join(' ')
}

function readOne(
  collector: ProblemCollector,
  fields: Fields,
  path: CheckFieldPath,
  { steps = [] }: SpecFields,
): ObjectExpectation | undefined {
  const { generate: kind, name, because, namespace, where = 'true', refused, admitted, after } = fields
  if (kind === undefined) {
    const misplaced = GENERATE_FIELDS.find((field) => field in fields)
    return misplaced
      ? addFieldError(collector, [...path, misplaced], {
          type: 'invalid-generate',
          mistake: { type: 'only-with-generate' },
        })
      : undefined
  }
  const other = Object.keys(fields).find((field) => !USED_FIELDS.includes(field))
  if (other) return addFieldError(collector, [...path, other], { type: 'conflicting-field', other: 'generate' })
  if (!refused === !admitted)
    return addFieldError(collector, path, { type: 'invalid-generate', mistake: { type: 'generate-without-outcome' } })
  const isBeforeSteps = after === undefined ? steps.length === 0 : after === START_POINTS.deployed
  const isAtOneEnd = (after === undefined || after === steps.at(-1)?.name) && !steps.some(({ forEach }) => forEach)
  if (!isBeforeSteps && !isAtOneEnd)
    return addFieldError(collector, [...path, 'after'], {
      type: 'invalid-generate',
      mistake: { type: 'generate-between-steps' },
    })
  return {
    ...(name && { name }),
    ...(because && { because }),
    text: asWritten(fields),
    path: [...path, 'generate'],
    is: 'generate',
    kind,
    namespace,
    where,
    expected: refused ? 'refused' : 'admitted',
    reason: typeof refused === 'string' ? refused : undefined,
    isBeforeSteps,
  }
}

export function readGenerated(collector: ProblemCollector, spec: SpecFields): Pick<CheckFile, 'generated'> {
  const generated = (spec.expect ?? []).flatMap(
    (fields, index) => readOne(collector, fields, ['spec', 'expect', String(index)], spec) ?? [],
  )
  return generated.length > 0 ? { generated } : {}
}
