/** Rules of the built-in controllers. */
import { describe, expect, test } from 'vitest'
import { ADD_ONS } from '../../engine/cluster/presets/add-ons.ts'
import { updateHistory } from '../../engine/controllers/podautoscaler/behavior.ts'
import { cluster as newCluster } from '../../engine/index.ts'
import { object, output, pod, podTemplate, script, twoZones, workload } from './fixtures.ts'

const oneNode = () => newCluster({ nodes: 1 })

function runFor(duration, cluster, ...objects) {
  cluster.apply(objects)
  cluster.advance(duration)
  return cluster
}

const jobSpec = (text, spec = {}) => ({
  template: podTemplate({ restartPolicy: 'Never', container: script(text) }),
  ...spec,
})

describe('Job', () => {
  const finished = (text, spec) =>
    runFor('3m', oneNode(), object('batch/v1', 'Job', 'j', { spec: jobSpec(text, spec) }))
  const statusOf = (text, spec) => finished(text, spec).get('job', 'j').status
  const reasonOf = ({ conditions }) => conditions?.at(-1).reason
  const onExit = (action, fields) => ({
    podFailurePolicy: { rules: [{ action, onExitCodes: { operator: 'In', values: [3], ...fields } }] },
  })
  const indexed = (spec) => ({ completionMode: 'Indexed', completions: 3, parallelism: 3, ...spec })
  const FIRST_FAILS = '[ $JOB_COMPLETION_INDEX != 0 ] || exit 3'
  const LAST_HANGS = '[ $JOB_COMPLETION_INDEX != 2 ] || sleep 9999'

  test.each([
    ['FailJob', {}, 'PodFailurePolicy', 1],
    ['FailJob', { containerName: 'main' }, 'PodFailurePolicy', 1],
    ['FailJob', { values: [4] }, 'BackoffLimitExceeded', 2],
    ['FailJob', { operator: 'NotIn' }, 'BackoffLimitExceeded', 2],
    ['FailJob', { operator: 'NotIn', values: [4] }, 'PodFailurePolicy', 1],
    ['Count', {}, 'BackoffLimitExceeded', 2],
    ['Ignore', {}, undefined, undefined],
  ])('a Pod failure policy with %s and %j decides what exit code 3 means', (action, fields, reason, failed) => {
    const status = statusOf('exit 3', { backoffLimit: 1, ...onExit(action, fields) })
    expect([reasonOf(status), status.failed]).toEqual([reason, failed])
  })

  test('backoffLimitPerIndex retries a failing index, and lets the others finish', () => {
    const status = statusOf(FIRST_FAILS, indexed({ backoffLimitPerIndex: 2, maxFailedIndexes: 1 }))
    expect(status).toMatchObject({ failed: 3, failedIndexes: '0', completedIndexes: '1,2' })
    expect(reasonOf(status)).toBe('FailedIndexes')
  })

  test('FailIndex does not retry, and more than maxFailedIndexes fail the Job', () => {
    const status = statusOf(
      FIRST_FAILS,
      indexed({ backoffLimitPerIndex: 2, maxFailedIndexes: 0, ...onExit('FailIndex') }),
    )
    expect([reasonOf(status), status.failedIndexes]).toEqual(['MaxFailedIndexesExceeded', '0'])
  })

  test.each([
    [{ succeededCount: 2 }, 'SuccessPolicy'],
    [{ succeededCount: 3 }, undefined],
    [{ succeededIndexes: '0-1' }, 'SuccessPolicy'],
    [{ succeededIndexes: '1-2' }, undefined],
    [{ succeededIndexes: '1-2', succeededCount: 1 }, 'SuccessPolicy'],
    [{ succeededIndexes: '1-2', succeededCount: 2 }, undefined],
  ])('the success policy %j with the indexes 0 and 1 done', (rule, reason) => {
    expect(reasonOf(statusOf(LAST_HANGS, indexed({ successPolicy: { rules: [rule] } })))).toBe(reason)
  })

  test('a work queue is complete when all Pods have ended and one has succeeded', () => {
    const status = statusOf('true', { parallelism: 2 })
    expect([reasonOf(status), status.succeeded]).toEqual(['CompletionsReached', 2])
  })
})

describe('CronJob', () => {
  const cronJob = (text, spec) =>
    object('batch/v1', 'CronJob', 'c', {
      spec: { schedule: '* * * * *', jobTemplate: { spec: jobSpec(text, { backoffLimit: 0 }) }, ...spec },
    })
  const minutesOf = (cluster) => cluster.list('jobs').map(({ metadata }) => Number(metadata.name.slice(2)))

  test.each([
    ['true', 2],
    ['false', 1],
  ])('each history limit keeps the newest Jobs of its outcome: %s', (text, count) => {
    const cluster = runFor(
      '270s',
      oneNode(),
      cronJob(text, { successfulJobsHistoryLimit: 2, failedJobsHistoryLimit: 1 }),
    )
    const last = Date.parse(cluster.get('cronjob', 'c').status.lastScheduleTime) / 60_000
    expect(minutesOf(cluster)).toEqual([last - 1, last].slice(-count))
  })

  test.each([
    [undefined, 1],
    [600, 1],
    [10, 0],
  ])('after a suspension, only the last missed run starts, within startingDeadlineSeconds: %s', (deadline, count) => {
    const spec = { schedule: '*/10 * * * *', startingDeadlineSeconds: deadline }
    const cluster = runFor('55m', oneNode(), cronJob('true', { ...spec, suspend: true }))
    runFor('10s', cluster, cronJob('true', { ...spec, suspend: false }))
    const created = cluster.list('jobs').map(({ metadata }) => Date.parse(metadata.creationTimestamp) / 60_000)
    expect(minutesOf(cluster)).toEqual(created.map((minute) => minute - (minute % 10)))
    expect(created).toHaveLength(count)
  })
})

describe('EndpointSlice', () => {
  const AUTO = { metadata: { annotations: { 'service.kubernetes.io/topology-mode': 'Auto' } } }
  const service = (fields = {}, spec = {}) =>
    object('v1', 'Service', 'web', { ...fields, spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } })
  const podsOn = (...nodes) =>
    nodes.map((node, i) => pod(`web-${i}`, { labels: { app: 'web' }, nodeName: `node-${node}` }))
  const hintsOf = (cluster) =>
    cluster
      .list('endpointslices', { labelSelector: 'kubernetes.io/service-name=web' })
      .flatMap(({ endpoints }) => endpoints.map(({ hints }) => hints))
  const zonesOf = (cluster) =>
    hintsOf(cluster)
      .map((hints) => hints?.forZones[0].name ?? '-')
      .sort()
      .join('')
  const lastMessage = (cluster) => cluster.events('service', 'web').at(-1).message

  test.each([
    [[1, 2], 'ab', 'has been enabled'],
    [[1, 1, 1, 1], 'aabb', 'has been enabled'],
    [[1, 2, 2, 2], 'aabb', 'has been enabled'],
    [[1], '-', 'Insufficient number of endpoints'],
    [[1, 1, 2], '---', 'overload threshold'],
  ])('topology-mode: Auto shares the endpoints on nodes %j between two equal zones', (nodes, zones, message) => {
    const cluster = runFor('5s', runFor('10s', twoZones(), ...podsOn(...nodes)), service(AUTO))
    expect(zonesOf(cluster)).toBe(zones)
    expect(lastMessage(cluster)).toMatch(message)
  })

  test.each([
    [
      [
        { cpu: 6, zones: ['a'] },
        { cpu: '2000m', zones: ['b'] },
      ],
      'aaab',
    ],
    [[{ count: 2, zones: ['a'] }], '----'],
    [[{ count: 2, zones: ['a', 'b'] }, {}], '----'],
    [[{ count: 2, zones: ['a', 'b'] }, { labels: { 'node-role.kubernetes.io/control-plane': '' } }], 'aabb'],
  ])('the shares follow the CPUs of the worker nodes, which need at least two zones: %j', (nodes, zones) => {
    const cluster = runFor('10s', newCluster({ nodes }), ...podsOn(1, 1, 2, 2))
    expect(zonesOf(runFor('5s', cluster, service(AUTO)))).toBe(zones)
  })

  test('hints are removed with the annotation', () => {
    const cluster = runFor('10s', twoZones(), ...podsOn(1, 2), service(AUTO))
    expect(zonesOf(cluster)).toBe('ab')
    expect(zonesOf(runFor('5s', cluster, service()))).toBe('--')
  })

  test.each([
    ['PreferSameZone', { forZones: [{ name: 'b' }] }],
    ['PreferSameNode', { forZones: [{ name: 'b' }], forNodes: [{ name: 'node-2' }] }],
    [undefined, undefined],
  ])('trafficDistribution: %s hints at where an endpoint is', (trafficDistribution, hints) => {
    expect(hintsOf(runFor('10s', twoZones(), ...podsOn(2), service({}, { trafficDistribution })))).toEqual([hints])
  })
})

test.each([
  [15, [11, 7]],
  [5, [5, 3]],
  [11, [9, 5]],
  [0, [0, 0]],
])(
  'a Deployment that is scaled during a rollout scales its ReplicaSets proportionally: 10 to %i',
  (replicas, sizes) => {
    const strategy = { rollingUpdate: { maxSurge: 3, maxUnavailable: 2 } }
    const cluster = runFor('20s', oneNode(), workload('Deployment', 'web', { replicas: 10, strategy }))
    const sizesAfter = (line) => {
      output(cluster, line)
      cluster.advance('5s')
      return cluster
        .list('replicasets', 'default')
        .map(({ spec }) => spec.replicas)
        .sort((a, b) => b - a)
    }
    expect(sizesAfter('kubectl set image deployment web main=nginx:no-such-tag')).toEqual([8, 5])
    // Paused, so that the rollout does not go on from the new sizes.
    output(cluster, 'kubectl rollout pause deployment web')
    expect(sizesAfter(`kubectl scale deployment web --replicas=${replicas}`)).toEqual(sizes)
  },
)

test.each(['Failed', 'Succeeded'])('a DaemonSet replaces a Pod that has %s', (phase) => {
  const cluster = runFor('10s', oneNode(), workload('DaemonSet', 'agent'))
  const [{ metadata }] = cluster.list('pods', 'default')
  output(cluster, `kubectl patch pod ${metadata.name} --subresource=status -p '{"status":{"phase":"${phase}"}}'`)
  cluster.advance('20s')
  expect(cluster.list('pods', 'default').map((one) => one.metadata.name === metadata.name)).toEqual([false])
  expect(cluster.events('daemonset', 'agent').map(({ reason }) => reason)).toContain(`${phase}DaemonPod`)
})

test('an object is collected when its last owner is gone, and only loses its reference to another', () => {
  const cluster = oneNode()
  const ownerReferences = cluster
    .apply(['a', 'b'].map((name) => object('v1', 'ConfigMap', name)))
    .map(({ apiVersion, kind, metadata: { name, uid } }) => ({ apiVersion, kind, name, uid }))
  cluster.apply(object('v1', 'ConfigMap', 'dependent', { metadata: { ownerReferences } }))
  const ownersAfterDeleting = (name) => {
    cluster.delete('configmap', name)
    cluster.advance('5s')
    return cluster.get('configmap', 'dependent')?.metadata.ownerReferences
  }
  expect(ownersAfterDeleting('a')).toEqual([ownerReferences[1]])
  expect(ownersAfterDeleting('b')).toBeUndefined()
})

test('a FlowSchema is dangling while its priority level does not exist', () => {
  const flowControl = (kind, spec) => object('flowcontrol.apiserver.k8s.io/v1', kind, 'mine', { spec })
  const cluster = runFor('5s', oneNode(), flowControl('FlowSchema', { priorityLevelConfiguration: { name: 'mine' } }))
  const conditions = () => cluster.get('flowschema', 'mine').status.conditions
  expect(conditions()).toMatchObject([{ type: 'Dangling', status: 'True', reason: 'NotFound' }])
  runFor(
    '5s',
    cluster,
    flowControl('PriorityLevelConfiguration', { type: 'Limited', limited: { limitResponse: { type: 'Reject' } } }),
  )
  expect(conditions()).toMatchObject([{ type: 'Dangling', status: 'False', reason: 'Found' }])
})

test('a ServiceCIDR is deleted only when no Service has an address in it', () => {
  const range = object('networking.k8s.io/v1', 'ServiceCIDR', 'more', { spec: { cidrs: ['10.200.0.0/24'] } })
  const cluster = runFor('5s', oneNode(), range)
  cluster.apply(object('v1', 'Service', 's', { spec: { clusterIP: '10.200.0.9', ports: [{ port: 80 }] } }))
  cluster.delete('servicecidr', 'more')
  cluster.advance('1m')
  expect(cluster.get('servicecidr', 'more').status.conditions).toMatchObject([{ type: 'Ready', status: 'False' }])
  cluster.delete('service', 's')
  cluster.advance('1m')
  expect(cluster.get('servicecidr', 'more')).toBeUndefined()
})

test('a StatefulSet that deletes its claims owns them, and reports each claim before its Pod', () => {
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  }
  const spec = { volumeClaimTemplates: [claim], persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }
  const cluster = runFor('10s', oneNode(), workload('StatefulSet', 'db', spec))
  const { ownerReferences, resourceVersion } = cluster.get('pvc', 'data-db-0').metadata
  const events = cluster.events('statefulset', 'db')
  expect(ownerReferences).toMatchObject([{ kind: 'StatefulSet', name: 'db' }])
  expect(events.map(({ message }) => message.split(' ')[1].toLowerCase())).toEqual(['claim', 'pod'])
  expect(Number(events[1].metadata.resourceVersion)).toBeGreaterThan(Number(resourceVersion))
})

test('a node reports a disk as in use only while a Pod there uses it', () => {
  const cluster = newCluster({ nodes: 1, addOns: ['disk-driver'] })
  const spec = { storageClassName: 'disk', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]
  const container = { volumeMounts: [{ name: 'data', mountPath: '/data' }] }
  const inUse = () => cluster.get('node', 'node-1').status.volumesInUse ?? []
  runFor('1m', cluster, object('v1', 'PersistentVolumeClaim', 'data', { spec }), pod('p', { volumes, container }))
  expect(inUse()).toHaveLength(1)
  cluster.delete('pod', 'p')
  cluster.advance('10s')
  expect(inUse()).toEqual([])
})

test('a Gateway listener reports the route kinds that it does not support', () => {
  const cluster = newCluster({ nodes: 1, files: ADD_ONS })
  output(
    cluster,
    'kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml',
  )
  cluster.advance('2s')
  output(cluster, 'kubectl apply -f add-ons/gateway-controller.yaml')
  const listeners = [{ name: 'http', port: 80, protocol: 'HTTP', allowedRoutes: { kinds: [{ kind: 'TCPRoute' }] } }]
  const spec = { gatewayClassName: cluster.list('gatewayclasses')[0].metadata.name, listeners }
  runFor('30s', cluster, object('gateway.networking.k8s.io/v1', 'Gateway', 'front', { spec }))
  const [{ conditions, supportedKinds }] = cluster.get('gateway', 'front').status.listeners
  expect(conditions.find(({ type }) => type === 'ResolvedRefs')).toMatchObject({
    status: 'False',
    reason: 'InvalidRouteKinds',
  })
  expect(supportedKinds ?? []).toEqual([])
})

test('a Pod failure policy for one container ignores the exit codes of the others', () => {
  const containers = [
    { name: 'main', ...script('exit 3') },
    { name: 'other', ...script('true') },
  ]
  const rules = [{ action: 'FailJob', onExitCodes: { containerName: 'other', operator: 'In', values: [3] } }]
  const spec = {
    backoffLimit: 0,
    podFailurePolicy: { rules },
    template: podTemplate({ restartPolicy: 'Never', containers }),
  }
  const cluster = runFor('1m', oneNode(), object('batch/v1', 'Job', 'j', { spec }))
  expect(cluster.get('job', 'j').status.conditions.at(-1).reason).toBe('BackoffLimitExceeded')
})

test('a ReplicaSet that scales down does not pick a Pod that is already terminating', () => {
  const shape = { container: script('trap "" TERM; sleep 9999'), terminationGracePeriodSeconds: 600 }
  const cluster = runFor('10s', oneNode(), workload('ReplicaSet', 'web', { replicas: 3 }, shape))
  for (const replicas of [2, 1]) runFor('5s', cluster, workload('ReplicaSet', 'web', { replicas }, shape))
  expect(cluster.list('pods', 'default').filter(({ metadata }) => metadata.deletionTimestamp)).toHaveLength(2)
})

test("an endpoint's zone follows the label of its node", () => {
  const service = object('v1', 'Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }] } })
  const cluster = runFor('10s', twoZones(), service, pod('p', { labels: { app: 'web' }, nodeName: 'node-1' }))
  output(cluster, 'kubectl label node node-1 topology.kubernetes.io/zone=c --overwrite')
  cluster.advance('2s')
  const [{ endpoints }] = cluster.list('endpointslices', { labelSelector: 'kubernetes.io/service-name=web' })
  expect(endpoints.map(({ zone }) => zone)).toEqual(['c'])
})

test('the Endpoints of a Service without a selector are mirrored to an EndpointSlice', () => {
  const ports = [{ port: 80 }]
  const endpoints = object('v1', 'Endpoints', 'db', { subsets: [{ addresses: [{ ip: '10.9.9.9' }], ports }] })
  const cluster = runFor('5s', oneNode(), object('v1', 'Service', 'db', { spec: { ports } }), endpoints)
  const slices = cluster.list('endpointslices').filter(({ metadata }) => metadata.name.startsWith('db-'))
  expect(slices.map((slice) => slice.endpoints[0].addresses)).toEqual([['10.9.9.9']])
})

test('an autoscaler remembers its scale events for the longest policy period, 30 minutes', () => {
  const minutes = (count) => ({ at: count * 60_000 })
  const history = { recommendations: [], scaleEvents: [minutes(9), minutes(11)] }
  expect(updateHistory({}, history, minutes(40).at, {}).scaleEvents).toEqual([minutes(11)])
})
