import { expect, test } from 'vitest'
import { commandNamesHost } from './probed-request.ts'

test.each([
  ['/usr/bin/pg_isready -h db', true],
  ['curl -f http://db:8080/ready', true],
  ['curl -f db/ready', true],
  ['bash -c </dev/tcp/db/5432', true],
  ['test -f /var/lib/db/ready', false],
  ['curl http://localhost/db/ping', false],
  ['cat /db', false],
])('whether `%s` names the host db: %s', (command, isNamed) => {
  expect(commandNamesHost(command.split(' '), 'db')).toBe(isNamed)
})
