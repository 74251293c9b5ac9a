/** The search itself, with a script in place of the Check. remedies.nightly.test.ts runs it on real Checks. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { withChanges } from '../patch/with-changes.ts'
import { manifestsOf, service, workload } from '../remedies/fixtures.ts'
import { searchCheckRemedies } from './check-search.ts'

const QUOTA = { rule: 'quota', object: 'Quota', severity: 'warning', cause: { type: 'quota' } }
const resultOf = (verdict, findings = []) => ({
  name: 'up',
  findings,
  expectations: [{ says: 'up', verdict }],
  assumptions: [],
})
const pointingTo = (remedy) => [{ advice: {}, remedies: [], suggested: [remedy] }]

/** `script` says whether the Check holds in a trial, or gives its result. `conditionsOf` says what a pass needs of the programs. */
function search(script, { before, web, conditionsOf = () => [], ...options } = {}) {
  const manifests = manifestsOf([workload(web), service()])
  const trials = []
  const simulate = (changes, seed, only) => {
    const [{ replicas, spec }] = indexManifests(withChanges(manifests, changes)).workloads
    const [{ lifecycle, readinessProbe }] = spec.containers
    const sleep = lifecycle?.preStop.sleep?.seconds ?? 0
    trials.push({
      replicas,
      sleep,
      hasProbe: Boolean(readinessProbe),
      seed,
      isReplay: Boolean(only),
    })
    const outcome = script(trials.at(-1))
    return typeof outcome === 'boolean' ? resultOf(outcome ? 'held' : 'broken') : outcome
  }
  const simulateAllPrograms = (changes) => {
    const result = simulate(changes, 1)
    const onlyIf = conditionsOf(trials.at(-1))
    if (!onlyIf) return resultOf('broken')
    return { ...result, expectations: result.expectations.map((one) => ({ ...one, onlyIf })) }
  }
  const outcome = searchCheckRemedies({
    manifests,
    seed: 1,
    settings: {},
    before: { ...resultOf('broken'), ...before },
    advised: [],
    simulate,
    simulateAllPrograms,
    ...options,
  })
  expect(outcome.trials).toBe(trials.length)
  return { ...outcome, simulated: trials, summaries: outcome.remedies.map(({ summary }) => summary) }
}

const sleepOf = (seconds) => `give container "main" a preStop sleep of ${seconds}s`
const PROBE = 'give container "main" a readinessProbe on port 80'
const TWO = 'run 2 replicas'

test.each([
  ['one remedy of many', ({ replicas }) => replicas > 1, [TWO]],
  ['a stronger one', ({ replicas }) => replicas > 2, ['run 3 replicas']],
  [
    'a set without replicas, if there is no room',
    ({ replicas, sleep, hasProbe }) => replicas === 1 && sleep > 0 && hasProbe,
    [PROBE, sleepOf(5)],
  ],
  ['one remedy alone, if the others do harm', ({ sleep, hasProbe }) => sleep > 0 && !hasProbe, [sleepOf(5)]],
  ['what passes with both seeds', ({ replicas, seed }) => replicas > seed, ['run 3 replicas']],
  ['what needs no resources', ({ replicas, sleep }) => replicas > 1 || sleep > 0, [sleepOf(5)]],
])('the search finds %s', (_title, script, summaries) => {
  expect(search(script)).toMatchObject({ summaries, isMinimal: true, unfixed: [], effects: [{ expectation: 'up' }] })
})

test('a remedy is made milder, which may take more trials than there are without a counterexample', () => {
  const script = ({ replicas, sleep }) => replicas > 1 && sleep > 5
  const before = { counterexample: { seed: 7 } }
  expect(search(script, { before })).toMatchObject({ summaries: [TWO, sleepOf(15)], isMinimal: true })
  expect(search(script)).toMatchObject({ summaries: ['run 3 replicas', sleepOf(15)], isMinimal: false })
})

test('what the cause points to is tried first, and preferred even in its stronger form', () => {
  const advised = pointingTo('pre-stop-sleep')
  const { simulated, summaries } = search(({ sleep, hasProbe }) => sleep > 5 || hasProbe, { advised })
  expect(simulated[0]).toMatchObject({ replicas: 1, sleep: 5, hasProbe: false })
  expect(summaries).toEqual([sleepOf(15)])
})

test('a set that fails the counterexample is not run in the whole Check, and passing it is not enough', () => {
  const before = { counterexample: { seed: 7 } }
  const { simulated, summaries } = search(({ replicas, isReplay }) => replicas > (isReplay ? 1 : 2), { before })
  expect(summaries).toEqual(['run 3 replicas'])
  expect(simulated[0]).toMatchObject({ isReplay: true, seed: 7 })
  expect(simulated.filter(({ isReplay, replicas }) => !isReplay && replicas === 1)).toEqual([])
})

test.each([
  ['no remedy passes', () => false],
  ['no remedy passes', () => resultOf('broken', [QUOTA])],
  ['no remedy passes', () => resultOf('inconclusive')],
  ['no remedy passes; its steps read files', () => 'its steps read files'],
  ['no remedy passes; the remedies bring a new problem: quota for Quota', () => resultOf('held', [QUOTA])],
])('the Check stays broken with the reason: %s', (reason, script) => {
  expect(search(script)).toMatchObject({ summaries: [], unfixed: [{ object: 'Check up', failing: ['up'], reason }] })
})

test('a finding that the Check had before is no obstacle', () => {
  const script = ({ replicas }) => resultOf(replicas > 1 ? 'held' : 'broken', [QUOTA])
  expect(search(script, { before: { findings: [QUOTA] } }).summaries).toEqual([TWO])
})

test('the strongest remedy of each kind is listed as tried', () => {
  const [{ tried }] = search(() => false).unfixed
  expect(tried).toEqual(expect.arrayContaining(['run 4 replicas', sleepOf(15)]))
  expect(tried).not.toContain(TWO)
})

test('the search says when it ran out of trials, or had nothing to try', () => {
  const script = ({ seed }) => seed === 1
  expect(search(script).unfixed[0].reason).toBe('no remedy passes within 24 trials')
  expect(search(script, { web: { container: { image: 'redis' } } }).unfixed[0].reason).toMatch(
    /^the catalogue has no remedy.*Redis/,
  )
})

const STARTS = 'web starts at once'
const CALLS = 'web does not need db'

test.each([
  ['adds a probe', ({ hasProbe }) => (hasProbe ? [] : [STARTS]), [TWO, PROBE], []],
  ['adds a longer sleep', ({ sleep }) => (sleep > 5 ? [] : [STARTS]), [TWO, sleepOf(15)], []],
  ['needs nothing more', () => [], [TWO], []],
  ['gets a caveat if nothing helps', () => [STARTS], [TWO], [STARTS]],
  ['removes what it can', ({ hasProbe }) => (hasProbe ? [CALLS] : [STARTS, CALLS]), [TWO, PROBE], [CALLS]],
])('for other programs than stand-ins, a fix %s', (_title, conditionsOf, summaries, remaining) => {
  const outcome = search(({ replicas }) => replicas > 1, { advised: pointingTo('replicas'), conditionsOf })
  const caveats = remaining.map((clause) => `With this fix, the Check holds only if ${clause}.`)
  expect(outcome).toMatchObject({ summaries, caveats })
})

test('a fix gets no probe that breaks the Check with the stand-in', () => {
  const conditionsOf = ({ hasProbe }) => (hasProbe ? [] : [STARTS])
  const script = ({ replicas, hasProbe }) => replicas > 1 && !hasProbe
  const outcome = search(script, { advised: pointingTo('replicas'), conditionsOf })
  expect(outcome).toMatchObject({ summaries: [TWO], caveats: [expect.stringContaining(STARTS)] })
})

test.each([
  ['pre-stop-sleep', [expect.stringContaining('gets no preStop sleep')]],
  ['replicas', []],
])('a withheld remedy is a caveat only if the cause calls for it: %s', (type, caveats) => {
  const web = { container: { lifecycle: { preStop: { exec: {} } } } }
  expect(search(({ replicas }) => replicas > 1, { web, advised: pointingTo(type) }).caveats).toEqual(caveats)
})
