import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { manifest, runBriefly, workload } from '../../checks/exhaustive-fixtures.ts'
import { findingText } from '../../model/findings/finding.ts'

const WEB = workload('web', { replicas: 1 })
const always = (condition: unknown) => ({ expect: [{ always: condition }] })
const never = (condition: unknown) => ({ expect: [{ never: condition }] })
const CRASHES = { faults: { kinds: ['NodeCrash', 'PodDeletion'], maxDuration: '1s' } }
const SILENT = { traffic: [{ name: 'shop', url: 'http://web/', rate: 0 }], duration: '6s' }
const TWO_WORKLOADS = [...WEB, ...workload('api', { replicas: 1 })]

/** Each has the manifests, the verdict and the cause. */
const INCONCLUSIVE = [
  [{ expect: [{ name: 'up', sometimes: 'false' }] }, [], 'not reached', { type: 'never-true', form: 'sometimes' }],
  // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format
  [{ expect: [{ when: 'false', then: 'true' }] }, [], 'not reached', { type: 'never-true', form: 'when' }],
  [
    { ...SILENT, ...always("errorRate('shop', '5s') == 0") },
    WEB,
    'not reached',
    { type: 'never-measured', sources: ['shop'] },
  ],
  [CRASHES, WEB, 'undecided', { type: 'too-few-runs', requiredRuns: 3 }],
  [
    { faults: { kinds: ['PodDeletion'] }, runs: 2 },
    TWO_WORKLOADS,
    'undecided',
    { type: 'too-few-runs', untried: [{ wasInjected: true }] },
  ],
  [{ faults: { kinds: ['NetworkPartition'] } }, [], 'undecided', { type: 'fault-without-targets' }],
  [{ cluster: 'cloud', nodes: [{ count: 1 }] }, [], 'undecided', { type: 'unused-nodes' }],
  [
    { steps: [{ run: 'kubectl label pods -l app=none a=b' }] },
    [],
    'undecided',
    { step: { type: 'selector-matched-nothing' } },
  ],
  [
    { steps: [{ run: 'sleep 9999' }] },
    [],
    'undecided',
    { step: { type: 'command-unfinished', blocksCommands: false } },
  ],
  [
    { steps: [{ name: 'nap', run: 'sleep 9999' }, { run: 'date' }] },
    [],
    'undecided',
    { step: { type: 'command-unfinished', blocksCommands: true } },
  ],
  [always('ready'), [], 'not reached', { mismatch: { type: 'ready-without-manifests' } }],
  [always('jobs.all(j, false)'), [], 'not reached', { mismatch: { type: 'empty-list' } }],
  [never('rolledOut()'), [], 'not reached', { mismatch: { type: 'unknown-workload' } }],
  [never("rolledOut('deploy/api')"), [], 'not reached', { mismatch: { type: 'unknown-workload' } }],
  [never("pods.labelled('app=wbe').size() > 0"), WEB, 'not reached', { mismatch: { suggestion: 'app=web' } }],
  [never("reaches('role=client', 'web:80')"), WEB, 'not reached', { mismatch: { type: 'unmatched-selector' } }],
  [never("answers('payments:80')"), WEB, 'not reached', { mismatch: { type: 'unknown-service' } }],
  [never("answers('web:81')"), WEB, 'not reached', { mismatch: { type: 'unknown-service-port' } }],
  [
    never("objects('widgets.example.com').size() > 0"),
    [],
    'not reached',
    { mismatch: { type: 'resource-without-objects' } },
  ],
  [never({ kind: 'Pod', status: { phase: 'Failed' } }), [], 'not reached', { mismatch: { type: 'unmatched-object' } }],
  [always("answers('example.com:443')"), WEB, 'undecided', { type: 'not-modelled' }],
  [
    never("can('user:ann', 'get', 'pods')"),
    [
      manifest('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', 'a', {
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'other' },
        subjects: [{ kind: 'User', name: 'ann' }],
      }),
    ],
    'undecided',
    { type: 'not-modelled' },
  ],
]

test('each Check that tests less than it describes is inconclusive, and says why', async () => {
  const texts = INCONCLUSIVE.map(([spec, objects, verdict, cause]) => {
    const { expectations, findings } = runBriefly(spec, objects)
    const own = findings.filter(({ rule }) => rule === 'check-inconclusive')
    expect([expectations, own], JSON.stringify(spec)).toMatchObject([[{ verdict }], [{ cause, isInconclusive: true }]])
    return `${findingText(own[0]).replace(/^.*?Check a: /, '')}\n`
  })
  await expect(texts.join('')).toMatchFileSnapshot('testdata/check-inconclusive.txt')
})

test.each([
  { expect: [{ sometimes: 'true' }] },
  { ...CRASHES, runs: 3 },
  { nodes: [{ count: 1 }] },
  { steps: [{ run: 'kubectl label pods -l app=none a=b', mayFail: true }, { run: 'sleep 9999 &' }] },
  always("jobs.size() == 0 && !pods.exists(p, p.metadata.name == 'debug')"),
])('%j is conclusive', (spec) => {
  expect(runBriefly(spec, WEB)).toMatchObject({ findings: [], expectations: [{ verdict: 'held' }] })
})

test.each([
  ["can('user:ann', 'get', 'pods')", 'unbound-subject', 'no binding names the user "ann"'],
  ["can('serviceaccount:default/backup', 'get', 'pods')", 'unknown-service-account', '"default/backup"'],
  [
    "can('group:system:authenticated', 'get', 'widgets.example.com')",
    'unknown-custom-resource',
    '"widgets.example.com"',
  ],
  ["can('group:system:authenticated', 'get', 'pods', {'namespace': 'shop'})", 'unknown-namespace', '"shop"'],
])('%s names something that must exist, so the Check is invalid instead', (condition, type, name) => {
  expect(runBriefly(never(condition)).findings).toMatchObject([
    { rule: 'invalid-check', cause: { mismatch: { type } }, message: expect.stringContaining(name) },
  ])
})
