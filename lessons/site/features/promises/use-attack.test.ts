import { h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { brokenRun } from '#shared/player/fixtures.ts'
import { PROMISE_STRINGS } from './strings.ts'
import { type AttackState, useAttack } from './use-attack.ts'

const BUDGET = { max: 1, period: 30_000, minInterval: 0, durations: [] }
const OFFERS = [[{ fault: 'PodDeletion', targetType: 'Pod', targets: ['web'], duration: 0 }]]
const FAULT = { fault: 'PodDeletion', target: 'web', duration: 0, at: 0 }

function firstState(changes) {
  const setting = { run: brokenRun(), offers: OFFERS, budget: BUDGET, faults: [], strings: PROMISE_STRINGS.en }
  let state: AttackState | undefined
  function Probe() {
    state = useAttack({ ...setting, isPending: false, ...changes })
    return null
  }
  renderToString(h(Probe, {}))
  return state
}

test('an attack begins by waiting for a move, which adds its fault at the present time', () => {
  const { mode, phase, moves, faultsAfter } = firstState()
  expect([mode, phase]).toEqual(['waiting', 'open'])
  expect(moves.map(faultsAfter)).toEqual([[FAULT]])
})

test('the time also waits in a cluster in which nothing happens by itself', () => {
  const { frames, ...rest } = brokenRun()
  const run = { ...rest, markers: [], frames: { ...frames, violationFrame: undefined } }
  expect(firstState({ run })).toMatchObject({ time: 0, mode: 'waiting', phase: 'open' })
})

test('a stored attack plays at once, and offers no move beyond the budget', () => {
  expect(firstState({ faults: [FAULT] })).toMatchObject({ mode: 'playing', phase: 'watching', moves: [] })
})

test('a run that belongs to other faults offers no move, and breaks nothing', () => {
  const { frames, ...rest } = brokenRun()
  const run = { ...rest, frames: { ...frames, violationFrame: 0 } }
  expect(firstState({ run })).toMatchObject({ phase: 'broken', moves: [] })
  expect(firstState({ run, isPending: true })).toMatchObject({ phase: 'watching', moves: [] })
  expect(firstState({ isPending: true }).moves).toEqual([])
})
