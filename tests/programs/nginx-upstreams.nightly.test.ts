/** How nginx finds its upstream servers. The expected values are those of nginx 1.31.1 with a DNS server whose records changed. */
import { expect, test } from 'vitest'
import { app } from '../../engine/cluster/traffic/graph/fixtures.ts'
import { type Cluster, cluster, clusterFrom } from '../../engine/index.ts'
import { summarize } from '../../engine/traffic/statistics.ts'
import { provenChain } from '../diagnosis/evidence.ts'
import { sessionCluster } from './session-cluster.ts'

const DOMAIN = 'default.svc.cluster.local'
const RESOLVER = 'resolver kube-dns.kube-system.svc.cluster.local'

const variable = (host: string, resolver = RESOLVER): string => `${resolver}; set $u ${host}; proxy_pass http://$u;`

const LOCATIONS = {
  literal: 'proxy_pass http://api/;',
  group: 'proxy_pass http://group/;',
  resolve: 'proxy_pass http://following/;',
  'short-resolve': 'proxy_pass http://short/;',
  variable: variable(`api.${DOMAIN}`),
  valid: variable(`api.${DOMAIN}.`, `${RESOLVER} valid=1h`),
  same: variable('api'),
  short: variable('api:81'),
  'other-cluster': variable(`api.${DOMAIN}`, 'resolver 10.0.0.10'),
  docker: variable(`pods.${DOMAIN}`, 'resolver 127.0.0.11'),
  public: variable(`pods.${DOMAIN}`, 'resolver 8.8.8.8'),
  outside: variable('api.example.com'),
  pods: 'proxy_pass http://pods/;',
  weighted: 'proxy_pass http://weighted/;',
  alias: 'proxy_pass http://listed:81/;',
}

const CONFIG = `upstream group { server api; }
  upstream following { zone a 64k; ${RESOLVER}; server api.${DOMAIN} resolve; }
  upstream short { zone b 64k; ${RESOLVER}; server api resolve; }
  upstream weighted { server 127.0.0.1:81 weight=3; server 127.0.0.1:82; }
  server { listen 81; return 200 a; }
  server { listen 82; return 200 b; }
  server { listen 80; ${Object.entries(LOCATIONS)
    .map(([path, directives]) => `location /${path} { ${directives} }`)
    .join('\n')} }`

const configured = (name: string, config: string, replicas = 1, image = 'nginx'): readonly object[] => [
  { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { 'default.conf': config } },
  ...app(name, {
    replicas,
    container: { image, volumeMounts: [{ name: 'config', mountPath: '/etc/nginx/conf.d' }] },
    pod: {
      volumes: [{ name: 'config', configMap: { name } }],
      hostAliases: [{ ip: '127.0.0.1', hostnames: ['listed'] }],
    },
  }),
]

function after(running: Cluster, ...lines: readonly string[]): Cluster {
  for (const line of lines) running.run(line)
  running.advance('40s')
  return running
}

const base = cluster()
base.apply(configured('api', 'server { return 200 $hostname; }', 3))
after(base, 'kubectl expose deployment api --name=pods --port=80 --cluster-ip=None')
base.apply(configured('web', CONFIG))
const started = after(base, 'kubectl run client --image=busybox:1.37 -- sleep 99999').world()

const IN_WEB = 'kubectl exec deployment/web --'
const RECREATE = ['kubectl delete service api', 'kubectl create service clusterip api --tcp=80 --clusterip=10.96.7.2']
const recreated = after(clusterFrom(started), ...RECREATE).world()

const bodies = (running: Cluster, path: string, count: number): readonly string[] =>
  Array.from({ length: count }, () => running.run(`${IN_WEB} curl -s -m 200 localhost/${path}`).out)

const isServed = (running: Cluster, path: string): boolean => bodies(running, path, 1)[0]!.startsWith('api-')

function errorRate(running: Cluster, path: string): number {
  running.act({
    type: 'traffic/started',
    source: { name: 'users', url: `http://web/${path}`, rate: 10, timeout: 1000 },
  })
  running.advance('5s')
  const { traffic, now } = running.world()
  return summarize(traffic, 'users', now - 1000, now).errorRate
}

const rootCause = (running: Cluster, path: string): object | undefined =>
  provenChain(running.world(), {
    type: 'request',
    url: `http://web/${path}`,
    from: { resource: 'pods', kind: 'Pod', namespace: 'default', name: 'client' },
  }).at(-1)?.cause

test.each([
  ['literal', false],
  ['group', false],
  ['same', false],
  ['variable', true],
  ['other-cluster', true],
  ['resolve', true],
])('/%s follows a recreated Service: %s', (path, follows) => {
  const running = clusterFrom(started)
  expect(isServed(running, path)).toBe(true)
  after(running, ...RECREATE)
  expect(isServed(running, path)).toBe(follows)
  const stale = { type: 'upstream-address-stale', host: 'api', addresses: ['10.96.7.2'] }
  expect(rootCause(running, path)).toEqual(follows ? undefined : expect.objectContaining(stale))
  expect(errorRate(running, path)).toBeCloseTo(follows ? 0 : 1)
  after(running, `${IN_WEB} nginx -s reload`)
  expect(isServed(running, path)).toBe(true)
})

test('an answer is cached for as long as it is valid', () => {
  const running = clusterFrom(started)
  expect(isServed(running, 'valid')).toBe(true)
  expect(isServed(after(running, ...RECREATE), 'valid')).toBe(false)
  running.advance('1h')
  expect(isServed(running, 'valid')).toBe(true)
})

test('a literal name needs no DNS after the start', () => {
  const running = after(clusterFrom(started), 'kubectl scale deployment coredns -n kube-system --replicas=0')
  expect([isServed(running, 'literal'), isServed(running, 'variable')]).toEqual([true, false])
  expect(errorRate(running, 'literal')).toBe(0)
})

test('a reload fails while the name is missing, and why names the Service', () => {
  const running = after(clusterFrom(started), RECREATE[0]!)
  expect(running.run(`${IN_WEB} nginx -s reload`).err).toContain('host not found in upstream "api"')
  expect(rootCause(running, 'literal')).toMatchObject({ type: 'name-of-no-service' })
})

test.each([
  ['short', 'api could not be resolved (3: Host not found)'],
  ['short-resolve', 'api could not be resolved (3: Host not found)'],
  ['public', 'could not be resolved (3: Host not found)'],
  ['docker', 'could not be resolved (110: Operation timed out)'],
])('/%s fails with %s', (path, message) => {
  const running = clusterFrom(started)
  expect(bodies(running, path, 1)[0]).toContain('502 Bad Gateway')
  expect(running.run('kubectl logs deployment/web').out).toContain(message)
  expect(errorRate(running, path)).toBeCloseTo(1)
})

test('why gives the full name for a short one', () =>
  expect(rootCause(clusterFrom(started), 'short')).toMatchObject({
    type: 'upstream-name-not-qualified',
    fullName: `api.${DOMAIN}`,
  }))

test('traffic assumes that a host outside the cluster exists', () =>
  expect(errorRate(clusterFrom(started), 'outside')).toBe(0))

test('servers take turns by their weights, and a name may be in /etc/hosts', () => {
  const running = clusterFrom(started)
  expect(bodies(running, 'weighted', 8).join('')).toBe('aabaaaba')
  expect(bodies(running, 'alias', 1)).toEqual(['a'])
})

test('an earlier session replays without weights', () => {
  const answers = (weight: number): readonly string[] => {
    const running = sessionCluster(true)
    const config = `upstream u { server 127.0.0.1:81 weight=${weight}; server 127.0.0.1:82; }
      server { listen 81; return 200 a; } server { listen 82; return 200 b; }
      server { listen 80; location / { proxy_pass http://u; } }`
    running.apply(configured('web', config))
    return bodies(after(running), '', 12)
  }
  const even = answers(1)
  expect(new Set(even)).toEqual(new Set(['a', 'b']))
  expect(answers(1000)).toEqual(even)
})

test('the Pods of a headless Service take turns, and a new one gets no request', () => {
  const running = clusterFrom(started)
  const pods = bodies(running, 'pods', 3)
  expect(new Set(pods).size).toBe(3)
  expect(bodies(running, 'pods', 3)).toEqual(pods)
  after(running, `kubectl delete pod ${pods[0]}`)
  expect(new Set(bodies(running, 'pods', 6))).toEqual(new Set(pods.slice(1)))
  expect(rootCause(running, 'pods')).toMatchObject({ type: 'upstream-address-stale', host: 'pods' })
  expect(errorRate(clusterFrom(running.world()), 'pods')).toBeCloseTo(1 / 3, 1)
  after(running, 'kubectl rollout restart deployment api')
  expect(isServed(running, 'pods')).toBe(false)
  expect(errorRate(running, 'pods')).toBeCloseTo(1)
})

test('a server that has failed is skipped for ten seconds', () => {
  const running = cluster()
  const config =
    'upstream u { server 127.0.0.1:81; server 127.0.0.1:82; } server { location / { proxy_pass http://u; } }'
  running.apply(configured('web', config))
  const errors = (): readonly string[] =>
    running.run('kubectl logs deployment/web').out.match(/Connection refused|no live upstreams/g) ?? []
  bodies(after(running), '', 2)
  bodies(after(running), '', 1)
  const refused = ['Connection refused', 'Connection refused']
  expect(errors()).toEqual([...refused, 'no live upstreams', ...refused])
})

test('an nginx that an earlier version saved, without addresses, follows DNS until its reload', () => {
  const running = clusterFrom(recreated)
  expect(isServed(running, 'literal')).toBe(false)
  const earlier = JSON.stringify(recreated).replaceAll(/,\\"addresses\\":\[[^\]]*\]/g, '')
  expect(isServed(clusterFrom(JSON.parse(earlier)), 'literal')).toBe(true)
})

test.each([
  ['nginx', `${RESOLVER}; upstream u { server a resolve; }`, 'to be in shared memory'],
  ['nginx', 'upstream u { zone u 64k; server a resolve; }', 'no resolver defined to resolve names at run time'],
  ['nginx:1.26', `${RESOLVER}; upstream u { zone u 64k; server a resolve; }`, 'invalid parameter "resolve"'],
  ['nginx', 'resolver nothing;', 'host not found in resolver "nothing"'],
  ['nginx', 'resolver valid=1s;', 'no name servers defined'],
])('%s does not start with %s', (image, config, message) => {
  const running = cluster()
  running.apply(configured('web', config, 1, image))
  expect(after(running).run('kubectl logs deployment/web').out).toContain(message)
})
