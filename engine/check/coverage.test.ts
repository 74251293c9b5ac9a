/** A search that never lost a node has not searched: in thirty runs everything that is to be seen sometimes is seen, and nothing is broken. */
import { expect, test } from 'vitest'
import '../parts/index.ts'
import { presetWorld } from '../cluster/presets/presets.ts'
import { act, run } from '../cluster/run.ts'
import { minutes } from '../std/time.ts'
import { actionsFor, healAllFaults, sceneOf } from './properties/arbitraries.ts'
import { PROPERTIES } from './properties/cluster.ts'
import { descriptionOfProperty } from './properties/property.ts'
import { formatCounterexample, search } from './properties/search.ts'

const RUNS = 30

function beginning() {
  const bare = presetWorld('three-nodes', 0)!
  const applied = act(bare, { type: 'line/entered', terminal: 'main', line: 'kubectl apply -f web.yaml' })
  return run(applied, applied.now + minutes(1))
}

test('there are at least twenty sentences, each with its reason', () => {
  const sentences = PROPERTIES.filter((property) => !('sometimes' in property)).map(descriptionOfProperty)
  expect(sentences.length).toBeGreaterThanOrEqual(20)
  expect(new Set(sentences).size).toBe(sentences.length)
  expect(PROPERTIES.filter(({ because }) => because.length < 10)).toEqual([])
})

test(`every "sometimes" is seen in ${RUNS} runs`, () => {
  const world = beginning()
  const scene = sceneOf(world, ['web'])
  const { found, seen, runs } = search({
    begin: (seed) => ({ ...world, seed }),
    properties: PROPERTIES,
    actions: actionsFor(scene),
    recovery: healAllFaults(scene),
    runs: RUNS,
    seed: 1,
  })
  expect(found && formatCounterexample(found)).toBeUndefined()
  expect(runs).toBe(RUNS)
  const never = PROPERTIES.filter((property) => 'sometimes' in property && !seen[property.sometimes])
  expect(never.map(descriptionOfProperty)).toEqual([])
})
