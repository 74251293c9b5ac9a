/** What depends on an image's tag, and on a newline in a password. Compared with MySQL 5.7.20, the clients of 8.4.2, and PostgreSQL 18.6. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'
import { simulatedContainer } from './simulated-container.ts'

const PASSWORDS = { MYSQL_ROOT_PASSWORD: 'x', POSTGRES_PASSWORD: 'x' }

test.each([
  ['mysql:5.7', "mysql -px -Ne 'select version(), @@version'", '5.7.44\t5.7.44'],
  ['mysql:8.0.36', 'mysql --version', 'mysql  Ver 8.0.36 for Linux'],
  ['mariadb:11.4.2', "mariadb -px -Ne 'select version()'", '11.4.2-MariaDB'],
  ['postgres:16.3-alpine', 'psql --version', 'psql (PostgreSQL) 16.3'],
  ['redis:6.2.7', 'redis-cli info server', 'redis_version:6.2.7'],
])('%s answers %j with its version', async (image, command, version) => {
  const container = simulatedContainer(cluster(), image, { env: PASSWORDS })
  await container.start()
  expect(container.exec(command).out).toContain(version)
})

test.each([
  ['mysql:5.7', 'x\n', '', 1, `mysqladmin: [ERROR] unknown option '--"'\n`],
  ['mysql:5.7', 'x\ny', 'app', 2, `mysql: [ERROR] unknown option '--y"'\n`],
  ['mysql:8.4', 'x\n', '', 1, `mysqladmin: [ERROR] unknown option '--"'.\n`],
  ['mysql:8.4', 'x\n', 'app', 1, 'ERROR 1045 (28000)'],
  ['mysql:8.4', 'x y', 'app', undefined, 'ready for connections'],
  ['mariadb:11', 'x\n', 'app', undefined, 'ready for connections'],
])('%s with the root password %j and the database %j exits with %s', async (image, password, database, exit, log) => {
  const env = { MYSQL_ROOT_PASSWORD: password, MYSQL_DATABASE: database }
  const container = simulatedContainer(cluster(), image, { env })
  expect(await container.start()).toBe(exit)
  expect(container.log()).toContain(log)
})

test('PostgreSQL takes only the first line of its password', async () => {
  const container = simulatedContainer(cluster(), 'postgres:17', { env: { POSTGRES_PASSWORD: 'x\n' } })
  await container.start()
  const login = (password: string): string =>
    container.exec(`PGPASSWORD="${password}" psql -h $(hostname -i) -U postgres -c 'select 1'`).err
  expect(login('x')).toBe('')
  expect(login('$POSTGRES_PASSWORD')).toContain('password authentication failed')
})
