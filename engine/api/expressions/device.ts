/**
 * CEL device selectors for Dynamic Resource Allocation (DRA).
 *
 * Upstream: staging/src/k8s.io/dynamic-resource-allocation/cel/compile.go
 */
import { isUnreadable, type Program } from '../../lang/cel/cel.ts'
import { BOOL, DYN, mapOf, objectType, STRING, type Type, typeOf, typeText } from '../../lang/cel/types.ts'
import { failed, type Value } from '../../lang/cel/values.ts'
import { rememberedByText } from '../../std/remembered.ts'
import { type Compiled, compile } from './language.ts'

const DEVICE: Type = objectType('kubernetes.DRADevice', {
  driver: STRING,
  attributes: mapOf(STRING, mapOf(STRING, DYN)),
  capacity: mapOf(STRING, mapOf(STRING, typeOf('kubernetes.Quantity'))),
  allowMultipleAllocations: BOOL,
})

const read: (text: string) => Compiled = rememberedByText((text) => compile(text, { variables: { device: DEVICE } }))

/** The compile or type error of a selector, if any. */
export function selectorMistake(text: string): string | undefined {
  const compiled = read(text)
  if (isUnreadable(compiled)) return `compilation failed: ${compiled.problem}`
  const type = typeText(compiled.type)
  return type === 'bool' || type === 'dyn' ? undefined : `must evaluate to bool or the unknown type, not ${type}`
}

export function selects(text: string, device: Value): Value {
  const compiled = read(text)
  return isUnreadable(compiled) ? failed(compiled.problem) : (compiled as Program).ask({ device })
}
