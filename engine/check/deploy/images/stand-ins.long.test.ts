import { describe, expect, test } from 'vitest'
import type { Pod } from '../../../api/types.generated.ts'
import { ADD_ONS } from '../../../cluster/presets/add-ons.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { type Cluster, cluster } from '../../../index.ts'

const IMAGE = 'registry.acme.example/web:1'

function configured(...rules: readonly ImageRule[]): Cluster {
  const made = cluster({ nodes: 1, files: ADD_ONS })
  made.act({ type: 'images/configured', settings: { unknownImages: 'stand-in', rules } })
  return made
}

function apply({ run }: Cluster, object: object): void {
  expect(run(`kubectl apply -f - <<'EOF'\n${JSON.stringify(object)}\nEOF`).code).toBe(0)
}

function start(target: Cluster, container: object, spec: object = {}, name = 'web'): void {
  const containers = [{ name: 'main', image: IMAGE, ...container }]
  apply(target, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: { containers, ...spec },
  })
}

const podOf = ({ get }: Cluster) => get<Pod>('pods', 'default/web')
const statusOf = (target: Cluster) => podOf(target)!.status!.containerStatuses![0]!
const HTTP = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 2 }

function fetchFrom({ run }: Cluster, url: string): string {
  run('kubectl get pod client || kubectl run client --image=busybox:1.36 -- sleep 1d')
  run('kubectl wait --for=condition=Ready pod/client')
  const { out, err } = run(`kubectl exec client -- wget -T 2 -qO- ${url}`)
  return out + err
}

describe('a stand-in', () => {
  test('does not run in a world without image settings', () => {
    const target = cluster({ nodes: 1 })
    start(target, {})
    target.advance(10_000)
    expect(statusOf(target).state?.waiting?.reason).toMatch(/ImagePull/)
  })

  test.each([
    ['an HTTPS probe', { readinessProbe: { httpGet: { port: 8443, scheme: 'HTTPS' } } }],
    ['a TCP probe', { readinessProbe: { tcpSocket: { port: 99 } } }],
    ['a gRPC probe', { readinessProbe: { grpc: { port: 50_051 } } }],
    ['an exec probe', { readinessProbe: { exec: { command: ['sh', '-c', 'test -f /tmp/ready'] } } }],
    ['a shell command', { command: ['sh', '-c', './migrate && exec ./serve'] }],
    ['a postStart hook', { lifecycle: { postStart: { exec: { command: ['/bin/register'] } } } }],
    ['runAsNonRoot', { image: 'memcached:1.6', securityContext: { runAsNonRoot: true, readOnlyRootFilesystem: true } }],
    ['a digest', { image: `acme/web@sha256:${'a'.repeat(64)}` }],
    ['a locally built image', { image: 'my-app:dev', imagePullPolicy: 'Never' }],
  ])('becomes ready with %s', (_title, container) => {
    const target = configured()
    start(target, container, {
      imagePullSecrets: [{ name: 'missing' }],
      initContainers: [{ name: 'init', image: IMAGE }],
    })
    target.advance(30_000)
    expect(statusOf(target)).toMatchObject({ ready: true, restartCount: 0 })
  })

  test('completes in a Job', () => {
    const { run } = configured()
    run(`kubectl create job once --image=${IMAGE}`)
    expect(run('kubectl wait --for=condition=Complete job/once').code).toBe(0)
  })

  test('listens on the target port of a Service that selects its Pod', () => {
    const target = configured()
    target.run('kubectl create service clusterip web --tcp=80:3000')
    start(target, {})
    target.advance(10_000)
    expect(fetchFrom(target, 'web')).toContain('stand-in')
  })

  test('spends the time of a preStop sleep, then exits at once', () => {
    const target = configured()
    const preStop = { exec: { command: ['sh', '-c', 'sleep $DELAY; /app/drain'] } }
    start(target, { env: [{ name: 'DELAY', value: '10' }], lifecycle: { preStop } })
    target.advance(10_000)
    target.run('kubectl delete pod web --wait=false')
    target.advance(9000)
    expect(statusOf(target).state?.running).toBeDefined()
    target.advance(4000)
    expect(podOf(target)).toBeUndefined()
  })
})

describe('an image rule', () => {
  const match = 'registry.acme.example/*'

  test('makes a pull fail', () => {
    const target = configured({ match, pull: 'fails' })
    start(target, {})
    target.advance(10_000)
    expect(statusOf(target).state?.waiting?.reason).toMatch(/ImagePull/)
  })

  test.each([
    ['HTTP', HTTP],
    ['exec', { exec: { command: ['check'] }, periodSeconds: 2 }],
  ])('fails %s probes until start-up ends', (_title, readinessProbe) => {
    const target = configured({ match, startup: 20_000 })
    start(target, { readinessProbe })
    target.advance(19_000)
    expect(statusOf(target).ready).toBe(false)
    target.advance(7000)
    expect(statusOf(target).ready).toBe(true)
  })

  test('overrides a modelled image, which a short liveness probe then kills', () => {
    const target = configured({ match: 'docker.io/library/nginx:*', startup: 60_000 })
    start(target, { image: 'nginx:1.27', livenessProbe: { ...HTTP, httpGet: { port: 80 } } })
    target.advance(40_000)
    expect(statusOf(target).restartCount).toBeGreaterThan(0)
  })

  test('restricts the ports', () => {
    const target = configured({ match, listens: [9090] })
    start(target, { readinessProbe: HTTP })
    target.advance(30_000)
    expect(statusOf(target)).toMatchObject({ started: true, ready: false })
  })

  test.each([
    [{ exitAfter: 8000 }, 8000],
    ['ignore' as const, 30_000],
  ])('keeps the container running after SIGTERM: %j', (onSigterm, time) => {
    const target = configured({ match, onSigterm })
    start(target, {})
    target.advance(10_000)
    target.run('kubectl delete pod web --wait=false')
    target.advance(time - 1000)
    expect(statusOf(target).state?.running).toBeDefined()
    target.advance(4000)
    expect(podOf(target)).toBeUndefined()
  })

  test('gets the container OOM-killed above its memory limit', () => {
    const target = configured({ match, memoryBytes: 300 * 2 ** 20 })
    start(target, { resources: { limits: { memory: '256Mi' } } })
    target.advance(30_000)
    expect(statusOf(target).lastState?.terminated?.reason).toBe('OOMKilled')
  })

  test('sets the use that metrics show', () => {
    const target = configured({ match, memoryBytes: 300 * 2 ** 20, milliCpu: { idle: 50 } })
    target.run('kubectl apply -f add-ons/metrics-server.yaml')
    const patch = [{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value: '--kubelet-insecure-tls' }]
    target.run(`kubectl -n kube-system patch deployment metrics-server --type=json -p '${JSON.stringify(patch)}'`)
    start(target, {})
    target.advance(120_000)
    expect(target.run('kubectl top pod web').out).toMatch(/web +50m +300Mi/)
  })

  test('stretches start-up under a low CPU limit', () => {
    const target = configured({ match, startup: 10_000, milliCpu: { startup: 2000 } })
    start(target, { readinessProbe: HTTP, resources: { limits: { cpu: '500m' } } })
    target.advance(39_000)
    expect(statusOf(target).ready).toBe(false)
    target.advance(7000)
    expect(statusOf(target).ready).toBe(true)
  })

  test.each([
    ['with probes', { readinessProbe: HTTP, livenessProbe: HTTP }],
    ['without probes', {}],
  ])('ties readiness to a dependency, %s', (_title, container) => {
    const target = configured({ match, needs: ['db:5432'] })
    const readyAfter = (line: string) => {
      target.run(line)
      target.advance(20_000)
      return statusOf(target).ready
    }
    start(target, container)
    expect(readyAfter('kubectl create service clusterip db --tcp=5432')).toBe(false)
    expect(target.run('kubectl get events').out).toContain('cannot reach db:5432: connection refused')
    expect(readyAfter('kubectl run db --image=acme/db -l app=db')).toBe(true)
    expect(readyAfter('kubectl delete pod db')).toBe(false)
    expect(statusOf(target).restartCount).toBe(0)
  })
})
