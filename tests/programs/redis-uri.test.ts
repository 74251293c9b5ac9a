/** `redis-cli -u`. The expected replies are those of redis-cli and redis-server 7.0.15. */
import { beforeAll, expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'
import { simulatedContainer } from './simulated-container.ts'

const redis = simulatedContainer(cluster(), 'redis:7.0', { args: ['--requirepass', 'right'] })
beforeAll(() => redis.start())

const WRONG_PASSWORD = 'AUTH failed: WRONGPASS invalid username-password pair or user is disabled.'
const NO_LOGIN = 'NOAUTH Authentication required.'

function ping(options: string): readonly string[] {
  const { out, err } = redis.exec(`redis-cli --no-auth-warning ${options} ping`)
  return [out.trim(), err.trim()]
}

test.each([
  ['-u redis://default:right@localhost:6379', 'PONG', ''],
  ['-u redis://right@localhost', 'PONG', ''],
  ['-u REDIS://right@localhost/', 'PONG', ''],
  ['-u redis://default:r%69ght@localhost/0', 'PONG', ''],
  ['-a right -u redis://localhost', 'PONG', ''],
  ['-a wrong -u redis://right@localhost', 'PONG', ''],
  ['-u redis://right@localhost -a wrong', NO_LOGIN, WRONG_PASSWORD],
  ['-u redis://default:wrong@localhost', NO_LOGIN, WRONG_PASSWORD],
  ['-u redis://', NO_LOGIN, ''],
  ['-u redis://localhost:1', '', 'Could not connect to Redis at localhost:1: Connection refused'],
  ['-u redis://default:a@b@localhost', '', 'Could not connect to Redis at b@localhost:6379: Name or service not known'],
  ['-u redis://default:r%zz@localhost', '', 'Illegal character in URI encoding'],
  ['-u localhost:6379', '', 'Invalid URI scheme'],
])('redis-cli %s', (options, out, err) => {
  expect(ping(options)).toEqual([out, err])
})

test.each([
  ['redis://right@localhost/1', '-n 1'],
  ['rediss://right@localhost', '--tls'],
  ['redis://app:secret@localhost', 'users other than "default"'],
])('what is not modelled in %s is reported', (uri, gap) => {
  expect(ping(`-u ${uri}`)[1]).toContain(`kubefold does not model ${gap}`)
})
