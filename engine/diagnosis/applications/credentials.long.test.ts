import { expect, test } from 'vitest'
import { expectProgramDiagnosis } from '../../../tests/diagnosis/expected-causes.ts'
import {
  configMap,
  env,
  mount,
  placed,
  pod,
  secret,
  secretKey,
  service,
  volumeFrom,
} from '../../../tests/diagnosis/manifests.ts'
import { script } from '../../../tests/diagnosis/reports.ts'
import { containerIn, simulated, stored } from '../../../tests/diagnosis/worlds.ts'
import { variableBeside } from './credentials.ts'

const PASSWORD = 'correct-horse'
const postgres = (variables = {}, container = {}, spec = {}) => [
  secret('server', { password: PASSWORD }),
  pod(
    'db',
    {
      image: 'postgres:17',
      ...env({ POSTGRES_PASSWORD: secretKey('server', 'password'), ...variables }),
      ...container,
    },
    spec,
  ),
  service('db', 5432),
]
const redis = (...args) => [pod('db', { image: 'redis:7', args }), service('db', 6379)]
const POSTGRES = postgres()
const REDIS = redis('--requirepass', PASSWORD)
const FROM_SECRET = secretKey('client', 'password')

/** The command mentions the variables, so the client counts as reading them. */
const client = (variables, line = 'true') =>
  pod('app', { ...script(`${line} # ${Object.keys(variables).join(' ')}\nsleep 999`), ...env(variables) })
const login = (DB_PASSWORD, more = {}) => client({ DB_HOST: 'db', DB_PASSWORD, ...more })
const REFUSED = 'echo password authentication failed'

function expectClient(server, steps, expected) {
  expectProgramDiagnosis(simulated(server, 40, ...steps, 10), 'app', expected)
}

test.each([
  [PASSWORD, []],
  [
    'battery-staple',
    { type: 'app-credential-differs', variable: 'DB_PASSWORD', server: 'db', at: 'Secret/client data.password' },
  ],
  [`${PASSWORD}\n`, { type: 'app-credential-newline', key: 'password', shows: ['password: 14 bytes'] }],
  ['battery-staple\n', 'app-credential-differs'],
  [`${PASSWORD} `, 'observed-stray-characters'],
  [btoa(PASSWORD), 'app-credential-encoded'],
  [btoa(`${PASSWORD}\n`), 'app-credential-encoded'],
])('the password %j from a Secret is compared with that of the server', (password, expected) => {
  expectClient(POSTGRES, [[secret('client', { password }), login(FROM_SECRET)]], expected)
})

test.each([
  [
    'a password with a newline in the manifest',
    login(`${PASSWORD}\n`),
    { type: 'app-credential-newline', key: undefined, shows: ['DB_PASSWORD'] },
  ],
  ['an unknown user', login(PASSWORD, { DB_USER: 'shop' }), { type: 'app-credential-differs', variable: 'DB_USER' }],
  ['a known user with a wrong password', login('wrong', { DB_USER: 'postgres' }), { variable: 'DB_PASSWORD' }],
  ['nothing in a password for another server', client({ DB_HOST: 'db', MAIL_PASSWORD: 'wrong' }), []],
  [
    'a wrong password in a URL',
    client({ DB_URL: 'postgres://postgres:wrong@db:5432/postgres' }),
    { type: 'app-credential-differs', variable: 'DB_URL' },
  ],
  [
    'nothing in the right password in a URL',
    client({ DB_URL: `postgres://postgres:${PASSWORD}@db:5432/postgres` }),
    [],
  ],
  [
    'nothing in a password that a URL encodes',
    client({ DB_URL: 'postgres://postgres:correct%2Dhorse@db:5432' }, REFUSED),
    [],
  ],
  ['nothing in a placeholder in a URL', client({ DB_URL: 'postgres://postgres:%s@db:5432/postgres' }), []],
  [
    'nothing in a URL with a user that the server may have',
    client({ DB_URL: 'postgres://shop:wrong@db:5432/postgres' }),
    [],
  ],
  [
    'the variable that a URL refers to',
    client({ OTHER: 'wrong', KEY: 'wrong', DB_URL: 'postgres://postgres:$(KEY)@db:5432' }),
    { variable: 'KEY' },
  ],
  [
    'the variable that psql reads, after a refused login',
    client({ DB_HOST: 'db', PGPASSWORD: 'wrong' }, REFUSED),
    { variable: 'PGPASSWORD' },
  ],
  [
    'the only password in the command, after a refused login',
    client({ DB_HOST: 'db', ADMIN_PASSWORD: 'wrong' }, REFUSED),
    { variable: 'ADMIN_PASSWORD' },
  ],
  [
    'nothing in one of two passwords',
    client({ DB_HOST: 'db', ADMIN_PASSWORD: 'wrong', MAIL_PASSWORD: 'wrong' }, REFUSED),
    [],
  ],
])('a client of PostgreSQL shows %s', (_title, app, expected) => expectClient(POSTGRES, [app], expected))

test.each([
  ['a wrong password', REDIS, login('wrong'), 'app-credential-differs'],
  [
    'a wrong password in a URL without a user',
    REDIS,
    client({ DB_URL: 'redis://:wrong@db:6379' }),
    'app-credential-differs',
  ],
  [
    'the variable that redis-cli reads',
    REDIS,
    client({ DB_HOST: 'db', REDISCLI_AUTH: 'wrong' }, 'echo WRONGPASS'),
    { variable: 'REDISCLI_AUTH' },
  ],
  ['nothing if the server needs no password', redis(), login('wrong', { DB_USER: 'shop' }), []],
])('a client of Redis shows %s', (_title, server, app, expected) => expectClient(server, [app], expected))

test('a password in a URL does not matter to a server that trusts every client', () => {
  const server = postgres({ POSTGRES_HOST_AUTH_METHOD: 'trust' })
  expectClient(server, [client({ DB_URL: 'postgres://postgres:wrong@db:5432/postgres' })], [])
})

test('an initialization script may have created the user', () => {
  const init = configMap('init', { 'users.sql': "CREATE USER shop PASSWORD 'tea';" })
  const server = postgres({}, mount('/docker-entrypoint-initdb.d'), volumeFrom({ configMap: { name: 'init' } }))
  expectClient([init, ...server], [login('tea', { DB_USER: 'shop' })], [])
})

test('a database keeps the password of its first start', () => {
  const steps = [secret('server', { password: 'rotated' }), login(secretKey('server', 'password'))]
  expectClient(POSTGRES, steps, {
    type: 'app-password-from-first-start',
    variable: 'POSTGRES_PASSWORD',
    at: 'Secret/server data.password',
  })
})

test.each([
  ['runs still has the old value', 'true', 'app-variable-outdated'],
  ['has failed will read the new value', `${REFUSED}; exit 1`, []],
])('after its Secret is corrected, a client that %s', (_title, line, expected) => {
  const app = client({ DB_HOST: 'db', DB_PASSWORD: FROM_SECRET }, line)
  const world = simulated(
    POSTGRES,
    40,
    [secret('client', { password: 'wrong' }), app],
    10,
    secret('client', { password: PASSWORD }),
  )
  expectProgramDiagnosis(world, 'app', expected)
})

test.each([
  ['PASSWORD', 'DB_HOST', 'DB_PASSWORD'],
  ['USER', 'DB_HOST', undefined],
  ['PASSWORD', 'DB_', undefined],
])('the variable for %s beside %s is %s', (suffix, name, expected) => {
  const subject = containerIn(stored([placed(login('tea'))]), 'app')
  expect(variableBeside(subject, { name }, [suffix])?.name).toBe(expected)
})

test.each([
  [
    'at its end',
    'mysql:8.0',
    `${PASSWORD}\n`,
    {},
    { type: 'app-root-password-newline', isAtEnd: true, key: 'password' },
  ],
  ['in its middle', 'mysql:5.7', 'correct\nhorse', { MYSQL_DATABASE: 'shop' }, { isAtEnd: false }],
  ['is not blamed for another failure', 'mysql:8.4', `${PASSWORD}\n`, { MYSQL_USER: 'root' }, []],
])('a newline in the root password of MySQL: %s', (_title, image, password, more, expected) => {
  const server = pod('db', { image, ...env({ ...more, MYSQL_ROOT_PASSWORD: secretKey('server', 'password') }) })
  expectProgramDiagnosis(simulated([secret('server', { password }), server], 45), 'db', expected)
})
