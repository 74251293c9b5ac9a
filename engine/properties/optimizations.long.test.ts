/** Runs of the random search share caches and skip liveness checks. Their results must equal those of the reference path. */
import { expect, test } from 'vitest'
import { newCluster } from '../cluster/presets/cluster.ts'
import type { World } from '../cluster/world.ts'
import { readStream } from '../kubectl/manifests.ts'
import { type Eventually, indexProperties } from '../search/property.ts'
import { awaitLiveness, startRun } from '../search/property-run.ts'
import { withoutOptimizations } from '../std/cache.ts'
import { searcherFor } from './search.ts'
import { WORKLOADS } from './workloads/catalog.ts'
import { presetTask } from './workloads/preset-task.ts'
import '../parts/index.ts'

test('a run has the same facts and coverage when it is repeated, and without optimisations', {
  timeout: 60_000,
}, () => {
  const task = { ...presetTask('no-nodes', { workloads: WORKLOADS.slice(0, 1) }), seed: 1 }
  const run = () => searcherFor(task).run(0)
  const reference = withoutOptimizations(run)
  expect(reference.totals.facts).toBeGreaterThan(0)
  expect([run(), run()]).toEqual([reference, reference])
})

test('a manifest that is read again is validated again, and its errors name the new file', () => {
  const text = 'kind: Pod\n---\nmetadata: {}\n---\nkind: [\n'
  const read = (file: string) => {
    const validated: unknown[] = []
    return { validated, ...readStream(text, file, (object) => void validated.push(object)) }
  }
  const reference = withoutOptimizations(() => ['a.yaml', 'b.yaml'].map(read))
  expect(reference[1]).toMatchObject({ validated: { length: 2 }, manifests: { length: 1 }, errors: { length: 2 } })
  expect(['a.yaml', 'b.yaml'].map(read)).toEqual(reference)
})

test('a covered liveness property is not checked while another is pending, but still misses its deadline', () => {
  const wait = () => {
    let checks = 0
    const falseUntil = (eventually: string, time: number, within: number): Eventually => ({
      eventually,
      within,
      because: '',
      check: ({ now }: World) => {
        checks++
        return now < time ? [{ object: eventually, message: 'pending' }] : []
      },
    })
    const properties = [falseUntil('a', 2000, 9000), falseUntil('b', 8000, 9000), falseUntil('c', 8000, 5000)]
    const run = startRun(indexProperties([]), newCluster({ machines: [], addons: false }))
    const late = awaitLiveness(run, properties, 0, run.covered)
    return { checks, result: { late, covered: run.covered } }
  }
  const fast = wait()
  const reference = withoutOptimizations(wait)
  expect(reference.result.late).toMatchObject([{ description: 'c', at: 5000 }])
  expect(fast.result).toEqual(reference.result)
  expect(fast.checks).toBeLessThan(reference.checks)
})
