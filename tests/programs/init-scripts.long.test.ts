/** A valid init script never stops a database, even if a part of it is not modelled. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'
import { simulatedContainer } from './simulated-container.ts'

const env = { POSTGRES_PASSWORD: 'x', MYSQL_ROOT_PASSWORD: 'x', MYSQL_DATABASE: 'app' }

test.each([
  ['mysql:8.4', 'CREATE DATABASE /*!32312 IF NOT EXISTS*/ `app` /*!40100 DEFAULT CHARACTER SET utf8mb4 */;', false],
  ['mysql:8.4', '/*!40000 DROP DATABASE IF EXISTS `app`*/; CREATE DATABASE app;', false],
  ['mysql:8.4', 'create table pg_orders (a int);', false],
  ['mysql:8.4', 'create table `a.b` (c int);', true],
  ['postgres:17', '\\c -', true],
  ['postgres:17', '\\c :DBNAME', true],
  ['postgres:17', '\\c dbname=postgres', true],
])('%s starts with %j', async (image, sql, isLeftOut) => {
  const container = simulatedContainer(cluster(), image, { env, files: { '/docker-entrypoint-initdb.d/a.sql': sql } })
  expect(await container.start()).toBeUndefined()
  expect(container.log().includes('kubefold does not model the statement')).toBe(isLeftOut)
})
