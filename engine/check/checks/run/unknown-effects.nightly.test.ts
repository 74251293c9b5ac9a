/** A run that passes through something decisive that is not modelled does not give a plain `held`. */
import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml, shopTraffic } from '../traffic/fixtures.ts'

describe('a mutating webhook', () => {
  const manifests = ({
    kind = 'Mutating',
    fields = 'failurePolicy: Ignore',
    replicas = 1,
  }): string => `${serverYaml('web')}${serverYaml('injector', { replicas, port: 443 })}---
apiVersion: admissionregistration.k8s.io/v1
kind: ${kind}WebhookConfiguration
metadata: {name: injector}
webhooks:
- {name: inject.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {name: injector, namespace: default}},
   rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}], ${fields}}
`
  const probed = (replicas: number): string =>
    manifests({ replicas }).replace('443}], ', '443}], readinessProbe: {tcpSocket: {port: 443}}')
  const ONLY_WEB = 'objectSelector: {matchLabels: {app: web}}'
  const withoutTraffic = {
    images: '[{match: acme/injector, startup: 30s}]',
    expect: `[{eventually: "ready && answers('web:80')"}, {always: "secrets.size() == 0"}]`,
  }
  const fields = { ...withoutTraffic, traffic: shopTraffic('10/s') }
  const steps = '[{fault: PodDeletion, target: app=injector}, {run: kubectl scale deploy/web --replicas=3}]'

  test('that was skipped leaves the expectations about the application undecided', () => {
    const { verdicts, text } = runTrafficCheck({ ...fields, steps }, manifests({}))
    expect(verdicts).toEqual(['undecided', 'held'])
    expect(text).toMatch(/Pod default\/web-\S+ was admitted without the mutation of webhook "inject.example.com"/)
  })

  test('that was skipped does not change the verdicts of a Check without traffic', () => {
    expect(runTrafficCheck({ ...withoutTraffic, steps }, manifests({})).verdicts).toEqual(['held', 'held'])
  })

  test.each([
    ['failurePolicy Fail', { fields: `failurePolicy: Fail, ${ONLY_WEB}` }],
    ['a selector for other Pods', { fields: 'failurePolicy: Ignore, objectSelector: {matchLabels: {app: db}}' }],
    ['a false match condition', { fields: 'failurePolicy: Ignore, matchConditions: [{name: a, expression: "false"}]' }],
    ['a validating webhook in its place', { kind: 'Validating' }],
  ])('holds with %s', (_title, options) => {
    expect(runTrafficCheck({ ...fields, steps }, manifests(options)).verdicts).toEqual(['held', 'held'])
  })

  test.each([
    [1, 'undecided'],
    [2, 'held'],
  ])('with %i replicas and a readiness probe is %s', (replicas, verdict) => {
    expect(runTrafficCheck({ ...fields, steps }, probed(replicas)).verdicts[0]).toBe(verdict)
  })

  test('holds if only its own Pods are created while it is down', () => {
    const search = { ...fields, faults: '{kinds: [PodDeletion]}', runs: '8' }
    expect(runTrafficCheck(search, probed(1)).verdicts).toEqual(['held', 'held'])
  })

  test('does not hide a violation', () => {
    const violated = { ...fields, steps, expect: alwaysYaml("pods.labelled('app=web').ready().size() < 3") }
    expect(runTrafficCheck(violated, manifests({})).verdicts).toEqual(['broken'])
  })
})

describe('the connections of a lost client', () => {
  const on = (node: string): string => `nodeSelector: {kubernetes.io/hostname: ${node}}`
  const manifests =
    serverYaml('web', { replicas: 1, pod: on('node-2') }) + serverYaml('db', { replicas: 1, pod: on('node-1') })
  const CRASH = '{fault: NodeCrash, target: node-2}'

  test.each([
    [CRASH, 15, 'undecided'],
    [CRASH, 20, 'held'],
    ['{fault: NetworkPartition, target: node-1 node-2, duration: 3m}', 15, 'undecided'],
    // This ends before the calls time out, so the client keeps its connections.
    ['{fault: NetworkPartition, target: node-1 node-2, duration: 1m}', 15, 'held'],
    ['{fault: ContainerCrash, target: app=web}', 15, 'held'],
    [`${CRASH}, {fault: ContainerCrash, target: app=db}`, 15, 'held'],
  ])('after %s, with a maxConnections of %i, the verdict is %s', (steps, limit, verdict) => {
    const web = "{match: acme/web, paths: {/: {calls: [{url: 'db:80', keepAlive: {connections: 10}}]}}}"
    const { verdicts, text } = runTrafficCheck(
      {
        images: `[${web}, {match: acme/db, maxConnections: ${limit}}]`,
        traffic: shopTraffic('20/s'),
        steps: `[${steps}]`,
        expect: `[{eventually: "errorRate('shop', '10s') < 0.01"}]`,
      },
      manifests,
    )
    expect(verdicts).toEqual([verdict])
    expect(text.includes('Raise maxConnections to at least 20')).toBe(verdict === 'undecided')
  })
})

test.each([
  ['control-plane', 'control-plane', 'broken'],
  ['control-plane', 'node-2', 'held'],
])('in the cluster %s, calls to the API server after a crash of %s are %s', (cluster, node, verdict) => {
  const fields = {
    cluster,
    images: "[{match: acme/web, paths: {/: {calls: ['kubernetes.default:443']}}}]",
    traffic: shopTraffic('20/s'),
    steps: `[{fault: NodeCrash, target: ${node}, duration: 3m}]`,
    expect: alwaysYaml("errorRate('shop', '1m') < 0.9"),
  }
  const apart = '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}'
  const manifests = serverYaml('web', {
    pod: `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [${apart}]}}`,
  })
  expect(runTrafficCheck(fields, manifests).verdicts).toEqual([verdict])
})

test('a count of Pods waits for a CronJob', () => {
  const cronJob = `---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: '*/30 * * * *', jobTemplate: {spec: {template:
  {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: [sleep, '7200']}]}}}}}}`
  const fields = { expect: alwaysYaml('runningPods().size() <= 1') }
  expect(runTrafficCheck(fields, cronJob).verdicts).toEqual(['broken'])
  expect(runTrafficCheck({ ...fields, duration: '70m' }, cronJob).verdicts).toEqual(['broken'])
})
