/** A proposal is a list of steps that may cure a cause. The `remedies` of a cause make them with the functions of this file. */

import type { KubeObject } from '../../api/object.ts'
import type { FieldPath } from '../../api/pod-template.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import type { Cause } from '../model/cause.ts'
import type { Chain, Link } from '../model/chain.ts'
import type { Edit } from '../model/edit.ts'
import type { ObjectReference } from '../model/subject.ts'
import { storedObject } from '../refusals/sender.ts'

/** What only a running cluster needs, and no manifest can say. */
export type Operation =
  /** Gives a workload new Pods, or runs a Pod or a Job again. */
  | { readonly type: 'restart'; readonly target: ObjectReference }
  /** These two change a Secret or a ConfigMap without naming a value. */
  | { readonly type: 'copy-key'; readonly target: ObjectReference; readonly from: string; readonly key: string }
  | { readonly type: 'trim-key'; readonly target: ObjectReference; readonly key: string }
  /** Runs a program as root. */
  | { readonly type: 'run-on-node'; readonly target: ObjectReference; readonly words: readonly string[] }

export type Step = Edit | Operation

export type Proposal = readonly Step[]

/** A chain, with the arguments and the place of its root cause. */
export interface Problem<Root extends Cause = Cause> extends Pick<Link, 'object' | 'field'> {
  readonly world: World
  readonly chain: Chain
  readonly cause: Root
}

/** The object in which the root cause lies. */
export const objectOf = ({ world, object }: Problem): KubeObject | undefined =>
  object && storedObject(storeOf(world), object)

/** By default, the value of the field in which the root cause lies. */
export const fieldValue = (problem: Problem, path = problem.field ?? []): JsonValue | undefined =>
  jsonAtPath(objectOf(problem), ...path)

/** Sets fields of the object in which the root cause lies. An index at the end of a list appends. */
export const setFields = ({ object }: Problem, ...fields: readonly (readonly [FieldPath, unknown])[]): Proposal =>
  object
    ? fields.map(([path, value]) => ({ type: 'set', target: object, path, value: value as JsonValue | undefined }))
    : []

/** One proposal for each value that is defined. It sets the field in which the root cause lies. */
export const setToEach = (problem: Problem, values: readonly unknown[], path = problem.field): readonly Proposal[] =>
  values.flatMap((value) => (path && value !== undefined ? [setFields(problem, [path, value])] : []))

export const removeField = (problem: Problem, path = problem.field): readonly Proposal[] =>
  path && fieldValue(problem, path) !== undefined ? [setFields(problem, [path, undefined])] : []

/** The path and the value that add an item to a list, which need not exist yet. */
export function appending(problem: Problem, list: FieldPath, item: unknown): readonly [FieldPath, unknown] {
  const items = fieldValue(problem, list)
  return Array.isArray(items) ? [[...list, items.length], item] : [list, [item]]
}

/** The path of the container in which the root cause lies. Undefined if admission has added that container. */
export function containerPathOf({ field = [] }: Problem): FieldPath | undefined {
  const list = field.findIndex((step) => step === 'containers' || step === 'initContainers')
  return list >= 0 && field.length > list + 1 ? field.slice(0, list + 2) : undefined
}
