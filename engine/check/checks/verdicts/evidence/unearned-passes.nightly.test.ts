import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml } from '../../traffic/fixtures.ts'

const JOB = `---
apiVersion: batch/v1
kind: Job
metadata: {name: import}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'acme/import:1'}]}}}
`
const SUCCEEDED = 'eventually: {kind: Job, status: {succeeded: 1}}'
const DRAIN = '{fault: NodeDrain, target: node-1}'

test('a fault does not test an expectation that is only about a finished Job', () => {
  const withWeb = `always: "pods.labelled('app=web').ready().size() == 0 || jobs.all(j, j.status.succeeded == 1)"`
  const { verdicts, text } = runTrafficCheck(
    { steps: `[${DRAIN}]`, expect: `[{${SUCCEEDED}}, {${SUCCEEDED}, after: installStart}, {${withWeb}}]` },
    JOB + serverYaml('web'),
  )
  expect(verdicts).toEqual(['not reached', 'held', 'held'])
  expect(text).toContain('kubectl delete job import -n default')
})

test('a Job that a step starts again is tested', () => {
  const steps = `[{run: 'kubectl delete job import && kubectl create job import --image=acme/import:1'}, ${DRAIN}]`
  expect(runTrafficCheck({ steps, expect: `[{${SUCCEEDED}}]` }, JOB).verdicts).toEqual(['held'])
})

const wikiYaml = (strategy: string, pod: string): string =>
  `${serverYaml('wiki', { replicas: 1, pod: `volumes: [{name: d, persistentVolumeClaim: {claimName: data}}], ${pod}` })}---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`.replace('replicas: 1', `strategy: {type: ${strategy}}`)

test.each([
  ['RollingUpdate', '', '[]', 'undecided'],
  ['Recreate', '', '[]', 'held'],
  ['RollingUpdate', 'nodeSelector: {kubernetes.io/hostname: node-1}', '[]', 'held'],
  ['RollingUpdate', '', '[local-path-storage]', 'held'],
])('%s with a ReadWriteOnce claim, {%s} and the add-ons %s is %s', (strategy, pod, addOns, verdict) => {
  const steps = '[{run: kubectl rollout restart deployment/wiki}, {wait: rolledOut()}]'
  const { verdicts, assumptions } = runTrafficCheck(
    { addOns, steps, expect: alwaysYaml("pods.labelled('app=web').ready().size() == 2") },
    wikiYaml(strategy, pod) + serverYaml('web'),
  )
  expect(verdicts).toEqual(['held', verdict])
  expect(assumptions.some(({ subject }) => subject === 'PersistentVolumeClaim default/data')).toBe(addOns === '[]')
})

const spread = (key: string, app = 'web'): string =>
  `topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${key}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: ${app}}}}]`

test.each([
  ['a constraint on zones', spread('topology.kubernetes.io/zone'), 2, /^held$/],
  ['more nodes than a zone has', spread('kubernetes.io/hostname'), 3, /^held$/],
  ['one allowed node in each zone', `${spread('kubernetes.io/hostname')}, nodeSelector: {pool: web}`, 2, /^held$/],
  ['no constraint', '', 2, /^undecided.*by chance/],
  [
    'a preference',
    spread('topology.kubernetes.io/zone').replace('DoNotSchedule', 'ScheduleAnyway'),
    2,
    /^held.*preference/,
  ],
  ['a constraint on other Pods', spread('topology.kubernetes.io/zone', 'other'), 4, /^undecided.*by chance/],
])('the loss of each zone with %s', (_title, pod, replicas, words) => {
  const { verdict, reason = '' } = runTrafficCheck(
    {
      nodes: '[{count: 2, zones: [a, b], labels: {pool: web}}, {count: 2, zones: [a, b]}]',
      steps: '[{forEach: zone, fault: NodeCrash, duration: 10s}]',
      expect: alwaysYaml("runningPods().labelled('app=web').size() > 0"),
    },
    serverYaml('web', { pod, replicas }),
  ).expectations[0]!
  expect(verdict + reason).toMatch(words)
})

test('a wait that ended before another failed has held, unless faults were still to be tried', () => {
  const steps = '[{wait: ready}, {wait: "!ready", within: 1s}, {wait: ready}]'
  expect(runTrafficCheck({ steps }).verdicts).toEqual(['held', 'broken', 'undecided'])
  expect(runTrafficCheck({ steps, faults: '{kinds: [PodDeletion]}' }).verdicts[0]).toBe('undecided')
})

const DENY_WIKI = `---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {app: wiki}}}}
`

test.each([
  ['storage', '{run: kubectl rollout restart deployment/wiki}', ''],
  ['placement', '{forEach: zone, fault: NodeCrash, duration: 10s}', spread('topology.kubernetes.io/zone', 'other')],
])('a ban on connections does not rest on %s', (topic, step, pod) => {
  const call = "reaches('app=web', 'wiki:80')"
  const isRunning = "runningPods().labelled('app=web').size() > 0"
  const { verdicts } = runTrafficCheck(
    {
      ...(topic === 'placement' && { nodes: '[{count: 4, zones: [a, b]}]' }),
      steps: `[${step}]`,
      expect: JSON.stringify([{ never: call }, { always: `!${call}` }, { always: `!${call} && ${isRunning}` }]),
    },
    (topic === 'storage' ? wikiYaml('RollingUpdate', '') : serverYaml('wiki')) +
      serverYaml('web', { pod, replicas: 4 }) +
      DENY_WIKI,
  )
  expect(verdicts).toEqual(['held', 'held', 'undecided'])
})
