/** Reads a simulated cluster as if it were real: whole, or as a dump that lacks some kinds and namespaces. */
import fc from 'fast-check'
import { expect } from 'vitest'
import { resourceNameOf } from '../../engine/api/schema-table.ts'
import { kindsIn } from '../../engine/apiserver/resources.ts'
import { observationOfDump } from '../../engine/check/load/observed/dump.ts'
import { observedWorld } from '../../engine/cluster/observed/world.ts'
import { storeOf } from '../../engine/cluster/world.ts'
import { rootOf } from '../../engine/diagnosis/model/chain.ts'
import { investigateObserved, verdictOf } from '../../engine/diagnosis/questions/observed.ts'
import { listObjects } from '../../engine/etcd/store.ts'
import { unique } from '../../engine/std/lists.ts'
import { timestamp } from '../../engine/std/time.ts'
import { ago } from './observed-objects.ts'

const resourcesOf = (world) => unique(kindsIn(storeOf(world)).map(resourceNameOf))

export const objectsOf = (world) => resourcesOf(world).flatMap((resource) => listObjects(storeOf(world), resource))

export const dumpText = (items) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items })

const observationOf = (items) => observationOfDump([{ path: 'dump.json', text: dumpText(items) }])

export const worldOfDump = (items) => observedWorld(observationOf(items))

/** A dump that was taken at the time from which `ago` counts. Only the kinds that it has were read. */
export const worldReadNow = (items) => observedWorld({ ...observationOf(items), readAt: ago(0) })

/** As a client with all rights reads it. */
export const wholeWorld = (world, logs?) =>
  observedWorld({
    ...observationOf(objectsOf(world)),
    answered: resourcesOf(world).map((resource) => ({ resource })),
    readAt: timestamp(world.now),
    logs,
  })

export const ask = (observed, words = [], namespace?) => investigateObserved(observed, { words }, namespace)

export const typesOf = (chains) => chains.map((chain) => rootOf(chain).cause.type)

/** These say that something fails, and claim no cause. */
const WITHOUT_CAUSE = ['reported', 'unknown']

const typesIn = ({ problems, remarks }) => [...problems, ...remarks].flat().map(({ cause }) => cause.type)

function expectSameOrUnknown(whole, partial) {
  const known = [...WITHOUT_CAUSE, ...typesIn(whole)]
  const others = partial.problems.map(rootOf).filter(({ cause }) => !known.includes(cause.type))
  expect(others).toEqual([])
  if (whole.problems.length > 0) expect(verdictOf(partial)).not.toBe('no-problem')
  else expect(partial.problems.map(rootOf)).toEqual([])
}

/** Whatever a dump lacks, its answer is that of the whole cluster, or is unknown. It is never another cause, or an all-clear. */
export function expectSoundDumps(world, seed, numRuns) {
  const objects = objectsOf(world)
  const whole = wholeWorld(world)
  const kinds = unique(objects.map(({ kind }) => kind))
  const namespaces = unique(objects.flatMap(({ metadata }) => metadata.namespace ?? []))
  const dropped = fc.oneof(fc.subarray(kinds, { maxLength: 3 }), fc.subarray(kinds, { maxLength: kinds.length - 1 }))
  const asked = fc.constantFrom(undefined, ...namespaces)
  const property = fc.property(
    dropped,
    fc.subarray(namespaces, { maxLength: 2 }),
    asked,
    (without, outside, namespace) => {
      const items = objects.filter(
        ({ kind, metadata }) => !without.includes(kind) && !outside.includes(metadata.namespace),
      )
      fc.pre(items.length > 0)
      expectSameOrUnknown(ask(whole, [], namespace), ask(worldOfDump(items), [], namespace))
    },
  )
  fc.assert(property, { seed, numRuns })
}
