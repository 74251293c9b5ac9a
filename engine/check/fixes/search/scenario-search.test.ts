/** The search itself, with a script in place of the simulation. remedies.nightly.test.ts runs it on simulated clusters. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { withChanges } from '../patch/with-changes.ts'
import { manifestsOf, service, workload } from '../remedies/fixtures.ts'
import { searchScenarioRemedies } from './scenario-search.ts'

const titleOf = (name) => `Deployment default/${name}`
const cause = (type, fields = {}) => ({ type, container: 'main', isMasked: true, ...fields })
const fails = (name, type, fields) => ({
  rule: 'scenario-drain',
  object: titleOf(name),
  severity: 'error',
  cause: cause(type, fields),
})
const warns = (object, rule = 'quota', isLint = false) => ({
  rule,
  object,
  severity: 'warning',
  cause: cause(rule),
  isLint,
})

/** What the remedies have made of each workload. */
function statesOf(manifests) {
  const index = indexManifests(manifests)
  const stateOf = ({ name, replicas, spec }) => ({
    isSingle: replicas === 1,
    sleep: spec.containers[0].lifecycle?.preStop.sleep.seconds ?? 0,
    hasProbe: 'readinessProbe' in spec.containers[0],
    hasBudget: index.find('PodDisruptionBudget', 'default', name) !== undefined,
  })
  return Object.fromEntries(index.workloads.map((one) => [one.name, stateOf(one)]))
}

/** `script` gives the findings of a trial. Servers start at once unless `images` is empty. */
function search(script, options = {}) {
  const manifests = manifestsOf(
    ['web', 'api'].flatMap((name) => [workload({ name }), service({ selector: { app: name } }, { name })]),
  )
  const simulate = (changes, seed, assumed) => {
    const findings = script({ ...statesOf(withChanges(manifests, changes)), seed, isSlow: assumed !== undefined })
    return { name: 'app', findings: findings.filter(Boolean), scenarios: [], assumptions: [] }
  }
  const images = [{ match: '*', startup: 0 }]
  const outcome = searchScenarioRemedies({
    manifests,
    seed: 1,
    settings: {},
    images,
    accepted: new Set(),
    simulate,
    ...options,
  })
  const names = outcome.remedies.map(({ workload, remedy }) => `${workload.split('/')[1]} ${remedy}`)
  return { ...outcome, names }
}

const single = (state, name = 'web') => state.isSingle && fails(name, 'single-replica')
const stopsEarly = (state, needed = 5) => state.sleep < needed && fails('web', 'early-shutdown')

test.each([
  ['nothing fails', () => [], []],
  [
    'each workload gets its own',
    ({ web, api }) => [stopsEarly(web), single(api, 'api')],
    ['web pre-stop-sleep', 'api replicas'],
  ],
  ['one failure hides another', ({ web }) => [single(web) || stopsEarly(web)], ['web replicas', 'web pre-stop-sleep']],
  [
    'a remedy that is not needed is dropped',
    ({ web }) => [single(web), web.isSingle && stopsEarly(web)],
    ['web replicas'],
  ],
  [
    'the second seed shows more',
    ({ web, seed }) => [single(web), seed === 2 && !web.isSingle && stopsEarly(web)],
    ['web replicas', 'web pre-stop-sleep'],
  ],
  [
    'another workload fails with the second seed only',
    ({ web, api, seed }) => [single(web), seed === 2 && single(api, 'api')],
    ['web replicas'],
  ],
  [
    'a new lint gets its remedy',
    ({ web }) => [single(web), !web.isSingle && !web.hasBudget && warns(titleOf('web'), 'no-budget', true)],
    ['web replicas', 'web budget'],
  ],
  [
    'an old lint does not',
    ({ web }) => [single(web), !web.hasBudget && warns(titleOf('web'), 'no-budget', true)],
    ['web replicas'],
  ],
  [
    'harm costs only that workload its remedy',
    ({ web, api }) => [single(web), single(api, 'api'), !web.isSingle && warns(titleOf('web'))],
    ['api replicas'],
  ],
  [
    'harm to another object is blamed on replicas',
    ({ web }) => [single(web), stopsEarly(web), !web.isSingle && warns('Quota')],
    ['web pre-stop-sleep'],
  ],
  [
    'harm with the second seed counts',
    ({ web, seed }) => [single(web), seed === 2 && !web.isSingle && warns('Quota')],
    [],
  ],
  [
    'a new object can be the harm',
    ({ web, api }) => [
      !web.hasBudget && fails('web', 'missing-budget'),
      single(api, 'api'),
      web.hasBudget && warns('PodDisruptionBudget default/web'),
    ],
    ['api replicas'],
  ],
  [
    'a remedy that only another workload needs stays',
    ({ web, api }) => [
      single(api, 'api'),
      api.isSingle && single(web),
      !api.isSingle && web.isSingle && warns('Quota'),
    ],
    ['web replicas', 'api replicas'],
  ],
])('%s', (_title, script, names) => {
  expect(search(script)).toMatchObject({ names, isMinimal: true })
})

test('a stronger remedy replaces the milder one, which is listed as tried if both fail', () => {
  expect(search(({ web }) => [stopsEarly(web, 15)]).remedies).toMatchObject([
    { summary: expect.stringContaining('15s') },
  ])
  const { names, unfixed } = search(({ web }) => [stopsEarly(web, 99)])
  expect(names).toEqual([])
  expect(unfixed).toMatchObject([
    { object: titleOf('web'), tried: [expect.stringContaining(' 5s'), expect.stringContaining('15s')] },
  ])
})

test.each([
  ['no remedy passes (single-replica)', () => [fails('web', 'single-replica')]],
  ['the catalogue has no remedy for the cause (crash)', ({ api }) => [fails('web', 'crash'), single(api, 'api')]],
  ['the remedies bring a new problem: quota for Quota', ({ web }) => [single(web), !web.isSingle && warns('Quota')]],
  [
    expect.stringMatching(/^the remedies pass with one seed only/),
    ({ web, seed }) => [(web.isSingle || seed === 2) && fails('web', 'single-replica')],
  ],
  [expect.stringContaining('The Recreate strategy'), () => [fails('web', 'exclusive-volume', { isRollout: true })]],
  [expect.stringMatching(/\(exclusive-volume\)$/), () => [fails('web', 'exclusive-volume', { isRollout: false })]],
])('a failure remains with the reason %s', (reason, script) => {
  expect(search(script).unfixed).toMatchObject([{ object: titleOf('web'), reason }])
})

test('a skipped remedy is the reason only if it addresses the cause', () => {
  const reasonWithout = (remedy) =>
    search(() => [fails('web', 'single-replica')], { settings: { skipped: [remedy] } }).unfixed[0].reason
  expect(reasonWithout('replicas')).toBe('--skip-remedy leaves out replicas')
  expect(reasonWithout('spreading')).toMatch(/^no remedy passes/)
})

test('an accepted failure gets neither a remedy nor a reason', () => {
  const accepted = new Set([`scenario single-replica ${titleOf('web')}`])
  expect(search(({ web }) => [single(web)], { accepted })).toMatchObject({ names: [], unfixed: [] })
})

test.each([
  ['missing-object', 'error', 1],
  ['missing-object', 'warning', 0],
  ['quota', 'error', 0],
])('a finding of %s as %s gives %d caveats', (rule, severity, count) => {
  const place = { file: 'app.yaml', line: 1, column: 1 }
  expect(search(() => [{ ...warns('web', rule), severity, place }]).caveats).toHaveLength(count)
})

const tooEarly = (name) => fails(name, 'ready-too-early', { port: 80 })

test.each([
  [
    'adds a probe',
    ({ web, isSlow }) => [isSlow && !web.hasProbe && tooEarly('web')],
    ['web replicas', 'web readiness-probe'],
    'also passes',
  ],
  ['needs nothing more', () => [], ['web replicas'], 'also passes'],
  ['ignores other workloads', ({ isSlow }) => [isSlow && tooEarly('api')], ['web replicas'], 'also passes'],
  ['ignores what fails anyway', () => [fails('web', 'crash')], ['web replicas'], 'also passes'],
  ['is a caveat if no probe helps', ({ isSlow }) => [isSlow && tooEarly('web')], ['web replicas'], 'passes only if'],
  [
    'is a caveat if the probe harms an instant start',
    ({ web, isSlow }) => [isSlow && !web.hasProbe && tooEarly('web'), !isSlow && web.hasProbe && warns('Quota')],
    ['web replicas'],
    'passes only if',
  ],
])('an assumed slow start %s', (_title, script, names, words) => {
  const outcome = search((trial) => [single(trial.web), ...script(trial)], { images: [] })
  expect(outcome).toMatchObject({ names, isMinimal: true, caveats: [expect.stringContaining(words)] })
  expect(outcome.assumptions).toHaveLength(words === 'also passes' ? 1 : 0)
})

test('each set is simulated once for each seed, and counted', () => {
  const seen = []
  const script = (trial) => {
    seen.push(JSON.stringify(trial))
    return [single(trial.web)]
  }
  const { trials } = search(script, { images: [] })
  expect(new Set(seen).size).toBe(seen.length)
  expect(trials).toBe(seen.length)
})
