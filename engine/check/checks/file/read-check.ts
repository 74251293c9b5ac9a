/** Parses a Check: validates it against its schema, fills in the defaults and compiles its conditions. */

import { DEFAULT_PRESET } from '../../../cluster/presets/presets.ts'
import { DEFAULT_FAULT_KINDS, parametersOf } from '../../../search/faults/catalogue.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import { validate } from '../../schema/problems.ts'
import { pathAsWritten, withStandardNames } from './aliases.ts'
import {
  type CheckFile,
  defaultMillis,
  type Expectation,
  type FaultBudget,
  type Overload,
  type Step,
} from './check-file.ts'
import {
  addFieldError,
  type CheckFieldProblem,
  misusedField,
  type ProblemCollector,
  warnUnused,
} from './field-problems.ts'
import { readExpectations } from './read-expectations.ts'
import { readGenerated } from './read-generated.ts'
import { readSteps } from './read-steps.ts'
import { CHECK_DEFAULTS, checkSchema, type SpecFields } from './schema.ts'
import { validateStepReferences } from './step-references.ts'

export interface ReadCheck {
  /** Undefined if there are errors. */
  readonly check: CheckFile | undefined
  readonly errors: readonly CheckFieldProblem[]
  /** Fields that have no effect where they are. */
  readonly warnings: readonly CheckFieldProblem[]
}

function readSources(collector: ProblemCollector, sources: readonly TrafficSource[]): readonly TrafficSource[] {
  for (const [index, { name }] of sources.entries())
    if (sources.findIndex((source) => source.name === name) < index)
      addFieldError(collector, ['spec', 'traffic', String(index), 'name'], { type: 'duplicate-name', name })
  return sources
}

function readBudget(
  collector: ProblemCollector,
  { kinds = [], search, durations: listed, ...limits }: NonNullable<SpecFields['faults']>,
): FaultBudget {
  const used = ['max', 'minInterval', 'maxDuration', ...kinds.flatMap(parametersOf)]
  warnUnused(collector, limits, ['spec', 'faults'], `kinds: [${kinds.join(', ')}]`, used)
  const durationsPath = ['spec', 'faults', 'durations']
  const durations = search === 'exhaustive' ? listed : undefined
  if (listed && !durations)
    collector.warnings.push(misusedField(durationsPath, { type: 'unused-field', form: 'search: random' }))
  if (durations && limits.maxDuration !== undefined)
    addFieldError(collector, durationsPath, { type: 'conflicting-field', other: 'maxDuration' })
  return {
    ...limits,
    ...(search && { search }),
    ...(durations && { durations }),
    kinds: kinds.length > 0 ? [...new Set(kinds)] : DEFAULT_FAULT_KINDS,
    areKindsListed: kinds.length > 0,
    max: limits.max ?? CHECK_DEFAULTS.maxFaults,
    minInterval: limits.minInterval ?? defaultMillis(CHECK_DEFAULTS.minInterval),
    maxDuration: durations ? Math.max(...durations) : (limits.maxDuration ?? defaultMillis(CHECK_DEFAULTS.maxDuration)),
  }
}

const readOverload = (fields: NonNullable<SpecFields['overload']>): Overload => ({
  cpuPercent: fields.cpuPercent,
  for: fields.for ?? defaultMillis(CHECK_DEFAULTS.overloadFor),
  downtime: fields.downtime ?? defaultMillis(CHECK_DEFAULTS.downtime),
})

const readSpec = (collector: ProblemCollector, name: string, spec: SpecFields): CheckFile => ({
  name,
  preset: spec.cluster ?? DEFAULT_PRESET,
  addOns: spec.addOns ?? [],
  ...(spec.controllers?.length && { controllers: [...new Set(spec.controllers)] }),
  ...(spec.nodes && { nodes: spec.nodes }),
  ...(spec.images && { images: spec.images }),
  ...(spec.traffic?.length && { traffic: readSources(collector, spec.traffic) }),
  ...(spec.overload && { overload: readOverload(spec.overload) }),
  manifests: spec.manifests ?? [],
  steps: readSteps(collector, spec),
  faults: spec.faults && readBudget(collector, spec.faults),
  ...(spec.vary && { vary: spec.vary }),
  expect: readExpectations(collector, { ...spec, expect: spec.expect ?? [] }, ['spec']),
  ...readGenerated(collector, spec),
  lints: spec.lints ?? {},
  runs: spec.runs,
  duration: spec.duration,
})

function expectationsOfStep(step: Step): readonly Expectation[] {
  if ('wait' in step) return [step.wait]
  return 'run' in step && step.refusal ? [step.refusal] : []
}

/** A `wait` with `mayFail` holds whatever happens. */
const canBreak = ({ expect = [], steps = [] }: SpecFields): boolean =>
  expect.length > 0 ||
  steps.some(({ wait, refused, mayFail }) => refused !== undefined || (wait !== undefined && !mayFail))

const withStepExpectations = (check: CheckFile): CheckFile => ({
  ...check,
  expect: [...check.expect, ...check.steps.flatMap(expectationsOfStep)],
})

export function readCheckFile(tree: JsonObject): ReadCheck {
  const atWrittenPath = (problem: CheckFieldProblem): CheckFieldProblem => ({
    ...problem,
    path: pathAsWritten(tree, problem.path),
  })
  const result = validate(checkSchema, withStandardNames(tree))
  if ('problems' in result) {
    const errors = result.problems.map((problem) =>
      atWrittenPath({ ...problem, cause: { type: 'invalid-field', ...problem } }),
    )
    return { check: undefined, errors, warnings: [] }
  }
  const errors: CheckFieldProblem[] = []
  const warnings: CheckFieldProblem[] = []
  const check = readSpec({ errors, warnings }, result.value.metadata.name, result.value.spec)
  validateStepReferences({ errors, warnings }, withStepExpectations(check).expect, check.steps)
  if (!canBreak(result.value.spec)) errors.push(misusedField(['spec'], { type: 'nothing-expected' }))
  return {
    check: errors.length === 0 ? withStepExpectations(check) : undefined,
    errors: errors.map(atWrittenPath),
    warnings: warnings.map(atWrittenPath),
  }
}
