/** The workloads of the search are valid, and the plans that once violated a property no longer do. */
import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { storeOf, terminalOf } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { indexProperties } from '../../search/property.ts'
import { sortedKeys } from '../../std/sorted.ts'
import type { Plan } from '../random-plans.ts'
import { runPlan } from '../search.ts'
import { WORKLOADS } from './catalog.ts'
import { presetTask } from './preset-task.ts'
import regressions from './regressions.json' with { type: 'json' }
import { initialHistory, worldSeed } from './worlds.ts'

function run(preset: string, seed: number, plan: Plan) {
  const { properties, begin, recovery } = presetTask(preset)
  return runPlan(indexProperties(properties), begin(seed), plan, recovery)
}

test.each(regressions)('$title', ({ preset, seed, plan }) => {
  expect(run(preset, seed, plan as Plan).violations).toEqual([])
})

test.each(WORKLOADS)('the commands of $name are accepted, and its controllers exist', (workload) => {
  const lines = new Set(workload.commands.map((command) => command({ count: 1, image: 'nginx:1.26', node: 'node-1' })))
  const plan = [...lines].map((line) => ({
    after: 500,
    fact: { type: 'line/entered', terminal: 'main', line } as const,
  }))
  const { world, violations } = run('three-nodes', worldSeed(0, [workload]), plan)
  expect(violations).toEqual([])
  expect(JSON.stringify(terminalOf(world, 'main').printed)).not.toMatch(/invalid|unknown (flag|field)|--help|bash:/i)
  expect(sortedKeys(world.controllers)).toEqual(expect.arrayContaining([...workload.controllers]))
})

test('on bare machines, kubeadm installs a cluster first', () => {
  const { world } = initialHistory('bare-machines', 0)
  expect(listObjects(storeOf(world), 'nodes').map(({ metadata }) => metadata.name)).toEqual([
    'cp-1',
    'node-1',
    'node-2',
  ])
  expect(run('bare-machines', 0, []).violations).toEqual([])
})
