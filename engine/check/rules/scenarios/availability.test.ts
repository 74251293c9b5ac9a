import { expect, test } from 'vitest'
import { TICK } from '../../model/runs/simulated-time.ts'
import { inNamespace, service } from '../fixtures.ts'
import { judgeAvailability } from './availability.ts'
import { stallOf } from './fixtures.ts'
import '../../../parts/index.ts'

const REQUEST = { backend: { name: 'web-0', port: 80 }, route: { service: inNamespace('default', service()) } }
const outage = (until, ...types) => ({
  from: 0,
  until,
  symptoms: types.map((type) => ({ type, at: 0, ...(type !== 'no-replica' && REQUEST) })),
})
const NEEDS_DATABASE = [{ match: 'example.com/web', needs: ['db:5432'] }]

function verdictOn({ outages, isInvoluntary, imageRules }) {
  const { baseline, world, track } = stallOf({ imageRules })
  const experiment = { baseline, monitor: { world: { ...world, now: 60_000 }, startedAt: 0 }, trigger: 'a drain' }
  const { problems, outage, isOutageOngoing, note } = judgeAvailability(
    experiment,
    { ...track, outages },
    { whyNoReplica: () => undefined, isInvoluntary },
  )
  return { causes: problems.map(({ cause }) => cause.type), outage, isOutageOngoing, note }
}

test.each([
  [
    'failed requests for one sampling interval',
    { outages: [outage(TICK, 'stopped')], imageRules: NEEDS_DATABASE },
    { causes: [], outage: 0 },
  ],
  [
    'no replica for one sampling interval',
    { outages: [outage(TICK, 'stopped', 'no-replica')] },
    { causes: ['unexplained-outage'], outage: 100 },
  ],
  [
    'two outages',
    { outages: [outage(2000, 'stopped'), outage(3000, 'not-listening')], imageRules: NEEDS_DATABASE },
    { causes: ['early-shutdown', 'ready-too-early'], outage: 5000 },
  ],
  [
    'failed requests after a crash',
    { outages: [outage(2000, 'stopped')], isInvoluntary: true },
    { causes: [], outage: 0 },
  ],
  [
    'no replica after a crash',
    { outages: [outage(undefined, 'not-listening', 'no-replica')], isInvoluntary: true },
    { causes: ['unexplained-outage'], outage: 60000, isOutageOngoing: true },
  ],
  [
    'the loss of a dependency',
    { outages: [outage(2000, 'no-replica')], imageRules: NEEDS_DATABASE },
    { causes: [], outage: 2000, note: 'not ready without db:5432' },
  ],
])('the verdict on %s', (_title, input, expected) => {
  expect(verdictOn(input)).toEqual(expected)
})
