/** Turns the options of `verify` into a Check. The plan keeps the library's defaults, units and numbered targets. */

import type { CheckFile, Step } from '../../check/checks/file/check-file.ts'
import { readCheckFile } from '../../check/checks/file/read-check.ts'
import type { GeneratedStep } from '../../check/checks/run/check-run.ts'
import { judgesInstallation } from '../../check/checks/run/installation.ts'
import { trafficSource } from '../../check/config/traffic-schema.ts'
import { invalidCheckRule } from '../../check/findings/checks/invalid-check.ts'
import type { FindingText } from '../../check/findings/rule.ts'
import { OWN_API_VERSION } from '../../check/model/objects/own-documents.ts'
import type { World } from '../../cluster/world.ts'
import { totalDurationOf } from '../../search/faults/catalogue.ts'
import { hasDuration } from '../../search/faults/kinds.ts'
import type { JsonObject } from '../../std/json-value.ts'
import type { Millis } from '../../std/time.ts'
import { DURATION, either, fail, NAME, OBJECT, optional, requireFields, requireType } from '../arguments.ts'
import type { VerifyStep } from '../properties/fault-types.ts'
import { validFault } from '../properties/inject.ts'
import { resolveTrafficStep, withUnit } from '../traffic/methods.ts'
import type { Expectation } from './types.ts'

const DURATION_FIELDS = ['after', 'within', 'for', 'duration', 'delay', 'notice', 'over']

/** A file has units, and no undefined values. */
function asInFile(call: string, fields: object): JsonObject {
  requireType(call, fields, OBJECT)
  const entries = Object.entries(fields).map(([name, value]) => {
    if (name === 'rate') return [name, withUnit(value, '/s')]
    return [name, DURATION_FIELDS.includes(name) ? withUnit(value, 'ms') : value]
  })
  // JSON would silently drop these, and a partial object would then match more than it says.
  const requireData = (name: string, value: unknown): unknown =>
    typeof value === 'function' || value instanceof RegExp
      ? fail(
          `${call}: field "${name}" cannot be a function or a RegExp. Write CEL, or put a property into "invariants".`,
        )
      : value
  return JSON.parse(JSON.stringify(Object.fromEntries(entries), requireData))
}

function writtenStep(call: string, world: World, step: VerifyStep): JsonObject {
  requireType(call, step, OBJECT)
  const { name, mayFail, after = 0, ...action } = step
  if ('run' in action) requireFields(call, 'field', action, { run: NAME, refused: optional(NAME) })
  else if ('wait' in action)
    requireFields(call, 'field', action, { wait: either(NAME, OBJECT), within: optional(DURATION) })
  else if ('traffic' in action || 'image' in action) resolveTrafficStep(call, world, action)
  else {
    const { target, duration, ...fault } = validFault(call, action)
    return asInFile(call, {
      name,
      mayFail,
      after,
      ...fault,
      target: String(target),
      ...(hasDuration(fault.fault) && { duration }),
    })
  }
  return asInFile(call, { name, mayFail, after, ...action })
}

/** As for a fault that a search generates, a number selects the target when the fault starts. */
function withNumberedTarget(step: Step, plan: readonly VerifyStep[]): GeneratedStep {
  const given = plan[Number(step.path!.at(-1))]!
  return 'target' in given && typeof given.target === 'number' ? { ...step, pick: given.target, mayFail: true } : step
}

function endOfStep(step: Step): Millis {
  if ('traffic' in step) return step.at + step.over
  return step.at + ('fault' in step ? totalDurationOf(step) : 0)
}

/** Names the fields of a Check as the options of `verify`. */
export function invalidOptionText({ message, fix = '' }: FindingText): string {
  const text = `verify: ${message}. ${fix}`.trim()
  return text.replaceAll('spec.expect', 'expect').replaceAll('spec.steps', 'plan')
}

export function checkFrom(
  world: World,
  plan: readonly VerifyStep[],
  expect: readonly Expectation[],
  observe: Millis | undefined,
): CheckFile {
  const sources = world.traffic?.sources.map(({ source }) => source) ?? []
  const spec = {
    steps: plan.map((step, position) => writtenStep(`verify: plan[${position}]`, world, step)),
    ...(expect.length > 0 && { expect: expect.map((fields, index) => asInFile(`verify: expect[${index}]`, fields)) }),
    // The reader needs only the names of the sources. One that the terminal has started has no name that a condition could use.
    traffic: sources
      .map(({ name, url }) => ({ name, url, rate: '1/s' }))
      .filter((source) => trafficSource.safeParse(source).success),
  }
  const file = { apiVersion: OWN_API_VERSION, kind: 'Check', metadata: { name: 'verify' }, spec }
  const { check, errors, warnings } = readCheckFile(file)
  if (!check || warnings.length > 0)
    fail([...errors, ...warnings].map(({ cause }) => invalidOptionText(invalidCheckRule.describe(cause))).join('\n'))
  if (judgesInstallation(check))
    fail('verify: "after: installStart" does not apply to a running cluster. Install in a step of the plan instead.')
  return {
    ...check,
    ...(check.traffic && { traffic: sources }),
    steps: check.steps.map((step) => withNumberedTarget(step, plan)),
    duration: observe === undefined ? undefined : Math.max(0, ...check.steps.map(endOfStep)) + observe,
  }
}
