/** When a lesson opens and closes its workspace. */
import { expect, test } from 'vitest'
import { needsClusterSoon, shouldBeOpen } from './workspace-need.ts'

const above = { top: -1, bottom: 0.05 }
const leaving = { top: -0.5, bottom: 0.2 }
const middle = { top: 0.3, bottom: 0.6 }
const lower = { top: 0.7, bottom: 1.2 }
const below = { top: 1.2, bottom: 1.4 }

test.each([
  ['only text', [below], [above], 'unchanged'],
  ['a command', [middle], [], 'open'],
  ['a command under a figure that is leaving', [middle], [leaving], 'open'],
  ['a figure', [above, below], [middle], 'closed'],
  ['a command under a figure that is being read', [lower], [middle], 'unchanged'],
  ['a figure under a command that is leaving', [leaving], [middle], 'unchanged'],
])('the screen shows %s', (_name, tasks, figures, outcome) => {
  const screen = { tasks, figures, isInUse: false }
  expect(shouldBeOpen(false, screen)).toBe(outcome === 'open')
  expect(shouldBeOpen(true, screen)).toBe(outcome !== 'closed')
})

test('a figure does not close a workspace that is in use', () => {
  expect(shouldBeOpen(true, { tasks: [], figures: [middle], isInUse: true })).toBe(true)
})

test('the cluster starts shortly before a command is in view', () => {
  const needs = (task: typeof below) => needsClusterSoon({ tasks: [task], figures: [], isInUse: false })
  expect([needs(below), needs({ top: 2, bottom: 3 })]).toEqual([true, false])
})
