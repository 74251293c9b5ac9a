/** The search itself, with a script in place of the Check. remedies.long.test.ts runs it on real Checks. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { indexManifests } from '../../model/inventory.ts'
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

/** `script` says whether the Check holds in a trial, or gives its result. Servers start at once unless `images` is empty. */
function search(script, { before, web, ...options } = {}) {
  const manifests = manifestsOf([workload(web), service()])
  const trials = []
  const simulate = (changes, seed, only, images) => {
    const [{ replicas, spec }] = indexManifests(withChanges(manifests, changes)).workloads
    const [{ lifecycle, readinessProbe }] = spec.containers
    const sleep = lifecycle?.preStop.sleep?.seconds ?? 0
    trials.push({
      replicas,
      sleep,
      hasProbe: Boolean(readinessProbe),
      seed,
      isReplay: Boolean(only),
      isSlow: Boolean(images),
    })
    const outcome = script(trials.at(-1))
    return typeof outcome === 'boolean' ? resultOf(outcome ? 'held' : 'broken') : outcome
  }
  const outcome = searchCheckRemedies({
    manifests,
    seed: 1,
    settings: {},
    before: { ...resultOf('broken'), ...before },
    images: [{ match: '*', startup: 0 }],
    timedInSteps: [],
    advised: [],
    simulate,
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

test.each([
  ['adds a probe', ({ isSlow, hasProbe }) => !isSlow || hasProbe, [TWO, PROBE], 'also passes'],
  ['adds a longer sleep', ({ isSlow, sleep }) => !isSlow || sleep > 5, [TWO, sleepOf(15)], 'also passes'],
  ['needs nothing more', () => true, [TWO], 'also passes'],
  ['is a caveat if nothing helps', ({ isSlow }) => !isSlow, [TWO], 'passes only if'],
  [
    'is a caveat if the probe breaks an instant start',
    ({ isSlow, hasProbe }) => isSlow === hasProbe,
    [TWO],
    'passes only if',
  ],
])('an assumed slow start %s', (_title, script, summaries, words) => {
  const advised = pointingTo('replicas')
  const outcome = search((trial) => trial.replicas > 1 && script(trial), { advised, images: [] })
  expect(outcome).toMatchObject({ summaries, caveats: [expect.stringContaining(words)] })
  expect(outcome.assumptions).toHaveLength(words === 'also passes' ? 1 : 0)
})

test.each([
  [['*'], 0],
  [['other'], 1],
])('if steps give a start-up time to the rules %j, %d slow starts are assumed', (timedInSteps, count) => {
  expect(search(({ replicas }) => replicas > 1, { images: [{ match: '*' }], timedInSteps }).assumptions).toHaveLength(
    count,
  )
})

test.each([
  ['pre-stop-sleep', [expect.stringContaining('gets no preStop sleep')]],
  ['replicas', []],
])('a withheld remedy is a caveat only if the cause calls for it: %s', (type, caveats) => {
  const web = { container: { lifecycle: { preStop: { exec: {} } } } }
  expect(search(({ replicas }) => replicas > 1, { web, advised: pointingTo(type) }).caveats).toEqual(caveats)
})
