import { describe, expect, test } from 'vitest'
import { provenChain } from '../../../tests/diagnosis/evidence.ts'
import { coreImages } from '../../images/registry/core-images.ts'
import { cluster, clusterFrom } from '../../index.ts'
import { sortedEntries, sortedFrom } from '../../std/sorted.ts'
import { isTransient } from '../causes/lookup.ts'
import { diagnose } from '../diagnose.ts'
import { rootOf } from '../model/chain.ts'
import { WORKLOAD_RESOURCES } from '../model/pod-owner.ts'
import { answerOf } from '../text/answer.ts'

const RESOURCES = new Map([
  ...WORKLOAD_RESOURCES,
  ['HorizontalPodAutoscaler', 'horizontalpodautoscalers.autoscaling'],
  ['PodDisruptionBudget', 'poddisruptionbudgets.policy'],
])
const EMPTY = cluster({ nodes: 2 })
const NGINX = { image: 'nginx:1.27' }
const shell = (script) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] })
const labels = { app: 'web' }

const templateOf = (container, pod = {}) => ({
  metadata: { labels },
  spec: { containers: [{ name: 'main', ...container }], ...pod },
})
const workload = (kind, container, pod = {}, spec = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'web' },
  spec: { selector: { matchLabels: labels }, template: templateOf(container, pod), ...spec },
})
const deployment = (container, pod = {}, spec = {}) => workload('Deployment', container, pod, spec)
const jobSpec = (container, pod = {}, spec = {}) => ({
  template: templateOf(container, { restartPolicy: 'Never', ...pod }),
  ...spec,
})
const job = (...parts) => ({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'web' }, spec: jobSpec(...parts) })
const cronJob = (container) => ({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name: 'web' },
  spec: { schedule: '* * * * *', concurrencyPolicy: 'Forbid', jobTemplate: { spec: jobSpec(container) } },
})

/** A step is an object to apply, a command, or a number of seconds to wait. */
function worldAfter(...steps) {
  const sandbox = EMPTY.fork()
  for (const step of steps) {
    if (typeof step === 'number') sandbox.advance(`${step}s`)
    else if (typeof step === 'string') expect(sandbox.run(step), step).toMatchObject({ code: 0 })
    else sandbox.apply(step)
  }
  return sandbox.world()
}

const subjectOf = (kind) => ({
  type: 'object',
  object: { resource: RESOURCES.get(kind), kind, namespace: 'default', name: 'web' },
})
const rootIn = (world, kind = 'Deployment') => rootOf(provenChain(world, subjectOf(kind)))
const faultsIn = (world, kind = 'Deployment') =>
  diagnose(world, subjectOf(kind))
    .map((chain) => rootOf(chain).cause)
    .filter((cause) => !isTransient(cause))

const fromKey = (source, key) => ({
  ...NGINX,
  env: [{ name: 'A', valueFrom: { [source]: { name: 'settings', key } } }],
})
const readiness = (probe, container = NGINX) => ({ ...container, readinessProbe: probe })
const SLOW_SERVER = shell('sleep 50; httpd -f -p 8080')

describe('a fault in a container is blamed on its field in the template', () => {
  test.each([
    [{ type: 'image-not-found', similarImage: 'nginx', mayBePrivate: false }, 'image', { image: 'ngnix' }],
    [{ type: 'image-not-found', similarImage: 'postgres:16' }, 'image', { image: 'postgresql:16' }],
    [{ type: 'image-not-found', mayBePrivate: true }, 'image', { image: 'kubefold/nothing:1' }],
    [{ type: 'image-tag-not-found', tag: 'lates', similarImage: 'nginx:latest' }, 'image', { image: 'nginx:lates' }],
    [{ type: 'image-name-invalid', similarImage: 'nginx' }, 'image', { image: 'Nginx' }],
    [{ type: 'image-registry-unreachable', similarRegistry: 'docker.io' }, 'image', { image: 'dokcer.io/nginx' }],
    [{ type: 'image-not-modelled' }, 'image', { image: 'ghcr.io/acme/web:1' }],
    [{ type: 'image-not-on-node' }, 'imagePullPolicy', { image: 'mine:1', imagePullPolicy: 'Never' }],
    [
      { type: 'referenced-object-missing', kind: 'Secret' },
      'env.0.valueFrom.secretKeyRef.name',
      fromKey('secretKeyRef', 'a'),
    ],
    [{ type: 'container-runs-as-root' }, 'securityContext', { ...NGINX, securityContext: { runAsNonRoot: true } }],
    [{ type: 'container-command-not-found', similarName: 'sleep' }, 'command', { ...NGINX, command: ['slep', '9'] }],
    [
      { type: 'container-command-not-found', similarName: 'sh' },
      'command',
      { image: 'busybox', command: ['/bin/bash'] },
    ],
    [{ type: 'container-command-is-one-string' }, 'command', { image: 'busybox', command: ['sleep 3600'] }],
    [{ type: 'container-command-is-option' }, 'command', { ...NGINX, command: ['--port=80'] }],
    [
      { type: 'container-script-split', script: 'sleep 3600' },
      'command',
      { image: 'busybox', command: ['sh', '-c', 'sleep', '3600'] },
    ],
    [{ type: 'container-script-without-option' }, 'command', { image: 'busybox', command: ['sh', 'sleep 3600'] }],
    [{ type: 'container-has-nothing-to-do', hasCommand: false }, 'command', { image: 'busybox' }],
    [{ type: 'container-has-nothing-to-do', hasCommand: true }, 'command', shell('echo done')],
    [{ type: 'container-crashes', exitCode: 3, logLine: 'out of luck' }, 'command', shell('echo out of luck; exit 3')],
    [{ type: 'container-crashes', exitCode: 1 }, 'command', shell('sleep 25; exit 1')],
    [
      { type: 'container-hook-failed' },
      'lifecycle.postStart',
      { ...NGINX, lifecycle: { postStart: { exec: { command: ['false'] } } } },
    ],
    [
      { type: 'container-memory-limit-too-small' },
      'resources.limits.memory',
      { ...NGINX, resources: { limits: { memory: '128m' } } },
    ],
    [
      { type: 'container-exceeds-memory-limit', limit: '20Mi' },
      'resources.limits.memory',
      {
        image: 'polinux/stress',
        command: ['stress', '--vm', '1', '--vm-bytes', '250M', '--vm-hang', '1'],
        resources: { limits: { memory: '20Mi' } },
      },
    ],
    [
      { type: 'probe-wrong-port', port: 8080, listening: [80] },
      'readinessProbe.httpGet.port',
      readiness({ httpGet: { port: 8080 } }),
    ],
    [
      { type: 'probe-wrong-port', listening: [80] },
      'livenessProbe.tcpSocket.port',
      { ...NGINX, livenessProbe: { tcpSocket: { port: 81 } } },
    ],
    [{ type: 'probe-port-name-unknown' }, 'readinessProbe.httpGet.port', readiness({ httpGet: { port: 'http' } })],
    [
      { type: 'probe-path-not-found', path: '/healthz' },
      'readinessProbe.httpGet.path',
      readiness({ httpGet: { port: 80, path: '/healthz' } }),
    ],
    [
      { type: 'probe-path-not-found' },
      'startupProbe.httpGet.path',
      { ...NGINX, startupProbe: { httpGet: { port: 80, path: '/up' } } },
    ],
    [
      { type: 'probe-finds-no-listener' },
      'readinessProbe.tcpSocket.port',
      readiness({ tcpSocket: { port: 80 } }, shell('sleep 3600')),
    ],
    [
      { type: 'probe-refused-by-bind-address' },
      'command.2',
      readiness({ tcpSocket: { port: 80 } }, shell('httpd -f -p 127.0.0.1:80')),
    ],
    [
      { type: 'probe-ends-slow-start', seconds: 20 },
      'livenessProbe',
      { ...shell('trap exit TERM; sleep 50 & wait; httpd -f -p 8080'), livenessProbe: { tcpSocket: { port: 8080 } } },
    ],
    [
      { type: 'probe-command-fails' },
      'readinessProbe.exec.command',
      readiness({ exec: { command: ['cat', '/tmp/ready'] } }),
    ],
    [{ type: 'probe-command-not-found' }, 'readinessProbe.exec.command', readiness({ exec: { command: ['check'] } })],
    [{ type: 'probe-times-out' }, 'readinessProbe.timeoutSeconds', readiness({ exec: { command: ['sleep', '5'] } })],
    [
      { type: 'probe-delayed' },
      'readinessProbe.initialDelaySeconds',
      readiness({ tcpSocket: { port: 80 }, initialDelaySeconds: 900 }),
    ],
  ])('%j at %s', (cause, field, container) => {
    const root = rootIn(worldAfter(deployment(container), 100))
    expect(root).toMatchObject({ cause, object: { kind: 'Deployment', name: 'web' } })
    expect(root.field.join('.')).toBe(`spec.template.spec.containers.0.${field}`)
  })
})

describe('a private image', () => {
  const [model] = coreImages('docker.io/library/nginx')
  const image = {
    ...model,
    repository: 'docker.io/acme/web',
    tags: ['1'],
    account: { username: 'ann', password: 'right' },
  }
  const login = (password) =>
    `kubectl create secret docker-registry login --docker-username=ann --docker-password=${password}`
  const withLogin = { imagePullSecrets: [{ name: 'login' }] }

  test.each([
    ['image-needs-credentials', {}, 'true'],
    ['referenced-object-missing', withLogin, 'true'],
    ['image-credentials-rejected', withLogin, login('wrong')],
    [undefined, withLogin, login('right')],
  ])('%s with %j after %s', (type, pod, command) => {
    const world = EMPTY.world()
    const machines = sortedEntries(world.machines).map(([name, machine]) => [name, { ...machine, mirror: [image] }])
    const sandbox = clusterFrom({ ...world, machines: sortedFrom(machines) })
    expect(sandbox.run(command).code).toBe(0)
    sandbox.apply(deployment({ image: 'acme/web:1' }, pod))
    sandbox.advance('20s')
    expect(provenChain(sandbox.world(), subjectOf('Deployment')).at(-1)?.cause.type).toBe(type)
  })
})

describe('references', () => {
  const usesKey = deployment(fromKey('configMapKeyRef', 'db_host'))

  test.each([
    ['kubectl create configmap setings', { near: { type: 'similar-name', name: 'setings' } }],
    [
      'kubectl create configmap prod-settings --from-literal db_host=db',
      { near: { type: 'unused', name: 'prod-settings' } },
    ],
    [
      'kubectl create configmap settings-5f7g9h2k4m -n kube-public',
      { near: { type: 'hashed-in-other-namespace', namespace: 'kube-public' } },
    ],
    ['kubectl create configmap prod-settings', { near: undefined }],
    [
      'kubectl create configmap settings -n kube-public',
      { near: { type: 'other-namespace', namespace: 'kube-public' } },
    ],
    ['kubectl create secret generic settings', { near: { type: 'other-kind', kind: 'Secret' } }],
    ['kubectl create configmap settings --from-literal DB_HOST=db', { key: 'db_host', similarKey: 'DB_HOST' }],
  ])('after %s', (command, cause) => {
    expect(rootIn(worldAfter(command, usesKey, 20)).cause).toMatchObject(cause)
  })

  test('a volume needs its ConfigMap', () => {
    const mounting = { ...NGINX, volumeMounts: [{ name: 'v', mountPath: '/v' }] }
    const broken = deployment(mounting, { volumes: [{ name: 'v', configMap: { name: 'settings' } }] })
    expect(rootIn(worldAfter(broken, 20)).field.join('.')).toBe('spec.template.spec.volumes.0.configMap.name')
    expect(faultsIn(worldAfter(broken, 20, 'kubectl create configmap settings'))).toEqual([])
  })

  test('a missing ServiceAccount keeps the controller from creating Pods', () => {
    const broken = deployment(NGINX, { serviceAccountName: 'robot' })
    expect(rootIn(worldAfter(broken, 5))).toMatchObject({ cause: { name: 'robot' }, object: { kind: 'Deployment' } })
    expect(faultsIn(worldAfter(broken, 5, 'kubectl create serviceaccount robot'))).toEqual([])
  })

  test('there is no fault once the key exists', () => {
    expect(faultsIn(worldAfter(usesKey, 20, 'kubectl create configmap settings --from-literal db_host=db'))).toEqual([])
  })

  test('a log line that repeats a Secret is left out', () => {
    const leaking = { ...fromKey('secretKeyRef', 'a'), ...shell('echo bad $A; exit 1') }
    const world = worldAfter(
      'kubectl create secret generic settings --from-literal a=hunter22',
      deployment(leaking),
      30,
    )
    const chain = provenChain(world, subjectOf('Deployment'))
    expect(rootOf(chain).cause.type).toBe('container-crashes')
    expect(JSON.stringify([chain, answerOf(chain, 'en')])).not.toContain('hunter22')
  })
})

describe('no fault is found at any moment in', () => {
  const failsOnce = {
    ...shell('[ -f /v/ran ] || { touch /v/ran; exit 1; }; sleep 3600'),
    volumeMounts: [{ name: 'v', mountPath: '/v' }],
  }

  test.each([
    ['a slow start with a readiness probe', deployment(readiness({ tcpSocket: { port: 8080 } }, SLOW_SERVER))],
    [
      'a slow start with a startup probe',
      deployment({ ...SLOW_SERVER, startupProbe: { tcpSocket: { port: 8080 }, failureThreshold: 9 } }),
    ],
    [
      'an init container that takes time',
      deployment(NGINX, { initContainers: [{ name: 'init', ...shell('sleep 30') }] }),
    ],
    ['a volume that no container mounts', deployment(NGINX, { volumes: [{ name: 'v', secret: { secretName: 'x' } }] })],
    ['a Deployment without replicas', deployment({ image: 'ngnix' }, {}, { replicas: 0 })],
    ['a StatefulSet', workload('StatefulSet', NGINX, {}, { replicas: 3 })],
    ['a long Job', job(shell('sleep 80'))],
    [
      'a Job with two workers',
      job(
        {},
        {
          containers: [
            { name: 'a', ...shell('true') },
            { name: 'b', ...shell('sleep 90') },
          ],
        },
      ),
    ],
    [
      'a Job with a native sidecar',
      job(shell('sleep 5'), { initContainers: [{ name: 'proxy', ...NGINX, restartPolicy: 'Always' }] }),
    ],
    ['a CronJob', cronJob(shell('sleep 5'))],
  ])('%s', (_, object) => {
    const sandbox = EMPTY.fork()
    sandbox.apply(object)
    for (let step = 0; step < 50; step++) {
      expect(faultsIn(sandbox.world(), object.kind), `after ${step * 2} s`).toEqual([])
      sandbox.advance('2s')
    }
    expect(diagnose(sandbox.world(), subjectOf(object.kind))).toEqual([])
  })

  test('a container whose crash is over', () => {
    expect(
      provenChain(
        worldAfter(deployment(failsOnce, { volumes: [{ name: 'v', emptyDir: {} }] }), 30),
        subjectOf('Deployment'),
      ),
    ).toEqual([])
  })
})

describe('controllers', () => {
  test.each([
    ['container-crashes', deployment(NGINX, { initContainers: [{ name: 'init', ...shell('exit 2') }] })],
    ['init-container-keeps-running', deployment(NGINX, { initContainers: [{ name: 'init', ...shell('sleep 3600') }] })],
    ['init-container-is-server', deployment(shell('sleep 3600'), { initContainers: [{ name: 'init', ...NGINX }] })],
    ['pod-readiness-gate-closed', deployment(NGINX, { readinessGates: [{ conditionType: 'example.com/open' }] })],
    [
      'container-port-taken',
      deployment(
        {},
        {
          containers: [
            { name: 'a', ...NGINX },
            { name: 'b', ...NGINX },
          ],
        },
      ),
    ],
    [
      'pod-setup-fails',
      deployment(
        { ...NGINX, volumeMounts: [{ name: 'v', mountPath: '/v' }] },
        { volumes: [{ name: 'v', hostPath: { path: '/absent', type: 'Directory' } }] },
      ),
    ],
    [
      'container-mount-refused',
      deployment(
        { ...NGINX, volumeMounts: [{ name: 'v', mountPath: '/etc/nginx/nginx.conf' }] },
        { volumes: [{ name: 'v', emptyDir: {} }] },
      ),
    ],
    ['daemon-set-matches-no-node', workload('DaemonSet', NGINX, { nodeSelector: { disk: 'ssd' } })],
    ['image-not-found', workload('DaemonSet', { image: 'ngnix' })],
    ['container-crashes', job(shell('exit 1'), {}, { backoffLimit: 1 })],
    ['job-failed', job(shell('exit 1'), { restartPolicy: 'OnFailure' }, { backoffLimit: 1 })],
    ['job-deadline-exceeded', job(shell('sleep 3600'), {}, { activeDeadlineSeconds: 10 })],
    ['job-never-ends', job(NGINX)],
    [
      'job-held-by-sidecar',
      job(
        {},
        {
          containers: [
            { name: 'a', ...shell('true') },
            { name: 'b', ...NGINX },
          ],
        },
      ),
    ],
    ['image-not-found', cronJob({ image: 'bussybox' })],
  ])('%s (case %#)', (type, object) => {
    expect(rootIn(worldAfter(object, 130), object.kind).cause.type).toBe(type)
  })

  test('a wrong liveness probe is found before the first restart', () => {
    const world = worldAfter(deployment({ ...NGINX, livenessProbe: { tcpSocket: { port: 81 } } }), 18)
    expect(rootIn(world).cause.type).toBe('probe-wrong-port')
  })

  test('a stuck rollout leads to the new template, and an undo ends the fault', () => {
    const steps = [deployment(NGINX, {}, { replicas: 3 }), 20, 'kubectl set image deployment/web main=nginx:1.277', 20]
    const types = provenChain(worldAfter(...steps), subjectOf('Deployment')).map(({ cause }) => cause.type)
    expect(types).toEqual(['workload-rollout-incomplete', 'image-not-pulled', 'image-tag-not-found'])
    expect(faultsIn(worldAfter(...steps, 'kubectl rollout undo deployment/web', 1))).toEqual([])
  })

  test('a StatefulSet keeps a broken Pod after its template is corrected', () => {
    const world = worldAfter(workload('StatefulSet', { image: 'ngnix' }), 20, workload('StatefulSet', NGINX), 20)
    expect(rootIn(world, 'StatefulSet')).toMatchObject({ cause: { type: 'pod-outdated' }, object: { name: 'web-0' } })
  })

  test('an active Job keeps the old template of its CronJob', () => {
    const world = worldAfter(cronJob({ image: 'bussybox' }), 70, cronJob(shell('true')), 5)
    expect(rootIn(world, 'CronJob')).toMatchObject({ cause: { type: 'pod-outdated' }, object: { kind: 'Job' } })
  })

  test('a Pod without an owner is itself the thing to change', () => {
    const root = rootIn(worldAfter('kubectl run web --image=ngnix', 10), 'Pod')
    expect(root).toMatchObject({ object: { kind: 'Pod' }, field: ['spec', 'containers', 0, 'image'] })
  })
})

describe('autoscalers and budgets', () => {
  const autoscale = 'kubectl autoscale deployment web --max=3 --cpu=50%'
  const budget = (flags) => `kubectl create pdb web ${flags}`

  test('an autoscaler needs the request of a sidecar too', () => {
    const sidecar = { name: 'log', ...shell('sleep 9999'), restartPolicy: 'Always' }
    const web = deployment({ ...NGINX, resources: { requests: { cpu: '10m' } } }, { initContainers: [sidecar] })
    expect(rootIn(worldAfter(web, autoscale, 40), 'HorizontalPodAutoscaler')).toMatchObject({
      cause: { type: 'autoscaler-needs-requests', container: 'log' },
      field: ['spec', 'template', 'spec', 'initContainers', 0, 'resources', 'requests', 'cpu'],
    })
  })

  test.each([
    ['autoscaler-needs-requests', 'HorizontalPodAutoscaler', [deployment(NGINX), autoscale]],
    [
      'autoscaler-lacks-metrics-api',
      'HorizontalPodAutoscaler',
      [deployment({ ...NGINX, resources: { requests: { cpu: '10m' } } }), autoscale],
    ],
    [
      'autoscaler-target-missing',
      'HorizontalPodAutoscaler',
      [deployment(NGINX), autoscale, 'kubectl delete deployment web'],
    ],
    [
      'budget-selects-no-pod',
      'PodDisruptionBudget',
      [deployment(NGINX), budget('--selector app=wbe --min-available 1')],
    ],
    [
      'budget-allows-no-disruption',
      'PodDisruptionBudget',
      [deployment(NGINX), budget('--selector app=web --min-available 1')],
    ],
    [
      'image-not-found',
      'PodDisruptionBudget',
      [deployment({ image: 'ngnix' }), budget('--selector app=web --max-unavailable 1')],
    ],
  ])('%s of a %s', (type, kind, steps) => {
    expect(rootIn(worldAfter(...steps, 40), kind).cause.type).toBe(type)
  })

  test('a budget with room has no fault', () => {
    const world = worldAfter(deployment(NGINX, {}, { replicas: 2 }), budget('--selector app=web --min-available 1'), 20)
    expect(provenChain(world, subjectOf('PodDisruptionBudget'))).toEqual([])
  })
})

const barePod = (container) => ({ apiVersion: 'v1', kind: 'Pod', ...templateOf(container), metadata: { name: 'web' } })

describe('a container that the kubelet stopped', () => {
  test('for a new image has no fault', () => {
    const setImage = (tag) => `kubectl set image pod/web main=nginx:${tag}`
    const world = worldAfter(barePod(NGINX), 60, setImage('1.26'), 100, setImage('1.27'), 20)
    expect(faultsIn(world, 'Pod')).toEqual([])
  })

  test('for its probe has not crashed, whatever its exit code', () => {
    const container = shell('trap "exit 1" TERM; while true; do sleep 1; done')
    const world = worldAfter(deployment({ ...container, livenessProbe: { exec: { command: ['cat', '/ok'] } } }), 200)
    expect(rootIn(world).cause).toMatchObject({ type: 'probe-command-fails', probe: 'livenessProbe' })
  })
})

describe('after the template has been corrected', () => {
  const corrected = (kind, spec) => [
    workload(kind, { image: 'ngnix' }, {}, spec),
    30,
    workload(kind, NGINX, {}, spec),
    30,
  ]

  test.each([
    ['pod-outdated', 'ReplicaSet', corrected('ReplicaSet', {})],
    ['pod-outdated', 'DaemonSet', corrected('DaemonSet', { updateStrategy: { type: 'OnDelete' } })],
    [
      'pod-kept-by-pause',
      'Deployment',
      [deployment({ image: 'ngnix' }), 30, deployment(NGINX, {}, { paused: true }), 30],
    ],
  ])('%s of a %s names a command that replaces the Pod', (type, kind, steps) => {
    const world = worldAfter(...steps)
    const chains = diagnose(world, subjectOf(kind))
    expect(rootIn(world, kind).cause.type).toBe(type)
    const sandbox = clusterFrom(world)
    for (const chain of chains) expect(sandbox.run(/`(kubectl .*)`/.exec(answerOf(chain, 'en').fix)[1]).code).toBe(0)
    sandbox.advance('60s')
    expect(diagnose(sandbox.world(), subjectOf(kind))).toEqual([])
  })

  test('scaling a ReplicaSet is no correction', () => {
    const world = worldAfter(workload('ReplicaSet', { image: 'ngnix' }), 30, 'kubectl scale rs web --replicas=2', 30)
    expect(faultsIn(world, 'ReplicaSet')).toMatchObject([{ type: 'image-not-found' }])
  })
})

test('a Secret that the kubelet expands in a command is not repeated', () => {
  const container = { ...NGINX, envFrom: [{ secretRef: { name: 'db' } }], command: ['mysql -p$(PASSWORD)'] }
  const world = worldAfter(
    'kubectl create secret generic db --from-literal=PASSWORD=hunter22',
    deployment(container),
    30,
  )
  expect(rootIn(world).cause).toMatchObject({ executable: 'mysql -p$(PASSWORD)' })
  expect(JSON.stringify(diagnose(world, subjectOf('Deployment')))).not.toContain('hunter22')
})

test.each(['timeout 100 tail -f /dev/null', 'tail -f /dev/null & sleep 100'])(
  'a Job that runs %s may end',
  (script) => {
    expect(faultsIn(worldAfter(job(shell(script)), 70), 'Job')).toEqual([])
  },
)

describe('only the status 404 means that a program lacks a path', () => {
  const causeOf = (status, port) => {
    const data = { 'default.conf': `server { listen 80; location /up { return ${status}; } }` }
    const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data }
    const container = { ...NGINX, volumeMounts: [{ name: 'settings', mountPath: '/etc/nginx/conf.d' }] }
    const volumes = [{ name: 'settings', configMap: { name: 'settings' } }]
    const web = deployment(readiness({ httpGet: { port, path: '/up' } }, container), { volumes })
    return faultsIn(worldAfter(settings, web, 30))[0]
  }

  test.each([
    [404, 'probe-path-not-found', '/up'],
    [400, 'probe-gets-error-status', undefined],
    [403, 'probe-gets-error-status', undefined],
    [410, 'probe-gets-error-status', undefined],
  ])('%d is %s on the right port, and the missing path on a wrong one is %s', (status, type, missingPath) => {
    expect(causeOf(status, 80).type).toBe(type)
    const onWrongPort = causeOf(status, 8080)
    expect([onWrongPort.type, onWrongPort.missingPath]).toEqual(['probe-wrong-port', missingPath])
  })
})
