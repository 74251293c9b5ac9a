import { describe, expect, test } from 'vitest'
import { autoscaler, disruptionBudget, served, targetOf } from '../../../fixes/remedies/fixtures.ts'
import { setField } from '../../../model/applications/remedy.ts'
import { fixesFor, fixOf, remediesOfFix } from './fixes.ts'

const PROBE = { httpGet: { port: 80 } }
const HOOK = { lifecycle: { preStop: { sleep: { seconds: 5 } } } }
const HARDENED = { readinessProbe: PROBE, ...HOOK }
const SINGLE = { type: 'single-replica' }

const hardened = (fields = {}, ...others) => targetOf(served({ container: HARDENED, ...fields }, ...others))

/** The remedies of each fix, with ` ?` at the end if it needs a decision. */
const outlines = (...request) =>
  fixesFor(...request).map(
    ({ remedies, needsDecision }) => remedies.map(({ remedy }) => remedy).join(' ') + (needsDecision ? ' ?' : ''),
  )

const parametersOf = (...request) => fixesFor(...request).map(({ remedies }) => remedies[0].parameters)

test('a liveness probe that only connects is left to the owner, because a gate counts it', () => {
  const [fix] = fixesFor(hardened({ container: { livenessProbe: PROBE } }), { type: 'probe-calls-dependency' })
  expect(fix).toMatchObject({ needsDecision: true, caveat: expect.stringContaining('--base') })
})

describe('a second replica', () => {
  const spread = { topologySpreadConstraints: [{ topologyKey: 'kubernetes.io/hostname' }] }
  test.each([
    ['comes with a budget and spreading', hardened(), ['replicas budget spreading']],
    ['also through an autoscaler', hardened({}, autoscaler()), ['replicas budget spreading']],
    ['keeps a budget that then works', hardened({}, disruptionBudget({ minAvailable: '50%' })), ['replicas spreading']],
    [
      'relaxes one that still blocks',
      hardened({}, disruptionBudget({ minAvailable: '51%' })),
      ['replicas budget spreading'],
    ],
    [
      'tightens one that keeps no Pod',
      hardened({}, disruptionBudget({ minAvailable: 0 })),
      ['replicas budget spreading'],
    ],
    ['keeps its spreading', hardened({ pod: spread }), ['replicas budget']],
    [
      'gets the hook and the probe that it lacks',
      hardened({ container: { livenessProbe: PROBE } }),
      ['replicas budget spreading pre-stop-sleep readiness-probe'],
    ],
    [
      'leaves a probe that only connects to the owner',
      hardened({ container: HOOK }),
      ['replicas budget spreading', 'replicas budget spreading readiness-probe ?'],
    ],
    ['is not for a database', hardened({ container: { image: 'redis' } }), []],
    ['is not for staging', { ...hardened(), settings: { whyNotProduction: () => 'it is staging' } }, []],
    ['can be skipped', { ...hardened(), settings: { skipped: ['replicas'] } }, []],
  ])('%s', (_title, target, expected) => expect(outlines(target, SINGLE)).toEqual(expected))
})

test.each(['node', 'zone'])('replicas in one %s are spread over such domains, first as a preference', (domain) => {
  expect(parametersOf(hardened(), { type: 'unspread-replicas', domain: { type: domain } })).toEqual([
    { domain, isRequired: false },
    { domain, isRequired: true },
  ])
})

test.each([
  [2, { pods: 0 }, ['strategy']],
  [1, { pods: 0 }, ['strategy ?']],
  [2, undefined, []],
])('%i replicas whose surge is %j make room with %j', (replicas, surge, expected) => {
  expect(outlines(hardened({ spec: { replicas } }), { type: 'quota-exceeded', surge })).toEqual(expected)
})

test('a known delay gives the length of the sleep, and needs no decision', () => {
  const symptom = { type: 'early-shutdown', endpointDelay: 9001 }
  expect(parametersOf(hardened(), symptom)).toMatchObject([{ seconds: 15 }])
  expect(outlines(hardened(), symptom)).toEqual(['pre-stop-sleep'])
})

test('a size that follows from the load needs a decision', () => {
  const [fix] = fixesFor(hardened(), { type: 'retry-storm' }, { pods: 5, waits: false })
  expect([fix.needsDecision, fix.remedies[0].parameters]).toEqual([true, { count: 5 }])
  expect(fixesFor(hardened(), { type: 'retry-storm' }, { pods: 5, waits: true })).toEqual([])
})

test('merged fixes keep the strongest remedy of each slot, in either order', () => {
  const target = hardened()
  const [, required] = fixesFor(target, { type: 'replicas-share-domain', domain: 'node' })
  const remedies = [...fixesFor(target, SINGLE), required].flatMap(remediesOfFix)
  for (const merged of [fixOf(remedies), fixOf(remedies.toReversed())]) {
    expect(merged.remedies).toHaveLength(3)
    expect(merged.remedies).toContain(required.remedies[0])
  }
})

test('an edit of its own merges with the remedies, and the longer grace period stays', () => {
  const target = hardened()
  const grace = setField(target.workload.manifest, [...target.workload.specPath, 'terminationGracePeriodSeconds'], 90)
  const edit = { summary: 'wait longer', changes: [grace] }
  const [sleep] = fixesFor(target, { type: 'early-shutdown', endpointDelay: 15_000 })
  expect(sleep.changes.map(({ value }) => value)).toEqual([20, 50])
  expect(fixOf([sleep, edit, edit].flatMap(remediesOfFix)).changes.map(({ value }) => value)).toEqual([20, 90])
})

const remedyIn = (slot, more = {}) => ({ slot, summary: slot, strength: 0, changes: [], ...more })

test('of two equally strong remedies, the first stays', () => {
  expect(fixOf([remedyIn('a', { summary: 'first' }), remedyIn('a', { summary: 'second' })]).summary).toBe('first')
})

test('a fix has a caveat only if a remedy has one, and states it once', () => {
  const caveat = 'It costs more.'
  expect(fixOf([remedyIn('a')])).not.toHaveProperty('caveat')
  expect(fixOf([remedyIn('a'), remedyIn('b', { caveat }), remedyIn('c', { caveat })]).caveat).toBe(caveat)
})
