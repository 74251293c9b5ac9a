import { expect, test } from 'vitest'
import { brokenRun } from '#shared/player/fixtures.ts'
import { verdictAt } from './verdict.ts'

test('the badge is not green while customers get errors that the promise allows', () => {
  const run = brokenRun()
  const changes = ['good', 'bad', 'bad', 'good'].map((status, frame) => ({ frame, state: { kind: 'Client', status } }))
  const withCustomer = { ...run, frames: { ...run.frames, parts: [{ label: 'customer', changes }] } }
  expect([0, 1, 2, 3].map((frame) => verdictAt(withCustomer, frame, 'en'))).toEqual([
    { look: 'holds', text: 'Holding' },
    { look: 'broken', text: 'Broken' },
    { look: 'waiting', text: 'Holding, despite errors' },
    { look: 'holds', text: 'Holding' },
  ])
})
