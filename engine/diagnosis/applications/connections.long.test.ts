import { describe, expect, test } from 'vitest'
import { expectCauses, expectDiagnosis, expectProgramDiagnosis } from '../../../tests/diagnosis/expected-causes.ts'
import {
  configMap,
  configMapKey,
  env,
  placed,
  pod,
  secret,
  secretKey,
  service,
} from '../../../tests/diagnosis/manifests.ts'
import { script } from '../../../tests/diagnosis/reports.ts'
import { containerIn, inquiryIn, objectIn, simulated, stored } from '../../../tests/diagnosis/worlds.ts'
import { localhostCause, meantHostOf } from './connections.ts'
import { programChains } from './container.ts'

const WEB = [pod('web'), service('web', 80)]
const polling = (line, container = {}, spec = {}) => pod('app', { ...script(`${line}; sleep 999`), ...container }, spec)
const failing = (line, container = {}, spec = {}) => pod('app', { ...script(`${line}; exit 1`), ...container }, spec)
const UNREADY = { readinessProbe: { exec: { command: ['false'] } } }
const GET = 'wget -T 1 -qO- $API_URL'
const url = (API_URL) => env({ API_URL })

test.each([
  [
    'a misspelt host leads to its variable',
    polling(GET, url('http://wbe')),
    {
      type: 'app-unknown-host',
      host: 'wbe',
      meant: 'web',
      at: 'Pod/app spec.containers.0.env.0',
      via: ['app-connection-fails', 'name-not-resolved', 'name-of-no-service'],
    },
  ],
  [
    'an unknown host has no suggestion',
    polling(GET, url('http://payments')),
    { type: 'app-unknown-host', meant: undefined },
  ],
  [
    'a Service that is named with another namespace leads to its variable',
    polling(GET, url('http://web.kube-system')),
    { type: 'app-unknown-host', meant: expect.stringMatching(/^web/) },
  ],
  [
    'a host that only the log has leads to no setting',
    polling(`printf "bad address '%s%s'\\n" pay ments`),
    'name-of-no-service',
  ],
  [
    'a wrong port leads to the Service',
    polling(GET, url('http://web:8080')),
    { via: ['app-connection-fails'], type: 'service-port-unknown' },
  ],
  ['an address that works is no problem', polling(GET, url('http://web')), []],
  ['a failure in the log that is over is no problem', polling(`echo "bad address 'web'"`), []],
  ['an address that the command never mentions is no problem', polling('true', url('http://web:8080')), []],
  ['an unknown host that the log does not name may be unused', polling('true $API_URL', url('http://payments')), []],
  [
    'a ready program is expected to reach a Service that it names',
    polling('true $API_URL', url('http://web:8080')),
    'service-port-unknown',
  ],
  [
    'a program that has failed for another reason is not blamed on a connection',
    failing('true $API_URL http://web:8080', url('http://web:8080')),
    [],
  ],
  [
    'a program that is not ready waits for the address in its command',
    polling('true http://web:8080', UNREADY),
    'service-port-unknown',
  ],
  [
    'a program that is not ready need not wait for the address in a variable',
    polling('true $API_URL', { ...UNREADY, ...url('http://web:8080') }),
    [],
  ],
  [
    'a complaint without a host concerns every address',
    failing('true $API_URL; echo Connection refused', url('http://payments')),
    'app-unknown-host',
  ],
  [
    'a complaint about one host makes other Services suspects',
    failing(`true $API_URL; echo "bad address 'kubernetes'"`, url('http://web:8080')),
    'service-port-unknown',
  ],
  [
    'the names from the search path are not followed',
    polling(`true $API_URL; printf "can't find %s.svc.cluster.local\\n" web`, url('http://web')),
    [],
  ],
  [
    'localhost is not followed while the program runs',
    polling('echo cannot connect to $API_URL', url('http://localhost:80')),
    [],
  ],
  [
    'localhost is not followed unless the log names it',
    failing('true $API_URL; echo cannot connect', url('http://localhost:80')),
    [],
  ],
  [
    'localhost is not followed unless a connection has failed',
    failing('echo starting with $API_URL', url('http://localhost:80')),
    [],
  ],
])('%s', (_title, app, expected) => {
  expectProgramDiagnosis(simulated(WEB, 20, app, 12), 'app', expected)
})

test('the symptom has the address with the port of the Service, and quotes the log', () => {
  const world = simulated(service('web', 81), polling(`echo "bad address 'web'"`), 12)
  const [[symptom]] = programChains(inquiryIn(world), objectIn(world, 'Pod/app'), 'main')
  expectCauses(symptom, { type: 'app-connection-fails', address: 'web:81', shows: ["bad address 'web'"] })
})

test.each([
  ['cache', 'app-host-is-container'],
  ['main', 'app-unknown-host'],
])('the container name %s is no host name', (host, expected) => {
  const [main] = polling(GET, url(`http://${host}`)).spec.containers
  const app = pod('app', {}, { containers: [main, { name: 'cache', ...script('sleep 999') }] })
  expectProgramDiagnosis(simulated(app, 12), 'app', expected)
})

test('a variable whose ConfigMap has been corrected is only outdated', () => {
  const app = polling(GET, url(configMapKey('settings', 'url')))
  const steps = [WEB, 20, [configMap('settings', { url: 'http://wbe' }), app], 12]
  expectProgramDiagnosis(simulated(...steps), 'app', { type: 'app-unknown-host', at: 'ConfigMap/settings data.url' })
  expectProgramDiagnosis(
    simulated(...steps, configMap('settings', { url: 'http://web' })),
    'app',
    'app-variable-outdated',
  )
})

test.each([
  ['a host', 'private-host', `echo "bad address '$KEY'"`],
  ['a password with an at sign', 'tea@private-host', 'true http://private-host; echo cannot connect'],
])('%s from a Secret is never named', (_title, value, line) => {
  const app = polling(line, env({ KEY: secretKey('login', 'key') }))
  expectProgramDiagnosis(simulated([secret('login', { key: value }), app], 12), 'app', [])
})

test.each([
  [
    'declares another port',
    { ports: [{ containerPort: 9090 }] },
    service('db', 5432),
    5432,
    'app-localhost-is-own-pod',
  ],
  ['declares that port', { ports: [{ containerPort: 5432 }] }, service('db', 5432), 5432, []],
  ['is behind that Service', {}, service('app', 5432), 5432, []],
  ['has no Service with that port beside it', {}, service('db', 3306), 5432, []],
  ['names no port', {}, service('db', 5432), undefined, []],
])('localhost is blamed only if a Service was meant, and the Pod %s', (_title, container, other, port, expected) => {
  expectCauses(localhostCause(containerIn(stored([placed(pod('app', container)), other]), 'app'), port, {}), expected)
})

test.each([
  [{ type: 'name-malformed', fullName: 'db.shop.svc' }, 'db.shop.svc'],
  [{ type: 'name-of-pod', meant: 'db' }, 'db'],
  [{ type: 'name-in-other-namespace', meant: 'db.shop' }, 'db.shop'],
  [{ type: 'request-does-not-fit', meant: '250m' }, undefined],
])('the host that %j suggests is %s', (cause, expected) => expect(meantHostOf(cause)).toBe(expected))

describe('a database that can be reached', () => {
  const POSTGRES = [pod('db', { image: 'postgres:17', ...env({ POSTGRES_PASSWORD: 'tea' }) }), service('db', 5432)]

  test.each([
    [
      'lacks the database in a variable',
      'true',
      { DB_NAME: 'shop' },
      { type: 'app-database-missing', database: 'shop', at: 'Pod/app spec.containers.0.env.1' },
    ],
    ['lacks the database in the log', `echo 'database "shop" does not exist'`, {}, { database: 'shop', at: 'Pod/app' }],
    ['has the database', 'true', { DB_NAME: 'postgres' }, []],
    ['is asked for no database', 'true', {}, []],
    ['lacks a database whose name is in a Secret', 'true', { DB_NAME: secretKey('names', 'database') }, []],
  ])('%s', (_title, line, variables, expected) => {
    const app = polling(`${line} $DB_HOST`, env({ DB_HOST: 'db', ...variables }))
    expectProgramDiagnosis(simulated(POSTGRES, 40, secret('names', { database: 'shop' }), app, 10), 'app', expected)
  })

  const REDIS = [pod('db', { image: 'redis:7' }), service('db', 6379)]

  test.each([
    ['the list that the ConfigMap names', 'rpush jobs a', 'app-variable-overridden'],
    ['no list', 'set jobs a', []],
    ['both lists', 'rpush jobs a; kubectl exec db -- redis-cli rpush tasks a', []],
  ])('has messages in %s, and the client overrides that name', (_title, command, expected) => {
    const app = polling('true $DB_HOST', {
      envFrom: [{ configMapRef: { name: 'shared' } }],
      ...env({ DB_HOST: 'db', QUEUE: 'tasks' }),
    })
    const world = simulated(
      REDIS,
      25,
      [configMap('shared', { QUEUE: 'jobs' }), app],
      10,
      `kubectl exec db -- redis-cli ${command}`,
    )
    expectProgramDiagnosis(world, 'app', expected)
  })
})

test('localhost is the Pod itself, and not the Service with that port', () => {
  const app = failing('wget -T 1 $API_URL || echo cannot connect to $API_URL', url('http://localhost:80'))
  expectDiagnosis(simulated(WEB, 20, app, 12), 'Pod/app', {
    type: 'app-localhost-is-own-pod',
    service: 'web',
    at: 'Pod/app spec.containers.0.env.0',
  })
})

test.each([
  ['db', 'app-database-missing'],
  ['first.db', []],
])('only the name of the Service itself leads to all its servers: %s', (host, expected) => {
  const server = pod(
    'db',
    { image: 'postgres:17', ...env({ POSTGRES_PASSWORD: 'tea' }) },
    { hostname: 'first', subdomain: 'db' },
  )
  const app = polling('true $DB_HOST', env({ DB_HOST: host, DB_NAME: 'shop' }))
  expectProgramDiagnosis(simulated([server, service('db', 5432, { clusterIP: 'None' })], 40, app, 10), 'app', expected)
})
