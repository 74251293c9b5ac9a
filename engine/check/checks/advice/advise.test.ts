/** The choice of the advice, with a script in place of the replay. tried-fixes.nightly.test.ts runs real Checks. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { adviceText, withoutFixLines } from '../../findings/checks/violation-advice.ts'
import { withChanges } from '../../fixes/patch/with-changes.ts'
import { manifestsOf, service, workload } from '../../fixes/remedies/fixtures.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { advise } from './advise.ts'
import { withTriedCure } from './tried-cure.ts'

const WEB = 'Deployment default/web'

function advised(type, script, web = {}, detail = 'replicas', ofRoot = {}) {
  const manifests = manifestsOf([
    workload(web),
    service(),
    workload({ name: 'api' }),
    service({ selector: { app: 'api' } }),
  ])
  const replayed = []
  const replay = (changes) => {
    const [own, other] = indexManifests(withChanges(manifests, changes)).workloads
    expect(other.manifest).toBe(manifests[2])
    const [{ lifecycle, readinessProbe }] = own.spec.containers
    const isSpread = Boolean(own.spec.topologySpreadConstraints)
    replayed.push({ replicas: own.replicas, sleep: lifecycle?.preStop.sleep?.seconds ?? 0, readinessProbe, isSpread })
    const outcome = script(replayed.at(-1))
    return { type: { true: 'passed', false: 'failed' }[outcome] ?? outcome, stepFiles: [] }
  }
  const root = {
    type,
    object: { kind: 'Deployment', namespace: 'default', name: 'web' },
    field: [detail],
    cure: { en: 'Correct the probe.' },
    outage: { cause: { type }, subject: WEB },
    ...ofRoot,
  }
  const result = advise({
    lastingFaultOf: () => undefined,
    cause: { root },
    manifests,
    settings: {},
    replay,
  })
  const { advice } = result
  const shownCure = () => withTriedCure({ cure: { sentence: root.cure, isTried: false } }, result, manifests).cure
  const summaries = advice.passed?.map(({ summary }) => summary)
  return { replayed, summaries, shownCure, text: adviceText(advice), notes: withoutFixLines(advice) }
}

const sleepOf = (seconds) => `give container "main" a preStop sleep of ${seconds}s`

test('a remedy that passes costs one replay', () => {
  const { replayed, text, notes } = advised('early-shutdown', ({ sleep }) => sleep > 0)
  expect([replayed.length, notes]).toEqual([1, []])
  expect(text).toBe(
    `${WEB}: ${sleepOf(5)} (\`lifecycle.preStop.sleep.seconds: 5\`). With this change, the same run violates no expectation. The sleep action needs Kubernetes 1.30 or later.`,
  )
})

test.each([
  ['a stronger form', 'early-shutdown', ({ sleep }) => sleep > 5, [sleepOf(15)]],
  [
    'two remedies, and no third',
    'single-replica',
    ({ replicas, sleep }) => replicas > 1 && sleep > 0,
    ['run 2 replicas', sleepOf(5)],
  ],
  ['another remedy than the first', 'single-replica', ({ sleep }) => sleep > 0, [sleepOf(5)]],
])('the fix may be %s', (_title, type, script, summaries) => {
  const advice = advised(type, script)
  expect(advice.summaries).toEqual(summaries)
  expect(advice.replayed.length).toBeLessThanOrEqual(8)
})

test('spreading a single replica is no fix, even if the replay passes by luck', () => {
  expect(advised('single-replica', ({ isSpread }) => isSpread).summaries).toEqual([
    'run 2 replicas',
    'prefer different nodes for its replicas',
  ])
})

test('if every replay fails, the cause stands alone', () => {
  const { text, notes, replayed } = advised('single-replica', () => false)
  expect([text, replayed.length]).toEqual([undefined, 4])
  expect(notes).toEqual([expect.stringMatching(/^Tried, but the run still fails: .*run 4 replicas/)])
})

test('a remedy that cannot be replayed does not claim to pass', () => {
  const { text, summaries, notes } = advised('early-shutdown', () => 'unknown')
  expect([summaries, notes]).toEqual([undefined, []])
  expect(text).toContain(sleepOf(5))
  expect(text).not.toContain('violates no')
})

test('a remedy that has failed is not suggested in another form', () => {
  expect(advised('early-shutdown', ({ sleep }) => (sleep > 5 ? 'unknown' : false)).text).toBeUndefined()
})

test('a database is not advised a second replica', () => {
  const { text, notes, replayed } = advised('single-replica', () => true, { container: { image: 'redis:7' } })
  expect([text, replayed]).toEqual([undefined, []])
  expect(notes).toEqual([expect.stringContaining('stays a single instance')])
})

test('replicas that only hide the cause are not advised', () => {
  const { text, notes, summaries } = advised('single-replica', ({ replicas }) => replicas > 1, {}, 'livenessProbe')
  expect([summaries, text]).toEqual([undefined, 'Correct the probe.'])
  expect(notes[0]).toBe('More replicas let this run pass, but only hide the cause.')
  expect(notes.join()).not.toContain('run 2 replicas')
})

test('another remedy takes the place of replicas that hide the cause', () => {
  const { summaries } = advised('single-replica', ({ replicas, sleep }) => replicas > 1 || sleep > 0, {}, 'lifecycle')
  expect(summaries).toEqual([sleepOf(5)])
})

const setting = (field, value) => ({
  type: 'set',
  target: { resource: 'deployments.apps', kind: 'Deployment', namespace: 'default', name: 'web' },
  path: ['spec', field],
  value,
})

const advisedOnEdits = (edits, passes, ofRoot = {}) =>
  advised('probe-times-out', () => passes, { spec: { replicas: 2 } }, 'minReadySeconds', {
    outage: undefined,
    edits,
    ...ofRoot,
  })

test('after an edit has failed, the cure is withheld only if it is known to say no more', () => {
  const edits = [[setting('minReadySeconds', 5)]]
  expect(advisedOnEdits(edits, false).text).toBe('Correct the probe.')
  const { text, notes } = advisedOnEdits(edits, false, { editsExhaustCure: true })
  expect([text, notes]).toEqual([undefined, [expect.stringContaining('minReadySeconds: 5')]])
  const withFurtherCure = { editsExhaustCure: true, furtherCure: { en: 'Change the program.' } }
  expect(advisedOnEdits(edits, false, withFurtherCure).text).toBe('Change the program.')
})

test.each([
  [{}, 'Correct the probe.'],
  [{ editsExhaustCure: true }, undefined],
  [{ editsExhaustCure: true, furtherCure: { en: 'Change the program.' } }, 'Change the program.'],
])('beside a failed edit, the player suggests the same as the report: %j', (ofRoot, suggestion) => {
  const { text, shownCure } = advisedOnEdits([[setting('minReadySeconds', 5)]], false, ofRoot)
  const { sentence, failed } = shownCure()
  expect([sentence?.en, text]).toEqual([suggestion, suggestion])
  expect(failed.en).toContain('minReadySeconds: 5')
})

test('an edit that changes nothing is left out of a fix', () => {
  const { text } = advisedOnEdits([[setting('replicas', 2), setting('minReadySeconds', 5)]], true)
  expect(text).toContain('minReadySeconds: 5')
  expect(text).not.toContain('replicas')
})
