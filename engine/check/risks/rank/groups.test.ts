import { expect, test } from 'vitest'
import { outage } from '../fixtures.ts'
import { groupsOf, shownGroups } from './groups.ts'

const asking = (text, evidence) => ({ condition: { clause: 'x', question: { text }, evidence } })

const blamed = (type, object, weight, { harm = outage(1, 10), condition, timesPerYear = 12 } = {}) => ({
  timesPerYear,
  condition,
  weight,
  symptom: { harm },
  suspect: { type, object },
})

const namesOf = (groups) =>
  groups.map((group) => `${group[0].suspect.type}: ${group.map(({ suspect }) => suspect.object)}`)

const shown = (all, showsAll) => shownGroups(groupsOf(all), showsAll).map(([one]) => one.suspect.type)

test('each kind of cause is one group, and the heaviest comes first', () => {
  const all = [blamed('x', 'a', 1), blamed('y', 'a', 3), blamed('x', 'b', 2), blamed('x', 'b', 4), blamed('z', 'a', 5)]
  expect(namesOf(groupsOf(all))).toEqual(['z: a', 'x: b,a', 'y: a'])
})

test.each([
  [outage(1, 10), outage(0.1, 11), true],
  [outage(0.1, 10), outage(1, 10), false],
  [outage(1, 10), outage(1, 9), false],
  [outage(1, 10), { type: 'stuck' }, true],
  [outage(1, 10), { type: 'minor' }, false],
  [{ type: 'stuck', duration: 1 }, { type: 'stuck', duration: 2 }, false],
])('beside the heavier %j, %j is kept for the gate: %s', (heavy, light, isKept) => {
  const [[one]] = groupsOf([blamed('x', 'a', 1, { harm: light }), blamed('x', 'a', 2, { harm: heavy })])
  expect(one.symptom.harm).toBe(heavy)
  expect(one.worst?.symptom.harm).toBe(isKept ? light : undefined)
})

test('only the most certain symptoms of a cause count, also for its worst harm', () => {
  const certain = blamed('x', 'a', 1)
  const likely = blamed('x', 'a', 2, { ...asking('?', 'seen'), harm: { type: 'stuck' } })
  const guess = blamed('x', 'a', 3, { ...asking('?'), harm: { type: 'data-loss' } })
  expect(groupsOf([guess, likely, certain])).toEqual([[certain]])
  expect(groupsOf([guess, likely])).toEqual([[likely]])
})

test('a condition is shown only with evidence, even beside one of its kind that has some', () => {
  const groups = groupsOf([
    blamed('x', 'a', 4, asking('a?')),
    blamed('x', 'b', 3, asking('b?', 'seen')),
    blamed('y', 'a', 2, { condition: { clause: 'x' } }),
    blamed('z', 'a', 1, { condition: { clause: 'x', evidence: 'seen' } }),
  ])
  expect(namesOf(shownGroups(groups))).toEqual(['x: b', 'z: a'])
  expect(shownGroups(groups, true)).toEqual(groups)
})

test('at most three different questions are asked', () => {
  const all = [...'aabcd'].map((text, index) => blamed(`x${index}`, 'a', 9 - index, asking(text, 'seen')))
  expect(shown([...all, blamed('certain', 'a', 1)])).toEqual(['certain', 'x0', 'x1', 'x2', 'x3'])
})

test('a condition neither precedes nor outweighs measured harm', () => {
  const all = [blamed('if', 'a', 1000, asking('?', 'seen')), blamed('measured', 'a', 1, { timesPerYear: 0.1 })]
  expect(shown(all)).toEqual(['measured', 'if'])
})

test('seven entries are shown, and the missing safeguards are one of them', () => {
  const types = ['a', 'single-replica', ...'bcdefg', 'no-pre-stop']
  const all = types.map((type, index) => blamed(type, 'a', 20 - index))
  expect(shown(all)).toEqual(['a', 'single-replica', 'no-pre-stop', ...'bcdef'])
  expect(shown(all, true)).toEqual(['a', 'single-replica', 'no-pre-stop', ...'bcdefg'])
})

test.each([
  [101, { timesPerYear: 0.1 }, false],
  [100, { timesPerYear: 0.1 }, true],
  [101, { timesPerYear: 0.2 }, true],
  [101, { timesPerYear: 0.1, harm: { type: 'stuck' } }, true],
])('beside a risk that is %d times as heavy, one with %j is shown: %s', (weight, light, isShown) => {
  expect(shown([blamed('heavy', 'a', weight), blamed('light', 'a', 1, light)]).includes('light')).toBe(isShown)
})

test('a rare outage stays in an entry that is shown anyway', () => {
  const all = [blamed('single-replica', 'a', 1000), blamed('replicas-on-one-node', 'b', 1, { timesPerYear: 0.1 })]
  expect(shown(all)).toEqual(['single-replica', 'replicas-on-one-node'])
})

test('a group begins with its worst type of harm, and is ranked by its heaviest object', () => {
  const all = [blamed('x', 'a', 3), blamed('y', 'a', 2), blamed('x', 'b', 1, { harm: { type: 'stuck' } })]
  expect(namesOf(groupsOf(all))).toEqual(['x: b,a', 'y: a'])
})

test.each([
  [outage(1, 9), outage(1, 70), 'web,helper'],
  [outage(1, 1, { mayFail: true }), outage(1, 70), 'helper,web'],
  [outage(1, 9), { type: 'stuck' }, 'helper,web'],
  [{ type: 'stuck' }, { type: 'stuck' }, 'helper,web'],
])('%j at an entry point and a heavier %j behind an inferred call have the order %s', (atEntry, behind, order) => {
  const web = { ...blamed('x', 'web', 1, { harm: atEntry }), isSurelyNeeded: true }
  expect(namesOf(groupsOf([web, blamed('x', 'helper', 2, { harm: behind })]))).toEqual([`x: ${order}`])
})
