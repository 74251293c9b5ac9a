/** The search for a limit, with a given outcome at each value in place of its runs. cli/check/report/limit.nightly.test.ts makes real runs. */
import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { limitFailureLines, limitLines } from '../../findings/checks/limit-text.ts'
import { IN_ORDER } from '../../model/executor.ts'
import { checkOptionsFor, manifest, workload } from '../exhaustive-fixtures.ts'
import { readCheckFile } from '../file/read-check.ts'
import { object, pod, worldWith } from '../fixtures.ts'
import { writtenSetupOf } from '../run-check.ts'
import { findLimit } from './find-limit.ts'
import { resolveTarget } from './resolve-target.ts'
import { judgeTrial } from './trial.ts'

function setupOf(spec: object, objects = workload('web', { replicas: 3 })) {
  const options = checkOptionsFor({ expect: [{ always: 'true' }], ...spec }, objects)
  const { check } = readCheckFile(options.manifest.object)
  return writtenSetupOf(check, options.inputsOf(check), options)
}

const error = (rule: string, fields = {}) => ({
  rule,
  severity: 'error',
  message: rule,
  because: ['detail'],
  ...fields,
})
const outcome = (verdict: string, findings = [], runs = 2) => ({
  runs,
  findings,
  expectations: [{ verdict, reason: 'untested' }],
})

/** By the letter that stands for it in a row. */
const OUTCOMES = {
  h: outcome('held'),
  b: outcome('broken', [error('check-broken')]),
  s: outcome('undecided', [error('check-step-failed')]),
  u: outcome('undecided'),
  i: outcome('undecided', [error('invalid-check')], 0),
}

const REPLICAS = { replicas: 'deploy/web', from: 1 }
const replicasIn = ({ inputs }) => Number(inputs.manifests[0].object.spec.replicas)

/** `results` has a letter for each number of replicas, from 1 on. */
const limitFor = (results: string, scheduling = {}) =>
  findLimit(
    setupOf({ vary: { ...REPLICAS, to: results.length } }),
    (setup) => OUTCOMES[results[replicasIn(setup) - 1]],
    scheduling,
  )

const valuesOf = ({ trials }) => trials.map(({ value }) => value)

const outOfTimeAfter = (checks: number) => {
  let left = checks
  return { executor: { ...IN_ORDER, isOutOfTime: () => left-- <= 0 } }
}

test('the report has the boundary, the values tried, and why some have no plain verdict', async () => {
  const rows = [
    'bhhh',
    'hhhb',
    'hhb',
    'hh',
    'bs',
    'hbhhb',
    'huu',
    'ubb',
    'ui',
    'bhuh',
    `${'b'.repeat(6)}${'h'.repeat(27)}`,
    'h'.repeat(20),
  ]
  const texts = rows.map((row) => {
    const limit = limitFor(row)
    return [row, ...[...limitLines(limit), ...limitFailureLines(limit)].map((line) => `  ${line}`), ''].join('\n')
  })
  await expect(texts.join('')).toMatchFileSnapshot('testdata/limits.txt')
})

test('only a change of the result is bisected, and two kinds of failure are the same result', () => {
  const samples = [1, 3, 5, 9, 13, 17, 21, 25, 29, 33]
  expect(valuesOf(limitFor('b'.repeat(10) + 's'.repeat(23)))).toEqual(samples)
  expect(valuesOf(limitFor('b'.repeat(10) + 'h'.repeat(23)))).toEqual(samples.toSpliced(4, 0, 10, 11))
})

test('without time left, nothing is bisected, and the report says so', () => {
  const limit = limitFor('b'.repeat(10) + 'h'.repeat(23), outOfTimeAfter(0))
  expect(limit).toMatchObject({ isOutOfTime: true, boundary: { type: 'from', value: 13 } })
  expect(limitLines(limit)[1]).toContain('time budget ended before')
  expect(limitFor('bh', outOfTimeAfter(9))).not.toHaveProperty('isOutOfTime')
})

test.each([
  ['u', 2, 'the time budget ended after 2 runs (untested)'],
  ['u', 1, 'untested'],
  ['b', 2, 'check-broken'],
])('the outcome %s of a batch of %i runs, without time for a second, has the reason "%s"', (letter, count, reason) => {
  const run = (_setup, executor) => {
    Array.from(executor.results({ count, compute: () => 0 }))
    return OUTCOMES[letter]
  }
  const limit = findLimit(setupOf({ vary: { ...REPLICAS, to: 2 } }), run, outOfTimeAfter(0))
  expect(limit.trials[0].reason).toBe(reason)
  expect(limitLines(limit)[1].includes('time budget allowed')).toBe(count > 1)
})

test.each([
  [[0, 2], [1], 'holds at every value tried'],
  [[1], [], 'was not run at any value'],
])('a shard with the samples %j has the values %j', (indexes, values, words) => {
  const executor = { results: ({ compute }) => indexes.map((index) => [index, compute(index)]) }
  const limit = limitFor('hhh', { executor })
  expect([valuesOf(limit), limit.isOutOfTime]).toEqual([values, true])
  expect(limitLines(limit)[0]).toContain(words)
})

test('each value is run once, and a written value that is a secret is left out', () => {
  const progress = []
  const mask = (result) => (result === '3' ? '***' : result)
  expect(limitFor('bhh', { mask, onValue: (text) => progress.push(text) })).not.toHaveProperty('written')
  expect(progress).toEqual(['1', '2', '3'])
})

test.each([
  [
    outcome('undecided', [error('missing-secret')], 0),
    'not ready',
    'the manifests do not become ready: missing-secret',
  ],
  [
    outcome('undecided', [error('no-room'), error('check-not-started')]),
    'not ready',
    'the manifests do not become ready: no-room',
  ],
  [outcome('undecided', [error('no-room')]), 'undecided', 'untested'],
  [outcome('undecided', [error('remote', { isInconclusive: true })], 0), 'undecided', 'remote'],
  [outcome('undecided', [error('gap', { isInconclusive: true, severity: 'warning' })], 0), 'undecided', 'gap'],
  [outcome('undecided', [error('latest-tag', { isLint: true })], 0), 'undecided', 'latest-tag [latest-tag]'],
  [outcome('undecided', [error('advice', { severity: 'warning' })], 0), 'undecided', 'untested'],
])(
  'only a conclusive error that keeps the runs from starting means "not ready" (case %#)',
  (result, verdict, reason) => {
    expect(judgeTrial(1, result).trial).toMatchObject({ verdict, reason })
  },
)

const SHOP = { traffic: [{ name: 'shop', url: 'http://web/', rate: '4/s' }] }
const SURGE = { name: 'surge', traffic: 'shop', rate: '9/s' }
const RATES = { from: '1/s', to: '3/s', step: '1/s' }
const STARTUPS = { startup: 'web', from: '1s', to: '2s', step: '1s' }
const images = (startup: unknown) => ({
  images: [
    { match: 'other', startup: '9s' },
    { match: 'web', startup },
  ],
})

test.each([
  [{ ...SHOP, vary: { rate: 'shop', ...RATES } }, 4, false],
  [{ ...SHOP, steps: [SURGE], vary: { rate: 'shop', ...RATES } }, 4, true],
  [{ ...SHOP, steps: [SURGE], vary: { rate: 'surge', ...RATES } }, 9, false],
  [{ ...images('5s'), steps: [{ image: 'web', startup: '1s' }], vary: STARTUPS }, 5000, true],
  [
    {
      ...images('5s'),
      steps: [
        { image: 'other', startup: '1s' },
        { image: 'web', paths: { '/': {} } },
      ],
      vary: STARTUPS,
    },
    5000,
    false,
  ],
  [{ ...images({ from: '1s', to: '5s' }), vary: STARTUPS }, undefined, false],
  [{ vary: { object: 'deploy/web', field: 'spec.minReadySeconds', from: 0, to: 5 } }, undefined, undefined],
  [
    {
      vary: {
        object: 'Deployments/web',
        field: 'spec.template.spec.containers[0].ports[0].containerPort',
        from: 1,
        to: 5,
      },
    },
    80,
    undefined,
  ],
])('%j has the written value %s, which a step replaces: %s', (spec, written, isReplaced) => {
  const setup = setupOf(spec)
  const target = resolveTarget(setup, setup.check.vary)
  expect([target.mistake, target.written, target.isReplacedByStep]).toEqual([undefined, written, isReplaced])
})

test('a value changes only what is named', () => {
  const at = (spec: object, value: number) => {
    const setup = setupOf(spec)
    return resolveTarget(setup, setup.check.vary).at(value).check
  }
  expect(at({ ...SHOP, steps: [SURGE], vary: { rate: 'surge', ...RATES } }, 3)).toMatchObject({
    traffic: [{ rate: 4 }],
    steps: [{ rate: 3 }],
  })
  expect(at({ ...images({ from: '1s', to: '5s' }), vary: STARTUPS }, 2000).images).toEqual([
    { match: 'other', startup: 9000 },
    { match: 'web', startup: 2000 },
  ])
})

const autoscaler = (scaleTargetRef: object, namespace = 'default') =>
  manifest('autoscaling/v2', 'HorizontalPodAutoscaler', 'a', {
    metadata: { name: 'a', namespace },
    spec: { scaleTargetRef },
  })

test.each([
  [REPLICAS, autoscaler({ kind: 'StatefulSet', name: 'web' })],
  [REPLICAS, autoscaler({ kind: 'Deployment', name: 'api' })],
  [REPLICAS, autoscaler({ kind: 'Deployment', name: 'web' }, 'shop')],
  [REPLICAS, { ...autoscaler({ name: 'web' }), apiVersion: 'a.io/v1', kind: 'Backup' }],
  [{ object: 'deploy/web', field: 'spec.minReadySeconds', from: 1 }, autoscaler({ kind: 'Deployment', name: 'web' })],
])('%j is not overridden by %j', (vary, other) => {
  const setup = setupOf({ vary: { ...vary, to: 2 } }, [...workload('web'), other])
  expect(resolveTarget(setup, setup.check.vary)).not.toHaveProperty('mistake')
})

const limitAfter = (spec: object, worlds: readonly object[], letter = 'h') =>
  findLimit(
    setupOf(spec),
    (_setup, _executor, { onFirstRunState = () => {} }) => {
      worlds.forEach(onFirstRunState)
      return OUTCOMES[letter]
    },
    {},
  )

test.each([
  [[], 'h', undefined],
  [[undefined, 1, 1], 'h', undefined],
  [[1, 5], 'h', true],
  [[1, 5], 'i', undefined],
])('with the stored replicas %j and the outcome %s, the value was replaced: %s', (stored, letter, isReplaced) => {
  const worlds = stored.map((replicas) =>
    worldWith(object('ConfigMap', 'web'), ...(replicas ? [object('Deployment', 'web', { spec: { replicas } })] : [])),
  )
  const limit = limitAfter({ vary: { ...REPLICAS, to: 2 } }, worlds, letter)
  expect([limit.trials[0].isReplaced, limitLines(limit).join().includes('is replaced')]).toEqual([
    isReplaced,
    isReplaced === true,
  ])
})

test.each([
  ['web', 'h', 'held'],
  ['other', 'h', 'undecided'],
  ['other', 'b', 'broken'],
])('with a container of the image %s, the outcome %s for the start-up time of web is %s', (image, letter, verdict) => {
  const worlds = [worldWith(pod('a', { containers: [{ name: 'main', image }] })), worldWith()]
  expect(limitAfter({ ...images('5s'), vary: STARTUPS }, worlds, letter).trials[0].verdict).toBe(verdict)
})

test.each([
  [
    { ...SHOP, vary: { rate: 'shop', ...RATES } },
    /^Limit of the rate of shop: .* The files have 4\/s\..*in steps of 1\/s.*At 3 requests a second/s,
  ],
  [{ ...images('5s'), vary: STARTUPS }, /^Limit of the start-up time of web: .*in steps of 1s.*At 2s: /s],
  [
    { vary: { object: 'deploy/web', field: 'spec.minReadySeconds', from: 1, to: 3, step: 2 } },
    /^Limit of spec.minReadySeconds of deploy\/web: .*\)\.\n.*in steps of 2 .*At 1: /s,
  ],
])('%j is reported in its unit', (spec, expected) => {
  const limit = limitAfter(spec, [], 'b')
  expect([...limitLines(limit), ...limitFailureLines(limit)].join('\n')).toMatch(expected)
})
