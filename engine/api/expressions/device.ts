/**
 * CEL device selectors for Dynamic Resource Allocation (DRA).
 *
 * Upstream: staging/src/k8s.io/dynamic-resource-allocation/cel/compile.go
 */
import { isCompileFailure, type Program } from '../../lang/cel/cel.ts'
import { KEYS, type SizeBound } from '../../lang/cel/cost.ts'
import { CALL_COST } from '../../lang/cel/meter.ts'
import { BOOL, DYN, mapOf, objectType, STRING, type Type, typeOf, typeText } from '../../lang/cel/types.ts'
import { errorValue, type Value } from '../../lang/cel/values.ts'
import { memoizeByString } from '../../std/cache.ts'
import { type Compiled, compile } from './cel-environment.ts'

const DEVICE: Type = objectType('kubernetes.DRADevice', {
  driver: STRING,
  attributes: mapOf(STRING, mapOf(STRING, DYN)),
  capacity: mapOf(STRING, mapOf(STRING, typeOf('kubernetes.Quantity'))),
  allowMultipleAllocations: BOOL,
})

const compileSelector: (text: string) => Compiled = memoizeByString((text) =>
  compile(text, { variables: { device: DEVICE } }),
)

/** The compile or type error of a selector, if any. */
export function deviceSelectorError(text: string): string | undefined {
  const compiled = compileSelector(text)
  if (isCompileFailure(compiled)) return `compilation failed: ${compiled.problem}`
  const type = typeText(compiled.type)
  return type === 'bool' || type === 'dyn' ? undefined : `must evaluate to bool or the unknown type, not ${type}`
}

const atMost = (max: number): SizeBound => ({ max, inside: () => undefined })

/** A device has at most 32 attributes and capacities. */
const entries = (keyLength: number, value: SizeBound): SizeBound => ({
  max: 32,
  inside: (step) => (step === KEYS ? atMost(keyLength) : value),
})

const BY_DOMAIN = entries(63, entries(32, atMost(64)))

const DEVICE_SIZE: SizeBound = {
  max: 0,
  inside: (field) => (field === 'attributes' || field === 'capacity' ? BY_DOMAIN : atMost(63)),
}

/** Whether the worst-case cost of a valid selector is above the limit of one expression. */
export function isSelectorTooComplex(text: string): boolean {
  const compiled = compileSelector(text)
  return !isCompileFailure(compiled) && compiled.cost(DEVICE_SIZE) > CALL_COST.max
}

export function evaluateDeviceSelector(text: string, device: Value): Value {
  const compiled = compileSelector(text)
  return isCompileFailure(compiled) ? errorValue(compiled.problem) : (compiled as Program).evaluateWithCost({ device })
}
