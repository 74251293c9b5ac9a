/**
 * Conditions of a check: expressions in CEL, the language of Kubernetes' own policies, about a whole cluster. Every kind is a list of its
 * objects (`pods`, `deployments`) without those of the cluster itself, which are in kube-system; and there is a word for what people ask
 * most: whether something is ready, and whether it answers.
 */

import { FUNCTIONS } from '../../api/expressions/language.ts'
import { jsonType } from '../../api/expressions/native-type.ts'
import { type KubeObject, keyFor, type ResourceName } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { allServed, kindOfObject, resourceNameOf } from '../../api/schema-table.ts'
import { matchesLabels } from '../../api/selector.ts'
import { isMistake, parseSelector } from '../../api/selector-text.ts'
import type { World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { compile, isUnreadable } from '../../std/cel/cel.ts'
import { functionsOf, type Table } from '../../std/cel/functions.ts'
import { BOOL, listOf, typeText } from '../../std/cel/types.ts'
import { failed, isFailed, jsonOfValue, type Value, valueOfJson } from '../../std/cel/values.ts'
import { remembered } from '../../std/remembered.ts'
import { getSorted } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { judge } from '../manifests/readiness.ts'
import { whyNot } from './explain.ts'
import { answers, reaches } from './traffic.ts'

/** Where an object is in the store. */
export interface ObjectRef {
  readonly resource: ResourceName
  readonly key: string
}

/** A cluster, and what was brought into it. */
export interface Snapshot {
  readonly world: World
  readonly applied: readonly ObjectRef[]
}

export interface Condition {
  readonly text: string
  readonly holds: (scene: Snapshot) => boolean
  /** Why it has no answer now: something that it speaks of is not there. */
  readonly mistake: (scene: Snapshot) => string | undefined
  /** What makes it false now, or keeps it from being answered. */
  readonly whyNot: (scene: Snapshot) => string
}

// ---- objects as expressions see them ----

/** The first of a name wins: `events` are those of the core group. */
const kindNamed = (name: string): ServedKind | undefined =>
  allServed().find(({ plural, verbs }) => plural === name && verbs.includes('list'))

/** Which object a value stands for: who asks whether it is ready means that one. */
const originals = new WeakMap<object, KubeObject>()

const valueOf = remembered((object: KubeObject): Value => {
  const value = valueOfJson(object)
  originals.set(value as object, object)
  return value
})

const valuesOf = (world: World, resource: ResourceName): readonly Value[] =>
  listObjects(world.server.store, resource)
    .filter(({ metadata }) => metadata.namespace !== 'kube-system')
    .map(valueOf)

type Identified = Pick<KubeObject, 'apiVersion' | 'kind' | 'metadata'>

const objectOf = (value: Value): Identified => originals.get(value as object) ?? (jsonOfValue(value) as Identified)

function spotOf({ apiVersion, kind, metadata }: Identified): ObjectRef {
  const served = kindOfObject(apiVersion, kind)
  return { resource: served ? resourceNameOf(served) : '', key: keyFor(metadata.namespace, metadata.name) }
}

const isWhole = ({ world }: Snapshot, { resource, key }: ObjectRef): boolean =>
  judge(world, resource, key).is !== 'not ready'

export const allReady = (scene: Snapshot): boolean => scene.applied.every((spot) => isWhole(scene, spot))

/** The first of all manifests that is not ready, and what is said of it. */
function whyUnready({ world, applied }: Snapshot): string {
  const [said] = applied.flatMap(({ resource, key }) => {
    const verdict = judge(world, resource, key)
    return verdict.is === 'not ready'
      ? [[`${resource} ${key}: ${verdict.says}`, ...verdict.why().because].join('; ')]
      : []
  })
  return said ?? 'not everything is ready'
}

// ---- words ----

type HasLabels = (object: Identified) => boolean

/** What is made of a selector like `app=web,tier!=cache`. */
function selecting(text: string, make: (hasLabels: HasLabels) => Value): Value {
  const selector = parseSelector(text)
  if (isMistake(selector)) return failed(selector.mistake)
  return make(({ metadata }) => matchesLabels(selector, metadata.labels))
}

/** They speak of the scene that is being asked about. */
const wordsFor = (scene: () => Snapshot): Table => ({
  'ready(dyn): bool': (object: Value) => isWhole(scene(), spotOf(objectOf(object))),
  'list(A).ready(): list(A)': (objects: readonly Value[]) =>
    objects.filter((object) => isWhole(scene(), spotOf(objectOf(object)))),
  'list(A).labelled(string): list(A)': (objects: readonly Value[], labels: string) =>
    selecting(labels, (hasLabels) => objects.filter((object) => hasLabels(objectOf(object)))),
  'objects(string): list(dyn)': (resource: string) => valuesOf(scene().world, resource),
  'answers(string): bool': (destination: string) => answers(scene().world, destination),
  'reaches(string, string): bool': (labels: string, destination: string) =>
    selecting(labels, (hasLabels) => reaches(scene().world, hasLabels, destination)),
})

// ---- reading and asking ----

const ASKS_ALL = /\bready\b(?!\()/
const ASKS_MORE = /\bready\b|\bobjects\(/
const ASKS_NETWORK = /\b(?:answers|reaches)\(/

/** Somebody who tries all the time tries ten times a second. */
const TRY_EVERY: Millis = 100

/** What the answer follows from: as long as that is the same, so is the answer. */
function basisFor(text: string, resources: readonly ResourceName[]): (scene: Snapshot) => readonly unknown[] {
  if (ASKS_NETWORK.test(text)) return ({ world }) => [Math.floor(world.now / TRY_EVERY)]
  const asksMore = ASKS_MORE.test(text)
  return ({ world: { server } }) => [
    ...(asksMore ? [server.store.revision] : []),
    ...resources.map((resource) => getSorted(server.store.collections, resource)),
  ]
}

/** The same answer as long as nothing has changed from which it follows. */
function rememberedFor(
  basis: ReturnType<typeof basisFor>,
  ask: (scene: Snapshot) => Value,
): (scene: Snapshot) => Value {
  let known: { readonly from: readonly unknown[]; readonly answer: Value } | undefined
  return (scene) => {
    const from = basis(scene)
    if (!known || from.some((part, index) => part !== known!.from[index])) known = { from, answer: ask(scene) }
    return known.answer
  }
}

/** Reads an expression; a text that says what is wrong with it, and where. */
export function readCondition(text: string): Condition | string {
  const kinds = [...new Set(text.match(/\b[a-z]+\b/g) ?? [])].flatMap((name) => kindNamed(name) ?? [])
  let asked!: Snapshot
  const functions = new Map([...FUNCTIONS, ...functionsOf(wordsFor(() => asked))])
  const types = kinds.map((served) => [served.plural, listOf(jsonType(served))] as const)
  const program = compile(text, { variables: { ready: BOOL, ...Object.fromEntries(types) }, functions })
  if (isUnreadable(program)) return program.problem
  if (typeText(program.type) !== 'bool')
    return `a condition is true or false, and this is ${typeText(program.type)}: ${text}`
  const namesIn = (scene: Snapshot): Readonly<Record<string, Value>> => {
    asked = scene
    const lists = kinds.map((served) => [served.plural, valuesOf(scene.world, resourceNameOf(served))])
    return { ...(ASKS_ALL.test(text) && { ready: allReady(scene) }), ...Object.fromEntries(lists) }
  }
  const whyNotIn = (scene: Snapshot): string => {
    const names = namesIn(scene)
    const found = program.ask(names)
    return isFailed(found)
      ? found.mistake
      : whyNot(text, { names, functions, reasons: { ready: () => whyUnready(scene) } })
  }
  const basis = basisFor(text, kinds.map(resourceNameOf))
  const answerIn = rememberedFor(basis, (scene) => program.ask(namesIn(scene)))
  const mistakeIn = (scene: Snapshot): string | undefined => {
    const found = answerIn(scene)
    return isFailed(found) ? found.mistake : undefined
  }
  return { text, holds: (scene) => answerIn(scene) === true, mistake: mistakeIn, whyNot: whyNotIn }
}
