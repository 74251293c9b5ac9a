/** Each kind of act, from a small run of a real cluster. */
import { describe, expect, test } from 'vitest'
import '../../parts/index.ts'
import { minutes, seconds } from '../../std/time.ts'
import { addOnLocation } from '../presets/add-ons.ts'
import type { Action } from './act.ts'
import { clusterWith, createPod, runAfter, type SmallRun } from './run-fixtures.ts'

const EMPTY = clusterWith('one-node')
const CREATE_WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=2'
const WEB = clusterWith('one-node', CREATE_WEB, 'kubectl expose deployment web --port=80')
const FIRST_POD = '$(kubectl get pods -o name | head -n 1)'

const actionsIn = ({ acts }: SmallRun, ...types: readonly Action['type'][]): readonly Action[] =>
  acts
    .filter(({ action, subject }) => types.includes(action.type) && !subject.key.startsWith('kube-'))
    .map(({ action }) => action)

const storyOf = ({ acts }: SmallRun): readonly string[] =>
  acts.map(({ actor, action, subject }) => `${actor.name} ${action.type} ${subject.kind}`)

describe('workloads', () => {
  test('scaling is a chain from the user to kube-proxy, without any bookkeeping', () => {
    const run = runAfter(WEB, 'kubectl scale deployment web --replicas=3', seconds(10))
    expect(storyOf(run)).toEqual([
      'kubectl scale Deployment',
      'deployment-controller scale ReplicaSet',
      'replicaset-controller create Pod',
      'kube-scheduler bind Pod',
      'node-1 receive Pod',
      'node-1 start Pod',
      'node-1 mark-ready Pod',
      'endpointslice-controller list-endpoint Pod',
      'kube-proxy route Pod',
    ])
    expect(actionsIn(run, 'scale', 'create', 'bind', 'mark-ready')).toEqual([
      { type: 'scale', from: 2, to: 3 },
      { type: 'scale', from: 2, to: 3, cause: { type: 'replicas', replicas: 3 } },
      { type: 'create', count: { found: 2, wanted: 3 } },
      { type: 'bind', node: 'node-1' },
      { type: 'mark-ready', isUnprobed: true },
    ])
  })

  test('a surplus Pod is deleted, unlisted, stopped and removed', () => {
    const run = runAfter(WEB, 'kubectl scale deployment web --replicas=1', seconds(10))
    expect(actionsIn(run, 'delete', 'sigterm', 'remove', 'notice-exit')).toEqual([
      { type: 'delete', count: { found: 2, wanted: 1 } },
      { type: 'sigterm', cause: 'deletion' },
      { type: 'remove' },
    ])
    expect(actionsIn(run, 'unlist-endpoint', 'unroute')).toEqual([
      { type: 'unlist-endpoint', cause: 'deletion' },
      { type: 'unroute' },
    ])
  })

  test('a rolling update gives the limit that allows each of its moves', () => {
    const run = runAfter(WEB, 'kubectl set image deployment web nginx=nginx:1.28', seconds(30))
    expect(actionsIn(run, 'update', 'add-version', 'scale')).toEqual([
      { type: 'update', edit: { part: 'image', name: 'image', value: 'nginx:1.28' } },
      { type: 'add-version' },
      { type: 'scale', from: 2, to: 1, cause: { type: 'spare', ready: 3, least: 2 } },
      { type: 'scale', from: 1, to: 2, cause: { type: 'room', found: 2, most: 3 } },
      { type: 'scale', from: 1, to: 0, cause: { type: 'spare', ready: 3, least: 2 } },
    ])
  })

  test('without a surge, the first move is one that maxUnavailable allows', () => {
    const patch = `kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'`
    const run = runAfter(WEB, `${patch}; kubectl set image deployment web nginx=nginx:1.28`, seconds(30))
    expect(actionsIn(run, 'scale')[0]).toEqual({
      type: 'scale',
      from: 2,
      to: 1,
      cause: { type: 'spare', ready: 2, least: 1 },
    })
  })

  test('a stuck rollout is undone by removing its unready Pods, and is scaled for the new number', () => {
    const { world } = runAfter(WEB, 'kubectl set image deployment web nginx=ngnix', seconds(30))
    expect(actionsIn(runAfter(world, 'kubectl rollout undo deployment web', seconds(5)), 'scale')).toEqual([
      { type: 'scale', from: 1, to: 0, cause: { type: 'unready' } },
    ])
    const scaled = runAfter(world, 'kubectl scale deployment web --replicas=1', seconds(5))
    expect(actionsIn(scaled, 'scale')[1]).toMatchObject({ cause: { type: 'replicas', replicas: 1 } })
  })

  test('an empty ReplicaSet of an earlier version does not make scaling a rollout', () => {
    const updated = runAfter(WEB, 'kubectl set image deployment web nginx=nginx:1.28', seconds(30))
    const run = runAfter(updated.world, 'kubectl scale deployment web --replicas=3', seconds(5))
    expect(actionsIn(run, 'scale').at(-1)).toMatchObject({ cause: { type: 'replicas', replicas: 3 } })
  })

  test('Recreate empties the old ReplicaSet first', () => {
    const patch = `kubectl patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`
    const run = runAfter(WEB, `${patch}; kubectl set image deployment web nginx=nginx:1.28`, seconds(30))
    expect(actionsIn(run, 'scale', 'add-version')).toEqual([
      { type: 'scale', from: 2, to: 0, cause: { type: 'recreate' } },
      { type: 'add-version' },
    ])
  })

  test('a relabelled Pod is released and unlisted, and adopted when it matches again', () => {
    const left = runAfter(WEB, `kubectl label ${FIRST_POD} app=debug --overwrite`, seconds(10))
    expect(actionsIn(left, 'release', 'adopt')).toEqual([{ type: 'release', isUnselected: true }])
    expect(actionsIn(left, 'unlist-endpoint')).toEqual([{ type: 'unlist-endpoint', cause: 'selector' }])
    const back = runAfter(left.world, 'kubectl label pod -l app=debug app=web --overwrite', seconds(10))
    expect(actionsIn(back, 'release', 'adopt')).toEqual([{ type: 'adopt' }])
    expect(actionsIn(back, 'list-endpoint')).toEqual([{ type: 'list-endpoint', cause: 'selector' }])
  })

  test('a refused Pod is one act, however often the controller tries', () => {
    const run = runAfter(WEB, 'kubectl set serviceaccount deployment web missing', seconds(30))
    expect(actionsIn(run, 'fail-to-create', 'create')).toEqual([{ type: 'fail-to-create', refusal: 'service-account' }])
  })
})

describe('Services', () => {
  test.each([
    'kubectl delete service web',
    `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`,
  ])('no label or probe is blamed after %s', (line) => {
    const unlistings = actionsIn(runAfter(WEB, line, seconds(10)), 'unlist-endpoint')
    expect(unlistings.filter((action) => 'cause' in action && action.cause)).toEqual([])
  })

  test('kube-proxy ignores a headless Service', () => {
    const run = runAfter(WEB, 'kubectl expose deployment web --name=peers --port=80 --cluster-ip=None', seconds(10))
    expect(actionsIn(run, 'list-endpoint', 'route').map(({ type }) => type)).toEqual(['list-endpoint', 'list-endpoint'])
  })
})

test('the scheduler chooses a node, and then the claim is bound to a new volume', () => {
  const storageClass = JSON.stringify({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'disks' },
    provisioner: 'disk.csi.example.com',
    volumeBindingMode: 'WaitForFirstConsumer',
  })
  const spec = {
    storageClassName: 'disks',
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
  }
  const claim = JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec })
  const pod = createPod({}, { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] })
  const start = clusterWith(
    'one-node',
    `kubectl apply -f ${addOnLocation('disk-driver')}`,
    `echo '${storageClass}' | kubectl apply -f -`,
  )
  const run = runAfter(start, `echo '${claim}' | kubectl apply -f -; ${pod}`, seconds(30))
  expect(actionsIn(run, 'select-node', 'bind-volume', 'bind')).toEqual([
    { type: 'select-node', node: 'node-1' },
    { type: 'bind-volume', volume: expect.stringMatching(/^pvc-/) },
    { type: 'bind', node: 'node-1' },
  ])
})

describe('the scheduler', () => {
  test('does not blame a tainted node if another one lacks something else', () => {
    const pod = createPod({ resources: { limits: { 'example.com/gpu': '1' } } })
    const run = runAfter(clusterWith('two-nodes', 'kubectl taint node node-1 team=a:NoSchedule'), pod, seconds(5))
    expect(actionsIn(run, 'find-no-node')).toEqual([{ type: 'find-no-node', obstacle: undefined }])
  })

  test.each([
    ['cpu', createPod({ resources: { requests: { cpu: '900' } } })],
    ['memory', createPod({ resources: { requests: { memory: '900Gi' } } })],
    ['selector', createPod({}, { nodeSelector: { disk: 'ssd' } })],
    ['cordon', `kubectl cordon node-1; ${createPod({})}`],
    ['taint', `kubectl taint node node-1 team=a:NoSchedule; ${createPod({})}`],
  ])('says that the obstacle is %s', (obstacle, line) => {
    expect(actionsIn(runAfter(EMPTY, line, seconds(5)), 'find-no-node')).toEqual([{ type: 'find-no-node', obstacle }])
  })
})

describe('the kubelet', () => {
  const BREAK = 'kubectl exec web -- rm /usr/share/nginx/html/index.html'
  const PROBE = { httpGet: { port: 80 }, periodSeconds: 2 }
  const failures = (probe: string): readonly object[] =>
    [1, 2, 3].map((count) => ({ type: 'probe-fail', probe, failures: count, threshold: 3 }))

  test('counts failed liveness probes, and gives them as the cause of the restart', () => {
    const run = runAfter(clusterWith('one-node', createPod({ livenessProbe: PROBE })), BREAK, seconds(20))
    expect(actionsIn(run, 'probe-fail', 'sigterm', 'notice-exit', 'restart', 'probe-pass')).toEqual([
      ...failures('liveness'),
      { type: 'sigterm', cause: 'liveness' },
      { type: 'restart', container: 'web', cause: 'liveness' },
      { type: 'probe-pass', probe: 'liveness' },
    ])
  })

  test('counts startup probes, although the container has never passed one', () => {
    const run = runAfter(EMPTY, createPod({ startupProbe: { ...PROBE, httpGet: { port: 81 } } }), seconds(30))
    expect(actionsIn(run, 'probe-fail', 'find-unready').slice(0, 3)).toEqual(failures('startup'))
  })

  test('stops counting readiness probes at their threshold', () => {
    const start = clusterWith('one-node', createPod({ readinessProbe: PROBE }), 'kubectl expose pod web --port=80')
    expect(
      actionsIn(runAfter(start, BREAK, seconds(30)), 'probe-fail', 'find-unready', 'mark-not-ready', 'unlist-endpoint'),
    ).toEqual([...failures('readiness'), { type: 'mark-not-ready' }, { type: 'unlist-endpoint', cause: 'readiness' }])
  })

  test('has nothing to count in a container that was never ready', () => {
    const run = runAfter(EMPTY, createPod({ readinessProbe: { ...PROBE, httpGet: { port: 81 } } }), seconds(30))
    expect(actionsIn(run, 'probe-fail', 'find-unready')).toEqual([{ type: 'find-unready' }])
  })

  test.each([
    [1, 'Error'],
    [0, 'Completed'],
  ])('notices the exit code %i, and restarts the container', (code, reason) => {
    const run = runAfter(EMPTY, createPod({ command: ['sh', '-c', `sleep 20; exit ${code}`] }), seconds(35))
    expect(actionsIn(run, 'start', 'notice-exit', 'restart')).toEqual([
      { type: 'start', container: 'web' },
      { type: 'notice-exit', reason },
      { type: 'restart', container: 'web', cause: reason },
    ])
  })

  test('does not take the end of an init container for that of the Pod', () => {
    const initContainers = [{ name: 'setup', image: 'busybox:1.37', command: ['sleep', '3'] }]
    expect(actionsIn(runAfter(EMPTY, createPod({}, { initContainers }), seconds(30)), 'start', 'notice-exit')).toEqual([
      { type: 'start', container: 'setup', isInit: true },
      { type: 'notice-exit', reason: 'Completed', isInit: true },
      { type: 'start', container: 'web' },
    ])
  })

  test('names the container that has finished while another one runs', () => {
    const containers = [
      { name: 'web', image: 'nginx:1.27' },
      { name: 'export', image: 'busybox:1.37', command: ['sleep', '3'] },
    ]
    const run = runAfter(EMPTY, createPod({}, { containers, restartPolicy: 'Never' }), seconds(30))
    expect(actionsIn(run, 'notice-exit')).toEqual([{ type: 'notice-exit', reason: 'Completed', container: 'export' }])
  })

  test('restarts a container for a new image, and not for an exit', () => {
    const run = runAfter(
      clusterWith('one-node', createPod({})),
      'kubectl set image pod web web=nginx:1.28',
      seconds(30),
    )
    expect(actionsIn(run, 'notice-exit', 'restart')).toEqual([{ type: 'restart', container: 'web', cause: 'image' }])
  })

  test('does not say that a Pod with a liveness probe has none', () => {
    const run = runAfter(EMPTY, createPod({ livenessProbe: PROBE }), seconds(20))
    expect(actionsIn(run, 'mark-ready')).toEqual([{ type: 'mark-ready' }])
  })

  test('fails to start a container whose image does not exist', () => {
    const [first] = actionsIn(runAfter(EMPTY, createPod({ image: 'ngnix' }), seconds(8)), 'start', 'fail-to-start')
    expect(first).toEqual({ type: 'fail-to-start', reason: 'ErrImagePull' })
  })

  test('runs the hook, sends SIGTERM, and kills a process that ignores it', () => {
    const stubborn = createPod({ command: ['sleep', '1d'], lifecycle: { preStop: { sleep: { seconds: 2 } } } })
    const run = runAfter(clusterWith('one-node', stubborn), 'kubectl delete pod web', seconds(40))
    expect(actionsIn(run, 'pre-stop', 'sigterm', 'sigkill').map(({ type }) => type)).toEqual([
      'pre-stop',
      'sigterm',
      'sigkill',
    ])
  })
})

test('a Pod that does not tolerate a taint is evicted without a wait', () => {
  const run = runAfter(WEB, 'kubectl taint node node-1 team=a:NoExecute', seconds(1))
  expect(actionsIn(run, 'evict')[0]).toEqual({ type: 'evict', cause: 'untolerated' })
})

test('a silent node is marked, and then its Pods are evicted', () => {
  const run = runAfter(
    clusterWith('two-nodes', createPod({}, { nodeName: 'node-1' })),
    { type: 'machine/crashed', machine: 'node-1' },
    minutes(7),
  )
  expect(storyOf(run).filter((line) => line.startsWith('node-1'))).toEqual([])
  expect(actionsIn(run, 'mark-silent', 'mark-not-ready', 'evict')).toEqual([
    { type: 'mark-silent' },
    { type: 'mark-not-ready' },
    { type: 'evict', cause: 'taint' },
  ])
})

describe('controllers that do not only count', () => {
  const dutiesIn = (run: SmallRun) =>
    run.acts.flatMap(({ action, subject }) => ('duty' in action && action.duty ? `${action.duty} ${subject.kind}` : []))

  test.each([
    ['true', false],
    ['false', true],
  ])('a Job that runs %s gets Pods until it has finished', (command, hasFailed) => {
    const run = runAfter(EMPTY, `kubectl create job once --image=busybox:1.37 -- ${command}`, minutes(20))
    expect(new Set(dutiesIn(run))).toEqual(new Set(['completions Pod']))
    expect(actionsIn(run, 'finish-job')).toEqual([{ type: 'finish-job', hasFailed }])
  })

  test('the objects of a deleted owner or namespace are deleted for that reason', () => {
    expect(dutiesIn(runAfter(WEB, 'kubectl delete deployment web', seconds(10)))).toEqual([
      'owner ReplicaSet',
      'owner Pod',
      'owner Pod',
    ])
    const shop = clusterWith('one-node', 'kubectl create namespace shop', 'kubectl -n shop run web --image=nginx:1.27')
    expect(dutiesIn(runAfter(shop, 'kubectl delete namespace shop', seconds(30)))).toContain('namespace Pod')
  })
})

test.each([
  ['quota', 'kubectl create quota small --hard=pods=0'],
  ['pod-security', 'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted'],
  [
    'limit-range',
    `echo '{"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"low"},"spec":{"limits":[{"type":"Pod","max":{"cpu":"1"}}]}}' | kubectl apply -f -`,
  ],
])('a refused Pod names the check: %s', (refusal, setup) => {
  const run = runAfter(clusterWith('one-node', setup), 'kubectl create deployment web --image=nginx:1.27', seconds(5))
  expect(actionsIn(run, 'fail-to-create')).toEqual([{ type: 'fail-to-create', refusal }])
})

test('only an owner lets a Pod go because of its labels', () => {
  const releasesAfter = (line) => actionsIn(runAfter(WEB, line, seconds(5)), 'release')[0]
  expect(releasesAfter('kubectl label pods -l app=web app=debug --overwrite')).toEqual({
    type: 'release',
    isUnselected: true,
  })
  expect(releasesAfter('kubectl delete deployment web --cascade=orphan')).toEqual({ type: 'release' })
})
