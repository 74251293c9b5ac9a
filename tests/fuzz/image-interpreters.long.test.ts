import { expect } from 'vitest'
import { type Block, parseProgram } from '../../engine/images/python/parse.ts'
import { runProgram } from '../../engine/images/python/run.ts'
import { executeCommand, formatTtyReply } from '../../engine/images/redis/commands.ts'
import { executeStatement } from '../../engine/images/sql/database.ts'
import { parseStatement } from '../../engine/images/sql/statement.ts'
import '../../engine/parts/index.ts'
import { fuzz, mutations } from './fuzz.ts'

const PYTHON = [
  'import time\nfor i in range(3):\n  if i % 2 == 0: print(f"{i}", [i] * 2, sep="-")\n  else: time.sleep(1)',
  'import os\nx = os.environ.get("A", "a b").split()\nprint("%s" % x[0], not x, -len(x))',
]

fuzz('Python survives mutated programs', mutations(PYTHON, [...'()[].,:"{}*\n ', 'not ', ' in ']), (text) => {
  let program: Block
  try {
    program = parseProgram(text)
  } catch (thrown) {
    return void expect(thrown).toHaveProperty('line')
  }
  const [printed] = runProgram(program, { environment: new Map(), hostname: 'web', argv: [] }, 0)
  expect(printed).not.toContain('native code')
})

const SQL = [
  "select a, b from t where a like '%x_' and b > 1 order by b desc limit 2",
  "insert into t (a) values ('y')",
  'create table u (a int)',
  'update t set a = 1',
  'show tables',
  'use shop',
]

fuzz('SQL survives mutated statements', mutations(SQL, [...`(),'"*.; `]), (text) => {
  const databases = { shop: { t: { columns: ['a', 'b'], rows: [['xy', '2']] } } }
  const [, result] = executeStatement(databases, 'shop', parseStatement(text, true))
  if ('rows' in result) expect(result.rows.flat()).not.toContain(undefined)
})

const REDIS = ['GET a', 'SET a 1 NX', 'INCR a', 'LPUSH l a', 'LRANGE l 0 -1', 'CONFIG GET a', 'KEYS *', 'APPEND a b']

fuzz('Redis survives mutated commands', mutations(REDIS, [...` "'*[`]), (line) => {
  const [, reply] = executeCommand({ values: { a: '1', l: ['x'] }, settings: {} }, line)
  expect(formatTtyReply(reply)).not.toMatch(/undefined|NaN|native code/)
})
