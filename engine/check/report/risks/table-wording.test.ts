import { expect, test } from 'vitest'
import { OPERATION_NAMES } from '../../model/risks/risk-operations.ts'
import { rowOf } from './fixtures.ts'
import { briefTableOf, cellText, measuredRows, tableNotes, tableSummary, untestedText } from './table-wording.ts'

const HARMED = { verdict: 'harmed', reason: 'it is down' }
const SURVIVED = { verdict: 'survived', reason: 'it stayed up' }
const untested = (reason) => ({ verdict: 'not-tested', reason })

const tableOf = (cells) => cells.map((rollout, index) => rowOf(`w${index}`, { rollout }))

test.each([
  [[SURVIVED, untested('x'), HARMED], 'Harmed: w2. Survived: w0. Not tested: w1 (x).'],
  [[SURVIVED, SURVIVED], 'Survived: w0, w1.'],
  [[SURVIVED, SURVIVED, SURVIVED], 'Survived: all 3.'],
  [[SURVIVED, SURVIVED, SURVIVED, untested('x')], 'Survived: w0, w1, w2. Not tested: w3 (x).'],
  [[...'xyy'].map(untested), 'Not tested: w1, w2 (y); w0 (x).'],
  [[...'wxyz'].map(untested), 'Not tested: w0 (w); w1 (x); w2, w3 (2 other reasons).'],
])('the summary of column %#', (cells, text) => {
  expect(tableSummary(tableOf(cells))[0]).toEqual({ heading: 'Rollout', text })
})

test('the summary stays short for many workloads, and is empty for none', () => {
  const cells = Array.from({ length: 300 }, (_, index) => [HARMED, SURVIVED, untested(`r${index}`)][index % 3])
  expect(tableSummary(tableOf(cells))[0].text.length).toBeLessThan(240)
  expect(tableSummary([])).toEqual([])
})

test('the reason of each cell is a note or a row of what was measured', () => {
  const cells = [SURVIVED, untested('x'), HARMED, untested('x')]
  const notes = tableNotes(tableOf(cells))
  expect(notes).toEqual(['the time ran out', 'x'])
  expect(cells.map((cell) => cellText(cell, notes))).toEqual(['survived', 'not tested (2)', 'harmed', 'not tested (2)'])
  expect(measuredRows(tableOf(cells))).toEqual([
    ['w2', 'Rollout', 'harmed', 'it is down'],
    ['w0', 'Rollout', 'survived', 'it stayed up'],
  ])
})

test.each([
  [untested('x'), { verdict: 'harmed', condition: { clause: 'it hangs' } }, 'it is not known whether it hangs'],
  [untested('x'), { verdict: 'undecided', condition: { clause: 'it hangs' } }, 'x'],
  [untested('x'), { verdict: 'harmed' }, 'x'],
  [SURVIVED, { verdict: 'harmed', condition: { clause: 'it hangs' } }, 'it stayed up'],
])('the brief reason of %j after %j', (cell, experiment, reason) => {
  const [row] = briefTableOf({ table: tableOf([{ ...cell, experiment: 0 }]), experiments: [experiment] })
  expect(row.cells.rollout.reason).toBe(reason)
})

test('a workload that survived only under an assumption is shown with it', () => {
  const table = briefTableOf({
    table: tableOf([0, 1].map((experiment) => ({ ...SURVIVED, experiment }))),
    experiments: [{ verdict: 'survived', condition: { clause: 'it is idle' } }, { verdict: 'survived' }],
  })
  expect(tableSummary(table)[0].text).toBe('Survived: w1; w0 (assuming that it is idle).')
  expect(tableNotes(table)[0]).toBe('assuming that it is idle')
  expect(table.map(({ cells }) => cellText(cells.rollout, tableNotes(table)))).toEqual(['survived (1)', 'survived'])
})

test('the operations and the workloads without any result are named', () => {
  const cells = Object.fromEntries(OPERATION_NAMES.map((name) => [name, SURVIVED]))
  expect(untestedText([rowOf('web', cells)])).toBe('')
  expect(untestedText([rowOf('web', { ...cells, load: untested('x') }), rowOf('db', {})])).toBe(
    'There is no verdict on growing load or anything that happens to db.',
  )
})
