/** What hangs, delays, outages and reclaims do to a cluster, observed through the library. */
import { describe, expect, test } from 'vitest'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { type Cluster, cluster, clusterFrom, type Fault } from '../../engine/index.ts'
import { targetsOf } from '../../engine/search/faults/catalogue.ts'

const base = cluster({ nodes: 2 })
base.act({
  type: 'images/configured',
  settings: { unknownImages: 'stand-in', rules: [{ match: 'acme/needy', needs: ['web:80'] }] },
})

const NGINX = 'image: "nginx:1.27"'

const pod = (name: string, container: string, node = 'node-2'): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {nodeName: ${node}, containers: [{name: main, ${container}}]}}`

const SERVICE =
  '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}'

function running(...manifests: readonly string[]): Cluster {
  const k8s = base.fork()
  for (const manifest of manifests) k8s.apply(manifest)
  k8s.advance('1m')
  return k8s
}

const serving = running(pod('web', NGINX), SERVICE, pod('far', NGINX, 'node-1'), pod('near', NGINX))

const statusOf = (k8s: Cluster, name = 'web') => k8s.get('pod', name)!.status.containerStatuses![0]!

/** The exit code of curl, and the whole seconds that it took. */
function curl(k8s: Cluster, from: string, options = ''): readonly [number, number] {
  const start = k8s.world().now
  const { code } = k8s.run(`kubectl exec ${from} -- curl ${options} http://web/`)
  return [code, Math.floor((k8s.world().now - start) / 1000)]
}

describe('ContainerHang', () => {
  const HANG: Fault = { fault: 'ContainerHang', target: 'web', duration: '2m' }

  test.each([
    ['nginx:1.27', 'httpGet: {port: 80}', false],
    ['nginx:1.27', 'tcpSocket: {port: 80}', true],
    ['nginx:1.27', 'exec: {command: [curl, localhost]}', false],
    ['nginx:1.27', 'exec: {command: [cat, /etc/hosts]}', true],
    ['nginx:1.27-alpine', 'exec: {command: [nc, -z, localhost, "80"]}', true],
    ['redis:7', 'exec: {command: [redis-cli, ping]}', false],
    ['postgres:17', 'exec: {command: [sh, -c, "pg_isready -U postgres"]}', false],
    ['acme/app', 'exec: {command: [/healthcheck]}', false],
    ['acme/app', 'exec: {command: [cat, /tmp/healthy]}', true],
    ['acme/app', 'exec: {command: [/bin/sh, -ec, "ps aux 2>&1 | grep java || exit 1"]}', true],
    ['acme/app', 'exec: {command: [sh, -c, "test -f /ready && curl localhost"]}', false],
    ['acme/app', 'exec: {command: [sh, -c, "test $(find /heartbeat -mmin -1)"]}', false],
    ['acme/app', 'grpc: {port: 9000}', false],
  ])('%s with the probe %s stays ready: %s', (image, probe, staysReady) => {
    const k8s = running(
      pod('web', `image: "${image}", env: [{name: POSTGRES_PASSWORD, value: a}], readinessProbe: {${probe}}`),
    )
    expect(statusOf(k8s).ready).toBe(true)
    k8s.inject(HANG)
    k8s.advance('1m')
    expect(statusOf(k8s).ready).toBe(staysReady)
    k8s.advance('80s')
    expect(statusOf(k8s)).toMatchObject({ ready: true, restartCount: 0 })
  })

  test('a request times out, or waits until the longest hang ends', () => {
    const k8s = serving.fork()
    k8s.inject({ ...HANG, duration: '20.9s' })
    k8s.inject({ ...HANG, duration: '1s' })
    expect(curl(k8s, 'far', '-m 5')).toEqual([28, 5])
    expect(curl(k8s, 'far')).toEqual([0, 15])
  })

  test('a liveness probe cures it, after the whole grace period', () => {
    const k8s = running(pod('web', `${NGINX}, livenessProbe: {httpGet: {port: 80}}`), SERVICE)
    k8s.inject({ ...HANG, duration: '1h' })
    k8s.advance('45s')
    expect(statusOf(k8s).restartCount).toBe(0)
    k8s.advance('5m')
    expect(statusOf(k8s)).toMatchObject({ restartCount: 1, lastState: { terminated: { exitCode: 137 } } })
    expect(curl(k8s, 'web')).toEqual([0, 0])
  })

  test('the stop signal is handled when it ends', () => {
    const k8s = serving.fork()
    k8s.inject({ ...HANG, duration: '15s' })
    k8s.run('kubectl delete pod web --wait=false')
    k8s.advance('12s')
    expect(k8s.get('pod', 'web')).toBeDefined()
    k8s.advance('8s')
    expect(k8s.get('pod', 'web')).toBeUndefined()
  })

  test('a script pauses, and then continues', () => {
    const k8s = running(pod('web', 'image: busybox, command: [sh, -c, "while true; do echo a; sleep 10; done"]'))
    k8s.inject(HANG)
    const before = k8s.run('kubectl logs web').out
    k8s.advance('110s')
    expect(k8s.run('kubectl logs web').out).toBe(before)
    k8s.advance('25s')
    expect(k8s.run('kubectl logs web').out).toBe(`${before}a\na\n`)
  })
})

describe('NetworkDelay', () => {
  test.each([
    ['web', 3, 3],
    ['far', 3, 0],
    ['app notin (far, near)', 3, 3],
    ['node-2', 3, 0],
  ])('on %s delays a request from another node by %ds, and a local one by %ds', (target, far, near) => {
    const k8s = serving.fork()
    k8s.inject({ fault: 'NetworkDelay', target, delay: '3s', duration: '1m' })
    expect(curl(k8s, 'far')).toEqual([0, far])
    expect(curl(k8s, 'near')).toEqual([0, near])
  })

  test.each(['httpGet', 'tcpSocket', 'grpc'])('fails a %s probe only on a Pod, and beyond its timeout', (probe) => {
    const start = running(pod('web', `image: acme/app, readinessProbe: {${probe}: {port: 80}}`))
    const staysReady = (target: string, delay: string): boolean => {
      const k8s = start.fork()
      k8s.inject({ fault: 'NetworkDelay', target, delay, duration: '2m' })
      k8s.advance('1m')
      return statusOf(k8s).ready
    }
    expect([staysReady('web', '2s'), staysReady('web', '200ms'), staysReady('node-2', '2s')]).toEqual([
      false,
      true,
      true,
    ])
  })
})

describe('DnsOutage', () => {
  test.each(['two-nodes', 'cloud', 'control-plane'])('makes lookups time out in the preset %s', (preset) => {
    const k8s = clusterFrom(presetWorld(preset, 1)!)
    k8s.apply([pod('web', NGINX), pod('near', NGINX), SERVICE].join('\n---\n'))
    k8s.advance('30s')
    k8s.inject({ fault: 'DnsOutage', target: 'dns', duration: '8s' })
    expect(curl(k8s, 'near')).toEqual([6, 10])
    expect(curl(k8s, 'near')).toEqual([0, 0])
  })

  test.each<Fault>([
    { fault: 'DnsOutage', target: 'dns' },
    { fault: 'ContainerHang', target: 'k8s-app=kube-dns', all: true },
  ])('$fault on $target makes a container that needs a name unready', (fault) => {
    const k8s = running(pod('web', NGINX), SERVICE, pod('client', 'image: acme/needy'))
    k8s.inject(fault)
    k8s.advance('8s')
    expect(statusOf(k8s, 'client').ready).toBe(false)
    k8s.advance('8s')
    expect(statusOf(k8s, 'client').ready).toBe(true)
  })
})

describe('RegistryOutage', () => {
  test.each([
    ['all', 'IfNotPresent', 'node-2', true],
    ['all', 'IfNotPresent', 'node-1', false],
    ['docker.io', 'Always', 'node-2', false],
    ['ghcr.io', 'Always', 'node-1', true],
  ])('of %s lets a Pod with %s start on %s: %s', (target, policy, node, starts) => {
    const k8s = running(pod('first', NGINX))
    k8s.inject({ fault: 'RegistryOutage', target, duration: '1m' })
    k8s.apply(pod('web', `${NGINX}, imagePullPolicy: ${policy}`, node))
    k8s.advance('50s')
    expect(statusOf(k8s).ready).toBe(starts)
  })

  test('keeps a container with Always from restarting, and the back-off outlasts it', () => {
    const k8s = running(pod('web', 'image: nginx'))
    k8s.inject({ fault: 'RegistryOutage', target: 'all', duration: '7m' })
    k8s.inject({ fault: 'ContainerCrash', target: 'web' })
    k8s.advance('8m')
    expect(statusOf(k8s).ready).toBe(false)
    expect(k8s.run('kubectl get events').out).toContain(
      'unexpected status from HEAD request to https://registry-1.docker.io/v2/library/nginx/manifests/latest: 503 Service Unavailable',
    )
    k8s.advance('5m')
    expect(statusOf(k8s)).toMatchObject({ ready: true, restartCount: 1 })
  })
})

describe('SpotReclaim', () => {
  const RECLAIM: Fault = { fault: 'SpotReclaim', target: 'node-2', notice: '30s', duration: '2m' }
  const namesOf = (k8s: Cluster, resource: string): readonly string[] =>
    k8s.run(`kubectl get ${resource} -o jsonpath={.items[*].metadata.name}`).out.trim().split(' ')

  test('respects a budget only during the notice, and the replacement has no images', () => {
    const k8s = serving.fork()
    k8s.run('kubectl create pdb web --selector=app=web --min-available=1')
    k8s.advance('5s')
    k8s.inject(RECLAIM)
    k8s.advance('25s')
    expect(namesOf(k8s, 'pods')).toEqual(['far', 'web'])
    expect(curl(k8s, 'far')[0]).toBe(0)
    k8s.advance('6s')
    expect(curl(k8s, 'far', '-m 2')[0]).not.toBe(0)
    k8s.advance('100s')
    expect(namesOf(k8s, 'nodes')).toEqual(['node-1'])
    k8s.advance('1m')
    expect(namesOf(k8s, 'nodes')).toEqual(['node-1', 'node-3'])
    expect(namesOf(k8s, 'pods')).toEqual(['far'])
    expect(JSON.stringify(k8s.get('node', 'node-3'))).not.toContain('nginx')
  })

  test('a generated partition leaves out the removed node', () => {
    const k8s = serving.fork()
    k8s.inject(RECLAIM)
    k8s.advance('4m')
    expect(targetsOf(k8s.world(), 'NetworkPartition')).toEqual(['node-1 node-3'])
  })

  test('without notice, nothing is evicted', () => {
    const k8s = serving.fork()
    k8s.inject({ ...RECLAIM, notice: '0s' })
    k8s.advance('20s')
    expect(k8s.get('pod', 'web')!.metadata.deletionTimestamp).toBeUndefined()
    expect(curl(k8s, 'far', '-m 2')[0]).not.toBe(0)
  })

  test.each([
    ['10s', 'node-2'],
    ['31s', 'node-3'],
  ])('healing after %s leaves %s schedulable', (time, node) => {
    const k8s = serving.fork()
    k8s.inject(RECLAIM)
    k8s.advance(time)
    k8s.act({ type: 'faults/healed' })
    k8s.advance('30s')
    expect(k8s.run(`kubectl get node ${node}`).out).toMatch(/ Ready /)
    k8s.advance('5m')
    expect(namesOf(k8s, 'nodes')).toEqual(['node-1', node])
  })

  test.each(['cloud', 'control-plane'])('the replacement runs Pods in the preset %s', (preset) => {
    const k8s = clusterFrom(presetWorld(preset, 1)!)
    const before = namesOf(k8s, 'nodes')
    k8s.inject({ ...RECLAIM, duration: '10s' })
    k8s.advance('2m')
    const [added] = namesOf(k8s, 'nodes').filter((name) => !before.includes(name))
    k8s.apply([pod('web', NGINX, added), SERVICE, pod('far', NGINX, 'node-1')].join('\n---\n'))
    k8s.advance('30s')
    expect(namesOf(k8s, 'nodes')).not.toContain('node-2')
    expect(curl(k8s, 'far')).toEqual([0, 0])
  })
})

test('faults/healed ends hangs, delays and outages', () => {
  const k8s = serving.fork()
  k8s.inject({ fault: 'ContainerHang', target: 'web', duration: '1h' })
  k8s.inject({ fault: 'NetworkDelay', target: 'web', delay: '5s', duration: '1h' })
  k8s.inject({ fault: 'DnsOutage', target: 'dns', duration: '1h' })
  k8s.inject({ fault: 'RegistryOutage', target: 'all', duration: '1h' })
  k8s.act({ type: 'faults/healed' })
  expect(k8s.world().faults).toEqual(serving.world().faults)
  expect(curl(k8s, 'far')).toEqual([0, 0])
})

test('ContainerCrash kills only the container that it names', () => {
  const k8s = running(pod('web', `${NGINX}}, {name: proxy, image: acme/proxy`))
  k8s.inject({ fault: 'ContainerCrash', target: 'web', container: 'proxy' })
  k8s.advance('20s')
  expect(k8s.get('pod', 'web')!.status.containerStatuses).toMatchObject([{ restartCount: 0 }, { restartCount: 1 }])
})

test.each<readonly [Fault, string]>([
  [{ fault: 'ContainerHang', target: 'web', container: 'mian' }, 'no Pod default/web that has a container "mian"'],
  [{ fault: 'NodeCrash', target: 'node-1', delay: '1s' }, '"delay" has no effect with NodeCrash'],
  [{ fault: 'NodeCrash', target: 'zone=x', all: true }, 'no node with the labels zone=x'],
  [{ fault: 'NodeCrash', target: 'node-1', all: true }, '"all" needs a label selector'],
  [{ fault: 'NetworkDelay', target: 'web', delay: -1 }, '"delay" must be'],
  [{ fault: 'RegistryOutage', target: 'docker.oi' }, 'Did you mean "docker.io"'],
])('inject rejects %j', (fault, message) => expect(() => serving.fork().inject(fault)).toThrow(message))
