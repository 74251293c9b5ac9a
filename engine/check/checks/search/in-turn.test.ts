import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { sortedFrom } from '../../../std/sorted.ts'
import { checkWith, HOLDS, pod, readyStatus, snapshotWith } from '../fixtures.ts'
import { plannedSteps, plansFor } from './plans.ts'

const replica = (name: string, nodeName: string) =>
  pod(name, { nodeName }, readyStatus('True'), {
    ownerReferences: [{ kind: 'StatefulSet', name: 'db', uid: 'db', controller: true }],
  })

function firstRuns(faults: string) {
  const snapshot = snapshotWith(replica('db-0', 'b'), replica('db-1', 'd'))
  const machines = sortedFrom(['a', 'b', 'c', 'd'].map((name) => [name, {}]))
  const state = { ...snapshot, world: { ...snapshot.world, machines }, images: { rules: [] } }
  const check = checkWith(`${HOLDS}, faults: {${faults}}`)
  const plans = plansFor({ check, seeds: [1], initialState: () => state, writes: [], required: [] }, 8)
  return [0, 1].map((index) => plannedSteps(check, plans.at(index)).map(({ at, target }) => `${at / 1000}s ${target}`))
}

test('the nodes of a workload are hit in turn, after a short fault and after the longest that fits', () => {
  expect(firstRuns('kinds: [NodeDrain], max: 2')).toEqual([
    ['0s b', '61s d'],
    ['0s b', '120s d'],
  ])
})

test('the Pods of a workload are hit in turn', () => {
  expect(firstRuns('kinds: [PodDeletion], max: 3')[0]).toEqual(['0s default/db-0', '60s default/db-1'])
})

test('with one fault in a run, nothing is hit in turn', () => {
  expect(firstRuns('kinds: [NodeDrain]').map(({ length }) => length)).toEqual([1, 1])
})
