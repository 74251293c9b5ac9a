/**
 * Mistakes that break real containers: a loopback listener, a volume above the image's VOLUME, and too little memory.
 * docs/images.md and docs/limitations.md say which real programs the expectations come from.
 */
import { describe, expect, test } from 'vitest'
import { type Cluster, cluster, clusterFrom } from '../../engine/index.ts'
import { output, type PodShape, pod, script } from './fixtures.ts'

const ENV = [
  { name: 'POSTGRES_PASSWORD', value: 'x' },
  { name: 'MYSQL_ROOT_PASSWORD', value: 'x' },
  { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
]

const base = cluster({ nodes: 1 })
base.apply(pod('client', { container: script('sleep 1d') }))

function earlierSession(): Cluster {
  const world = base.world()
  return clusterFrom({ ...world, server: { ...world.server, upgradedAt: { 9: world.now + 3_600_000 } } })
}

function started(container: object, shape: PodShape = {}, subject: Cluster = base.fork()): Cluster {
  subject.apply(pod('p', { labels: { app: 'p' }, container: { env: ENV, ...container }, ...shape }))
  subject.advance('1m')
  return subject
}

const withArgs = (image: string, args: string): object => ({ image, args: args.split(' ') })

const nginx = (directives: string): object => ({
  image: 'nginx:1.27-alpine',
  command: [
    'sh',
    '-c',
    `echo 'server { ${directives}; return 200 hi; }' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`,
  ],
})

const statusOf = ({ get }: Cluster) => get('pods', 'p')!.status.containerStatuses!.find(({ name }) => name === 'main')!

function lastExit(subject: Cluster) {
  const { state, lastState } = statusOf(subject)
  return state?.terminated ?? lastState?.terminated
}

describe('bind addresses', () => {
  /** Which of the kubelet, another Pod and a sidecar can connect. The sidecar uses localhost. */
  function clientsOf(container: object, port: number, subject: Cluster = base.fork(), shape: PodShape = {}): string {
    const initContainers = [{ name: 'sidecar', restartPolicy: 'Always', ...script('sleep 1d') }]
    started({ ...container, readinessProbe: { tcpSocket: { port } } }, { initContainers, ...shape }, subject)
    expect(lastExit(subject)).toBeUndefined()
    const connects = (from: string, host?: string): boolean =>
      subject.run(`kubectl exec ${from} -- nc -z ${host} ${port}`).code === 0
    return [
      statusOf(subject).ready && 'kubelet',
      connects('client', subject.get('pods', 'p')!.status.podIP) && 'pod',
      connects('p -c sidecar', 'localhost') && 'sidecar',
    ]
      .filter(Boolean)
      .join(' ')
  }
  const ALL = 'kubelet pod sidecar'

  test.each([
    [nginx('listen 127.0.0.1:80'), 80, 'sidecar'],
    [nginx('listen [::]:80'), 80, 'sidecar'],
    [nginx('listen [::]:80 ipv6only=off'), 80, ALL],
    [nginx('listen localhost:81; listen 80'), 80, ALL],
    [withArgs('python:3.12', 'python -m http.server -b localhost'), 8000, 'sidecar'],
    [withArgs('python:3.12', 'python -m http.server --bind ::'), 8000, ALL],
    [withArgs('redis:7', '--bind 127.0.0.1 -::1'), 6379, 'sidecar'],
    [withArgs('redis:7', '--bind $(POD_IP)'), 6379, 'kubelet pod'],
    [withArgs('redis:7', '--bind 127.0.0.1 $(POD_IP) -192.0.2.1'), 6379, ALL],
    [withArgs('postgres:17', '-c listen_addresses=localhost'), 5432, 'sidecar'],
    [withArgs('postgres:17', '-h 192.0.2.1,127.0.0.1'), 5432, 'sidecar'],
    [withArgs('mysql:8.4', '--bind-address=127.0.0.1'), 3306, 'sidecar'],
    [withArgs('mariadb:11.4', '--skip-networking=0'), 3306, ALL],
    [{ image: 'mongo:7', command: ['mongod'] }, 27_017, 'sidecar'],
    [withArgs('mongo:7', 'mongod'), 27_017, ALL],
    [withArgs('memcached:1.6', '-l 127.0.0.1'), 11_211, 'sidecar'],
    [withArgs('hashicorp/http-echo', '-listen=127.0.0.1:80 -text=a'), 80, 'sidecar'],
    [withArgs('hashicorp/http-echo', '-listen=:80 -text=a'), 80, ALL],
    [script('httpd -f -p 127.0.0.1:80 & sleep 1; httpd -f -p 81'), 80, 'sidecar'],
  ])('%j accepts connections to port %i from: %s', (container, port, clients) => {
    expect(clientsOf(container, port)).toBe(clients)
  })

  const POSTGRES = withArgs('postgres:17', '-c config_file=/etc/mysql/conf.d/a.cnf')

  test.each([
    ['max_connections = 50', POSTGRES, 5432, 'sidecar'],
    ["listen_addresses = '*' # all", POSTGRES, 5432, ALL],
    ['[mysqld]\nbind_address = 127.0.0.1', { image: 'mysql:8.4' }, 3306, 'sidecar'],
    ['[client]\nbind-address = 127.0.0.1', { image: 'mysql:8.4' }, 3306, ALL],
  ])('the configuration file %j', (text, container, port, clients) => {
    const subject = base.fork()
    subject.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' }, data: { 'a.cnf': text } })
    const volumeMounts = [{ name: 'c', mountPath: '/etc/mysql/conf.d' }]
    const volumes = [{ name: 'c', configMap: { name: 'c' } }]
    expect(clientsOf({ ...container, volumeMounts }, port, subject, { volumes })).toBe(clients)
  })

  test('a loopback listener refuses a Service, answers port-forward, and shows in netstat', () => {
    const subject = started(nginx('listen 127.0.0.1:80'))
    output(subject, 'kubectl expose pod p --port=80; kubectl port-forward p 8080:80 & sleep 5')
    expect(subject.run('kubectl exec client -- wget -qO- p').err).toContain('Connection refused')
    expect(output(subject, 'curl -s localhost:8080')).toContain('hi')
    expect(output(subject, 'kubectl exec p -- netstat -ltn').match(/\S+:80\b/g)).toEqual(['127.0.0.1:80'])
  })

  test.each([true, false])(
    'a probe of 127.0.0.1 reaches a loopback listener only with hostNetwork (%s)',
    (hostNetwork) => {
      const readinessProbe = { httpGet: { host: '127.0.0.1', port: 80 } }
      expect(statusOf(started({ ...nginx('listen 127.0.0.1:80'), readinessProbe }, { hostNetwork })).ready).toBe(
        hostNetwork,
      )
    },
  )

  test.each([
    nginx('listen 192.0.2.1:80'),
    withArgs('redis:7', '--bind 192.0.2.1'),
    withArgs('postgres:17', '-h 192.0.2.1'),
    withArgs('python:3.12', 'python -m http.server -b 192.0.2.1'),
    script('httpd -f -p 192.0.2.1:80'),
  ])('%j cannot bind an address that the Pod does not have', (container) => {
    const subject = started(container)
    expect(lastExit(subject)?.exitCode).toBe(1)
    expect(output(subject, 'kubectl logs p')).toContain('Cannot assign requested address')
  })

  test('a session before version 9 replays without them', () => {
    expect(clientsOf(withArgs('redis:7', '--bind 127.0.0.1'), 6379, earlierSession())).toBe(ALL)
  })
})

describe("an image's VOLUME", () => {
  const DISK = { volumes: [{ name: 'disk', hostPath: { path: '/mnt/disk' } }] }
  const mounting = (image: string, mountPath: string): object => ({
    image,
    volumeMounts: [{ name: 'disk', mountPath }],
  })

  function keepsFiles(container: object, directory: string, subject: Cluster = base.fork()): boolean {
    started(container, DISK, subject)
    output(
      subject,
      `kubectl exec p -- touch ${directory}/mark && kubectl exec p -- ls ${directory}/mark && kubectl delete pod p`,
    )
    return output(started(container, DISK, subject), `kubectl exec p -- ls ${directory}`).includes('mark')
  }

  test.each([
    ['postgres:17', '/var/lib/postgresql', '/var/lib/postgresql/data', false],
    ['postgres:17', '/var/lib/postgresql', '/var/lib/postgresql', true],
    ['postgres:17', '/var/lib/postgresql/data/', '/var/lib/postgresql/data', true],
    ['postgres:18', '/var/lib/postgresql', '/var/lib/postgresql/18/docker', true],
    ['mysql:8.4', '/var/lib', '/var/lib/mysql', false],
    ['mongo:7', '/data', '/data/db', false],
    ['rabbitmq:4', '/var/lib', '/var/lib/rabbitmq', false],
    ['wordpress:6', '/var/www', '/var/www/html', false],
  ])('%s with a volume at %s keeps the files of %s: %s', (image, mountPath, directory, isKept) => {
    expect(keepsFiles(mounting(image, mountPath), directory)).toBe(isKept)
  })

  test('is lost when the container restarts', () => {
    const livenessProbe = { exec: { command: ['test', '!', '-e', '/var/lib/mysql/mark'] } }
    const subject = started({ ...mounting('mysql:8.4', '/var/lib'), livenessProbe }, DISK)
    output(subject, 'kubectl exec p -- touch /var/lib/mysql/mark')
    subject.advance('5m')
    expect(statusOf(subject)).toMatchObject({ ready: true, restartCount: 1 })
  })

  test('PostgreSQL 18 refuses a mount at the former data directory', () => {
    const subject = started(mounting('postgres:18', '/var/lib/postgresql/data'), DISK)
    expect(lastExit(subject)?.exitCode).toBe(1)
    expect(output(subject, 'kubectl logs p')).toContain('(unused mount/volume)')
  })

  test.each(['/var/lib/postgresql', '/var/lib/postgresql/data'])(
    'a session before version 9 keeps the data with a volume at %s',
    (path) => {
      expect(keepsFiles(mounting('postgres:18', path), '/var/lib/postgresql/data', earlierSession())).toBe(true)
    },
  )
})

describe('memory limits', () => {
  const limit = (memory: string) => ({ resources: { limits: { memory } } })

  test.each([
    ['256m', /FailedMount.*"kube-api-access-\w{5}".*no space left on device/],
    ['512', /FailedMount.*no space left on device/],
    ['1Mi', /FailedCreatePodSandBox.*memory limit too low/],
  ])('%s is too low to set up the Pod', (memory, event) => {
    const subject = started(limit(memory))
    expect(statusOf(subject).state?.waiting?.reason).toBe('ContainerCreating')
    expect(output(subject, 'kubectl events')).toMatch(event)
  })

  test('only the container fails if another one has no limit', () => {
    const subject = started(limit('256m'), { initContainers: [{ name: 'init', ...script('true') }] })
    expect(lastExit(subject)).toMatchObject({ reason: 'StartError', exitCode: 128 })
  })

  test.each([
    ['mysql:8.4', '256Mi', '512Mi'],
    ['mariadb:10.11', '64Mi', '128Mi'],
    ['postgres:15', '8Mi', '40Mi'],
    ['mongo:8', '32Mi', '256Mi'],
    ['redis:7', '2Mi', '4Mi'],
  ])('%s is OOM-killed with %s, and starts with %s', (image, low, enough) => {
    expect(lastExit(started({ image, ...limit(low) }))).toMatchObject({ reason: 'OOMKilled', exitCode: 137 })
    expect(statusOf(started({ image, ...limit(enough) }))).toMatchObject({ ready: true, restartCount: 0 })
  })

  test("the Pod's own limit counts, and so does a server that a script starts", () => {
    expect(lastExit(started({ image: 'mysql:8.4' }, limit('16Mi')))?.reason).toBe('OOMKilled')
    expect(lastExit(started({ ...script('exec mysqld'), image: 'mysql:8.4', ...limit('16Mi') }))?.exitCode).toBe(137)
  })

  test('a limit of 0, or a low one for a shell in the image of a database, is enough', () => {
    expect(statusOf(started({ image: 'mysql:8.4', ...limit('0') })).ready).toBe(true)
    expect(statusOf(started({ ...script('sleep 1d'), image: 'mysql:8.4', ...limit('16Mi') })).ready).toBe(true)
  })

  test('a session before version 9 replays with any limit', () => {
    expect(statusOf(started({ image: 'mysql:8.4', ...limit('256m') }, {}, earlierSession())).ready).toBe(true)
  })
})
