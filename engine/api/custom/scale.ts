/**
 * Reads, writes and validates the replica paths of a custom resource's scale subresource.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/{etcd,validator}.go
 */
import { goValue } from '../../std/go-value.ts'
import { exactInteger } from '../../std/int64.ts'
import { type JsonObject, jsonAtPath, withJsonAtPath } from '../../std/json-value.ts'
import type { FieldError } from '../field-error.ts'
import type { Draft, KubeObject } from '../object.ts'
import type { CustomResourceSubresourceScale } from '../types.generated.ts'
import { invalid } from '../validate/field-errors.ts'

export type ScalePaths = CustomResourceSubresourceScale

/** Splits a path such as `.spec.replicas` into its field names. */
const stepsOf = (path: string): readonly string[] => path.replace(/^\./, '').split('.')

export const atPath = (object: KubeObject, path: string): unknown => jsonAtPath(object, ...stepsOf(path))

export const withPath = (object: KubeObject, path: string, value: number): KubeObject =>
  withJsonAtPath(object as KubeObject & JsonObject, stepsOf(path), value) as KubeObject & JsonObject

const MAX_REPLICAS = 2 ** 31 - 1

const goType = (value: unknown): string => {
  if (Array.isArray(value)) return '[]interface {}'
  if (exactInteger(value) !== undefined) return 'int64'
  const actualType = typeof value
  return { boolean: 'bool', number: 'float64', object: 'map[string]interface {}' }[actualType as string] ?? actualType
}

function validateReplicas(object: KubeObject, path: string): readonly FieldError[] {
  const count = atPath(object, path)
  if (count === undefined || count === null) return []
  const integer = exactInteger(count)
  if (integer === undefined)
    return [
      invalid(path, 0, `${path} accessor error: ${goValue(count)} is of the type ${goType(count)}, expected int64`),
    ]
  if (integer < 0) return [invalid(path, count, 'should be a non-negative integer')]
  return integer > MAX_REPLICAS ? [invalid(path, count, `should be less than or equal to ${MAX_REPLICAS}`)] : []
}

function validateSelector(object: KubeObject, path: string | undefined): readonly FieldError[] {
  const selector = path ? atPath(object, path) : undefined
  if (!path || selector === undefined || selector === null || typeof selector === 'string') return []
  return [
    invalid(
      path,
      '',
      `${path} accessor error: ${goValue(selector)} is of the type ${goType(selector)}, expected string`,
    ),
  ]
}

export const validateScaleStatus = (object: KubeObject, paths: ScalePaths | undefined): readonly FieldError[] =>
  paths
    ? [...validateReplicas(object, paths.statusReplicasPath), ...validateSelector(object, paths.labelSelectorPath)]
    : []

export const validateScalePaths = (object: KubeObject & Draft, paths: ScalePaths | undefined): readonly FieldError[] =>
  paths ? [...validateReplicas(object, paths.specReplicasPath), ...validateScaleStatus(object, paths)] : []
