import { describe, expect, test } from 'vitest'
import { expectEvidenceToShow } from '../../../tests/diagnosis/evidence.ts'
import { cluster } from '../../index.ts'
import { diagnose } from '../diagnose.ts'
import { rootOf } from '../model/chain.ts'
import { answerOf } from '../text/answer.ts'

const pod = (name, container, spec = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: { containers: [{ name: 'main', image: 'busybox:1.37', ...container }], ...spec },
})
const data = (kind, name, values) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  [kind === 'Secret' ? 'stringData' : 'data']: values,
})
const service = (name, app, port) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { selector: { app }, ports: [{ port }] },
})
const script = (line) => ({ command: ['sh', '-c', line] })
const env = (values) => Object.entries(values).map(([name, value]) => ({ name, value }))
const fromConfig = { volumes: [{ name: 'config', configMap: { name: 'config' } }] }
const mountAt = (mountPath, more = {}) => ({ volumeMounts: [{ name: 'config', mountPath, ...more }] })

function started(...groups) {
  const k = cluster()
  for (const objects of groups) {
    k.apply(objects)
    k.advance('45s')
  }
  return k
}

function chainsIn(k) {
  const chains = diagnose(k.world(), { type: 'cluster' })
  for (const chain of chains) expectEvidenceToShow(k.world(), chain)
  return chains
}

const rootIn = (k) => rootOf(chainsIn(k)[0])

describe('files', () => {
  const config = data('ConfigMap', 'config', { 'app.ini': 'a=1' })
  const reads = script('cat /etc/app/app.ini && sleep infinity')

  test.each([
    ['app-sub-path-not-a-key', 'Pod', { ...reads, ...mountAt('/etc/app/app.ini', { subPath: 'app.conf' }) }],
    ['app-volume-in-place-of-file', 'Pod', { ...reads, ...mountAt('/etc/app/app.ini') }],
    ['app-mounted-elsewhere', 'Pod', { ...reads, ...mountAt('/config') }],
    ['app-file-not-a-key', 'ConfigMap', { ...script('cat /etc/app/app.conf'), ...mountAt('/etc/app') }],
    ['app-read-only-mount', 'Pod', { ...script('touch /etc/app/lock'), ...mountAt('/etc/app') }],
    ['app-read-only-root', 'Pod', { ...script('touch /tmp/x'), securityContext: { readOnlyRootFilesystem: true } }],
    ['app-file-permission', 'Pod', { ...script('touch /etc/x'), securityContext: { runAsUser: 1000 } }],
  ])('%s', (type, kind, container) =>
    expect(rootIn(started([config, pod('app', container, fromConfig)]))).toMatchObject({
      cause: { type },
      object: { kind },
    }),
  )

  test('a path that is the value of a Secret is never shown', () => {
    const secret = data('Secret', 'paths', { FILE: '/etc/app/correct-horse' })
    const container = { ...script('cat $FILE'), envFrom: [{ secretRef: { name: 'paths' } }], ...mountAt('/etc/app') }
    const chains = chainsIn(started([config, secret, pod('app', container, fromConfig)]))
    expect(chains).not.toEqual([])
    expect(JSON.stringify(chains)).not.toContain('horse')
  })

  const nginx = pod('web', { image: 'nginx:1.27', ...mountAt('/etc/nginx/conf.d') }, fromConfig)
  const site = (line) => data('ConfigMap', 'config', { 'default.conf': `server {\n  listen 80;\n  ${line}\n}\n` })

  test('a line that nginx rejects, until it is corrected', () => {
    const k = started([site('rooot /srv;'), nginx])
    expect(rootIn(k)).toMatchObject({
      cause: { type: 'app-config-invalid', key: 'default.conf', line: 3 },
      object: { kind: 'ConfigMap', name: 'config' },
    })
    k.apply(site('root /srv;'))
    expect(rootIn(k).cause.type).toBe('app-config-changed-since-exit')
  })

  test('an upstream that no Service has', () =>
    expect(rootIn(started([site('location / { proxy_pass http://api; }'), nginx]))).toMatchObject({
      cause: { type: 'app-unknown-host', host: 'api' },
      object: { kind: 'ConfigMap' },
    }))

  test('a page that a web server does not have is no problem', () => {
    const k = started([site('root /srv;'), nginx])
    expect(k.run('kubectl exec web -- curl -s localhost/missing').out).toContain('404')
    expect(chainsIn(k)).toEqual([])
  })
})

describe('variables', () => {
  test.each([
    ['mysql:8.4', { MYSQL_ROOT_PASWORD: 'x' }, { variable: 'MYSQL_ROOT_PASSWORD', similar: 'MYSQL_ROOT_PASWORD' }],
    ['postgres:17', {}, { variable: 'POSTGRES_PASSWORD' }],
  ])('%s needs a password', (image, values, cause) =>
    expect(rootIn(started([pod('db', { image, env: env(values) })])).cause).toMatchObject({
      type: 'app-variable-missing',
      ...cause,
    }),
  )

  test('a service link in place of a setting', () => {
    const cache = [pod('cache', { image: 'redis:7' }), service('cache', 'cache', 6379)]
    const k = started(cache, [pod('app', script('echo "bad port $CACHE_PORT"; exit 1'))])
    expect(rootIn(k).cause).toMatchObject({ type: 'app-service-link', variable: 'CACHE_PORT', service: 'cache' })
  })

  test('an override is a problem only if the program rejects its value', () => {
    const settings = { envFrom: [{ configMapRef: { name: 'config' } }], env: env({ MODE: 'turbo' }) }
    const withScript = (line) =>
      started([data('ConfigMap', 'config', { MODE: 'safe' }), pod('app', { ...settings, ...script(line) })])
    expect(rootIn(withScript('echo "unknown mode $MODE"; exit 1')).cause.type).toBe('app-variable-overridden')
    expect(chainsIn(withScript('echo "mode $MODE"; sleep infinity'))).toEqual([])
  })

  test('a token that is not mounted', () => {
    const reads = script('cat /var/run/secrets/kubernetes.io/serviceaccount/token')
    const k = started([pod('app', reads, { automountServiceAccountToken: false })])
    expect(rootIn(k).cause.type).toBe('app-token-not-mounted')
  })
})

describe('connections', () => {
  const polls = pod('client', script('while true; do wget -q -T 2 -O /dev/null http://web; sleep 10; done'))
  const web = pod('web', { image: 'nginx:1.27' })

  test('a failure in the log counts only while it lasts', () => {
    const k = started([polls, web])
    expect(chainsIn(k)[0].map(({ cause }) => cause.type)).toContain('app-connection-fails')
    k.apply(service('web', 'web', 80))
    k.advance('15s')
    expect(k.logs('client')).toContain('bad address')
    expect(chainsIn(k)).toEqual([])
  })

  test('an address that the program never reads is no problem', () =>
    expect(chainsIn(started([pod('app', { ...script('sleep infinity'), env: env({ DB_HOST: 'db' }) })]))).toEqual([]))

  test('WordPress says nothing in its log', () => {
    const k = started([pod('blog', { image: 'wordpress:6.2.1-apache', env: env({ WORDPRESS_DB_HOST: 'mysql' }) })])
    expect(rootIn(k)).toMatchObject({ cause: { type: 'app-unknown-host', host: 'mysql' }, object: { name: 'blog' } })
  })
})

describe('databases', () => {
  const secretVariable = (name, secret) => ({ name, valueFrom: { secretKeyRef: { name: secret, key: 'password' } } })
  const server = [
    data('Secret', 'server', { password: 'correct-horse' }),
    pod('db', { image: 'postgres:17', env: [secretVariable('POSTGRES_PASSWORD', 'server')] }),
    service('db', 'db', 5432),
  ]
  const client = (secret, values = {}) =>
    pod('app', {
      image: 'postgres:17',
      ...script('while true; do psql -c "select 1"; sleep 20; done'),
      env: [...env({ PGHOST: 'db', PGUSER: 'postgres', ...values }), secretVariable('PGPASSWORD', secret)],
    })
  const withPassword = (password) => started(server, [data('Secret', 'client', { password }), client('client')])

  test.each([
    ['correct-horse\n', 'app-credential-newline'],
    ['battery-staple', 'app-credential-differs'],
  ])('the password %j is refused, and never shown', (password, type) => {
    const k = withPassword(password)
    expect(k.logs('app')).toContain('password authentication failed')
    const [chain] = chainsIn(k)
    expect(rootOf(chain)).toMatchObject({ cause: { type }, object: { kind: 'Secret', name: 'client' } })
    expect(JSON.stringify([chain, answerOf(chain, 'en')])).not.toMatch(/horse|staple/)
    k.apply(data('Secret', 'client', { password: 'correct-horse' }))
    expect(rootIn(k).cause.type).toBe('app-variable-outdated')
  })

  test('the right password is no problem', () => expect(chainsIn(withPassword('correct-horse'))).toEqual([]))

  test('an account that an initialization script creates is not called wrong', () => {
    const init = data('ConfigMap', 'config', { 'users.sql': "CREATE USER shop PASSWORD 'correct-horse';" })
    const container = { ...server[1].spec.containers[0], ...mountAt('/docker-entrypoint-initdb.d') }
    const k = started(
      [init, server[0], pod('db', container, fromConfig), server[2]],
      [client('server', { PGUSER: 'shop' })],
    )
    expect(k.run('kubectl get pod db').out).toContain('Running')
    expect(chainsIn(k).map((chain) => rootOf(chain).cause.type)).not.toContain('app-credential-differs')
  })

  test('a database keeps the password of its first start', () => {
    const k = started(server, [data('Secret', 'server', { password: 'rotated' }), client('server')])
    expect(rootIn(k).cause).toMatchObject({ type: 'app-password-from-first-start', variable: 'POSTGRES_PASSWORD' })
  })

  test('a database that does not exist', () =>
    expect(rootIn(started(server, [client('server', { PGDATABASE: 'shop' })])).cause).toMatchObject({
      type: 'app-database-missing',
      database: 'shop',
    }))

  test('the name of a missing database is not shown if it contains a very short Secret', () => {
    const [container] = client('server').spec.containers
    const app = pod('app', {
      ...container,
      ...script('while true; do psql -d shop$PIN -c "select 1"; sleep 20; done'),
      env: [...container.env, secretVariable('PIN', 'pin')],
    })
    const k = started(server, [data('Secret', 'pin', { password: 'qzx' }), app])
    expect(k.logs('app')).toContain('database "shopqzx" does not exist')
    expect(JSON.stringify(chainsIn(k))).not.toContain('qzx')
  })

  test.each([
    ['/var/lib/postgresql/data', []],
    ['/data', ['app-data-outside-volume']],
  ])('a claim at %s', (mountPath, types) => {
    const size = { accessModes: ['ReadWriteOnce'], storageClassName: 'manual' }
    const storage = { storage: '1Gi' }
    const k = started([
      {
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: 'data' },
        spec: { ...size, capacity: storage, hostPath: { path: '/mnt/data' } },
      },
      {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'data' },
        spec: { ...size, resources: { requests: storage } },
      },
      pod(
        'db',
        { image: 'postgres:17', env: env({ POSTGRES_PASSWORD: 'x' }), volumeMounts: [{ name: 'data', mountPath }] },
        { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
      ),
    ])
    expect(chainsIn(k).map((chain) => rootOf(chain).cause.type)).toEqual(types)
  })
})

describe("a newline in MySQL's root password", () => {
  const secret = (password) => data('Secret', 'db', { MYSQL_ROOT_PASSWORD: password })
  const server = (image, more = {}, spec = {}) =>
    pod('db', { image, envFrom: [{ secretRef: { name: 'db' } }], ...more }, spec)
  const withDatabase = { env: env({ MYSQL_DATABASE: 'shop' }) }

  test.each([
    ['mysql:8.0', 'correct-horse\n', {}, 'ends with a newline'],
    ['mysql:8.4', 'correct-horse\n', withDatabase, 'ends with a newline'],
    ['mysql:5.7', 'correct\nhorse', withDatabase, 'contains a newline'],
  ])('ends the first start of %s with %j, which is never shown', (image, password, more, words) => {
    const k = started([secret(password), server(image, more)])
    const [chain] = chainsIn(k)
    expect(rootOf(chain)).toMatchObject({ cause: { type: 'app-root-password-newline' }, object: { kind: 'Secret' } })
    expect(answerOf(chain, 'en').cause).toContain(words)
    expect(JSON.stringify(chain) + k.run('why pod/db --fix').out).not.toContain('horse')
  })

  test('is not blamed for another failure', () => {
    const k = started([secret('correct-horse\n'), server('mysql:8.4', { env: env({ MYSQL_USER: 'root' }) })])
    expect(rootIn(k).cause.type).not.toBe('app-root-password-newline')
  })

  test('explains a refused login after a restart on a volume', () => {
    const mount = { volumeMounts: [{ name: 'data', mountPath: '/var/lib/mysql' }] }
    const volumes = [{ name: 'data', emptyDir: {} }]
    const k = started([secret('correct-horse\n'), server('mysql:8.4', mount, { volumes })])
    expect(k.run('kubectl exec db -- mysql -pcorrect-horse -e "SELECT 1"').err).toContain('Access denied')
    expect(k.run('why').out.replace(/\s+/g, ' ')).toContain('ends with a newline')
  })
})
