/** No property passes vacuously: across the presets, each has something to judge and each type of fault has an effect. */
import { expect, test } from 'vitest'
import '../parts/index.ts'
import { descriptionOfProperty } from '../search/property.ts'
import { ALL_PROPERTIES } from './all.ts'
import { coverageGaps, coverageOf } from './coverage.ts'
import { FAULT_EFFECTS } from './fired-faults.ts'
import { addTotals, formatCounterexample, searcherFor } from './search.ts'
import { WORKLOADS } from './workloads/catalog.ts'
import { presetTask } from './workloads/preset-task.ts'

const NAMES = [...ALL_PROPERTIES.map(descriptionOfProperty), ...FAULT_EFFECTS.map(({ name }) => name)]

test('properties and faults have distinct names, and each property has its reason', () => {
  expect(new Set(NAMES).size).toBe(NAMES.length)
  expect(ALL_PROPERTIES.filter(({ because }) => because.length < 10)).toEqual([])
})

/** A search stops as soon as it has covered its share, which usually takes a small part of this. */
const MAX_RUNS = 600

test('every property is exercised, every situation is reached and every type of fault fires', () => {
  const web = { workloads: WORKLOADS.filter(({ name }) => name === 'web') }
  const general = presetTask('three-nodes')
  const shared = coverageGaps(coverageOf(ALL_PROPERTIES, {}, general.begin(0)))
  let covered: Readonly<Record<string, number>> = {}
  for (const task of [presetTask('three-control-planes', web), presetTask('cloud', web), general]) {
    const searcher = searcherFor({ ...task, seed: 1 })
    const isOwn = (name: string): boolean => task === general || !shared.includes(name)
    const isDone = (): boolean => !coverageGaps(coverageOf(ALL_PROPERTIES, covered, task.begin(0))).some(isOwn)
    for (let run = 0; run < MAX_RUNS && !isDone(); run++) {
      const { totals, hasFailed } = searcher.run(run)
      expect(hasFailed && formatCounterexample(searcher.shrink(run))).toBe(false)
      covered = addTotals(covered, totals.covered)
    }
  }
  expect(NAMES.filter((name) => !covered[name])).toEqual([])
})
