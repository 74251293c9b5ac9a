/** Builds a time series for a chart, by replaying the simulation and measuring a value after each event. */
import type { ResourceName } from '#engine/api/object.ts'
import type { History } from '#engine/cluster/history.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { collectionOf } from '#engine/etcd/store.ts'
import type { Millis } from '#engine/std/time.ts'
import { foldHistory, type Transition } from './replay.ts'

export interface Sample<Value> {
  /** The value holds from this time until the next sample. */
  readonly at: Millis
  readonly value: Value
  /** The controller whose request changed the value, if it was one. */
  readonly controller?: string
}

export interface Measurement<Value> {
  readonly name: string
  /** Undefined while the object does not exist. */
  readonly measure: (world: World) => Value | undefined
  /** If these resources and the value are the same at two checkpoints, the value is taken to be constant between them. */
  readonly resources: readonly ResourceName[]
}

const MAX_SAMPLES = 1000

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other)

export function seriesOf<Value>(
  world: World,
  history: History,
  { name, measure, resources }: Measurement<Value>,
): readonly Sample<Value>[] {
  const initial = (start: World): readonly Sample<Value>[] => {
    const value = measure(start)
    return value === undefined ? [] : [{ at: start.now, value }]
  }
  const next = (samples: readonly Sample<Value>[], { fact, after }: Transition) => {
    const value = measure(after)
    if (value === undefined) return []
    if (isSame(value, samples.at(-1)?.value)) return samples
    const cause = fact.type === 'request/arrived' && { controller: fact.client }
    return [...samples.slice(1 - MAX_SAMPLES), { at: after.now, value, ...cause }]
  }
  const isQuiet = (from: World, to: World): boolean =>
    resources.every((resource) => collectionOf(storeOf(from), resource) === collectionOf(storeOf(to), resource)) &&
    isSame(measure(from), measure(to))
  return foldHistory(world, history, { name, initial, next, isQuiet })
}
