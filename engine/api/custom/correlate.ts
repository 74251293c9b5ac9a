/**
 * Correlates a value with its old value, for validation ratcheting and CEL transition rules.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/common/equality.go
 */
import { own } from '../../std/own.ts'
import { equalJson } from '../equal.ts'
import { isJsonMap, type Schema } from './structural.ts'

/** Undefined if there is no correlatable old value. */
export type OldValue = { readonly value: unknown } | undefined

export function oldFieldOf(before: OldValue, name: string, schema: Schema): OldValue {
  if (!before || schema['x-kubernetes-map-type'] === 'atomic') return undefined
  return isJsonMap(before.value) && Object.hasOwn(before.value, name) ? { value: before.value[name] } : undefined
}

/** Only items of map-type lists can be correlated. */
export function oldItemOf(before: OldValue, item: unknown, schema: Schema): OldValue {
  if (schema['x-kubernetes-list-type'] !== 'map' || !Array.isArray(before?.value) || !isJsonMap(item)) return undefined
  const keys = schema['x-kubernetes-list-map-keys'] ?? []
  const same = before.value.find(
    (other) => isJsonMap(other) && keys.every((key) => equalJson(own(other, key), own(item, key))),
  )
  return same === undefined ? undefined : { value: same }
}
