import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml, shopTraffic } from '../../traffic/fixtures.ts'

const spread = (key: string, app = 'web'): string =>
  `topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${key}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: ${app}}}}]`
const OVER_ZONES = spread('topology.kubernetes.io/zone')
const OVER_NODES = spread('kubernetes.io/hostname')
const BUDGET = `---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
`

const ZONE_LOSS = {
  nodes: '[{count: 4, zones: [a, b]}]',
  traffic: shopTraffic('10/s'),
  steps: '[{forEach: zone, fault: NodeCrash, duration: 2m}]',
  expect: `[{when: "errorRate('shop', '10s') > 0.01", then: "errorRate('shop', '10s') < 0.01", within: 90s}]`,
}
const RECOVERS = `"answers('web:80')", after: later, within: 70s`
const crash = (expectation: string) => ({
  steps: '[{fault: NodeCrash, target: node-1, duration: 3m}, {name: later, run: date}]',
  expect: `[{${expectation}}]`,
})
const SEARCH = {
  faults: '{kinds: [NodeCrash], maxDuration: 1m}',
  runs: '5',
  expect: alwaysYaml('runningPods().size() >= 1'),
}
const DRAIN = {
  steps: '[{run: kubectl drain node-2 --ignore-daemonsets}]',
  expect: alwaysYaml('deployments.all(d, has(d.status.readyReplicas))'),
}

test.each([
  [
    'traffic and the loss of each zone',
    ZONE_LOSS,
    serverYaml('web', { pod: spread('topology.kubernetes.io/zone', 'website') }),
    serverYaml('web', { pod: OVER_ZONES }),
  ],
  ['eventually', crash(`eventually: ${RECOVERS}`), serverYaml('web'), serverYaml('web', { pod: OVER_NODES })],
  ['stable', crash(`stable: ${RECOVERS}, for: 20s`), serverYaml('web'), serverYaml('web', { pod: OVER_NODES })],
  ['searched faults', SEARCH, serverYaml('web'), serverYaml('web', { pod: OVER_NODES })],
  ['a drain', DRAIN, serverYaml('web'), serverYaml('web') + BUDGET],
])('with %s, replicas that only chance keeps apart are undecided', (_title, fields, lucky, safe) => {
  expect(runTrafficCheck(fields, lucky).expectations).toMatchObject([
    { verdict: 'undecided', reason: expect.stringContaining('only by chance') },
  ])
  expect(runTrafficCheck(fields, safe).verdicts).toEqual(['held'])
})

test('a single replica does not survive the crash of any node by being elsewhere', () => {
  const verdicts = ['node-1', 'node-2', 'node-3'].flatMap((node) => {
    const fields = {
      steps: `[{fault: NodeCrash, target: ${node}, duration: 20s}]`,
      expect: alwaysYaml("answers('web:80')"),
    }
    return runTrafficCheck(fields, serverYaml('web', { replicas: 1 })).verdicts
  })
  expect(verdicts.sort()).toEqual(['broken', 'undecided', 'undecided'])
})

test.each([
  ['', /undecided|broken/],
  ['nodeSelector: {kubernetes.io/hostname: node-1}', /held/],
])('data in a hostPath with {%s} is %s after its Pod is replaced', (placement, verdict) => {
  const manifests = serverYaml('web', {
    replicas: 1,
    container: 'volumeMounts: [{name: d, mountPath: /data}]',
    pod: `volumes: [{name: d, hostPath: {path: /data}}], ${placement}`,
  }).replace('replicas: 1', 'strategy: {type: Recreate}')
  const fields = {
    steps: '[{run: kubectl rollout restart deploy/web}]',
    expect: alwaysYaml("!lostData('deploy/web', 'main', '/data')"),
  }
  expect(runTrafficCheck(fields, manifests).verdicts[0]).toMatch(verdict)
})

test('the Pods that a step creates are steered too', () => {
  const fields = {
    steps:
      '[{name: up, run: kubectl create deploy api --image=nginx --replicas=2; kubectl rollout status deploy/api}, {fault: NodeCrash, target: node-1, duration: 10s}]',
    expect: `[{always: "runningPods().labelled('app=api').size() > 0", after: up}]`,
  }
  expect(runTrafficCheck(fields).verdicts).toEqual(['undecided'])
})

test('a searched fault cannot be survived only thanks to the terminating Pod', () => {
  const fields = { runs: '5', faults: '{kinds: [PodDeletion]}', expect: alwaysYaml('pods.ready().size() >= 2') }
  const manifests = serverYaml('web', { container: 'lifecycle: {preStop: {sleep: {seconds: 15}}}' })
  expect(runTrafficCheck(fields, manifests).expectations[0]!.reason).toContain('only thanks to terminating Pods')
})

test.each([
  ['', /^undecided.*spared the only Pod/],
  [`, annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}`, /^held$/],
])('the only Pod of a workload with {%s} is %s after a scale-down has removed another node', (annotations, words) => {
  const fields = {
    nodes: '[{count: 4, autoscale: {min: 3, max: 4}}]',
    duration: '15m',
    expect: alwaysYaml("answers('web:80')"),
  }
  const manifests = serverYaml('web', { replicas: 1 }).replace('labels: {app: web}', `$&${annotations}`)
  const { verdict, reason = '' } = runTrafficCheck(fields, manifests).expectations[0]!
  expect(verdict + reason).toMatch(words)
})
