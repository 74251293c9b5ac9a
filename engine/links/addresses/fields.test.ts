import { expect, test } from 'vitest'
import { keyValuePairsIn } from './fields.ts'

test.each([
  ['db', ['KEY=db']],
  ['db\n', ['KEY=db']],
  ['a\nb', ['KEY a', 'KEY b']],
  ['--host=db extra', ['host=db', 'host extra']],
  ['--host db extra', ['host=db', 'host extra']],
  ['host= db', ['host=db']],
  ['"host": "db",', ['host=db']],
  ['host => db', ['host=db']],
  ['hosts:\n- a\n- b', ['hosts a', 'hosts b']],
  ['server db;', ['server=db']],
  ['server db backup;', ['server db', 'server backup']],
  ['a:1 b:2', ['KEY a:1', 'KEY b:2']],
  ['host=db # or cache', ['host=db']],
  ['echo waiting for db:5432', []],
  ['host={{ name }}', ['host=$']],
  ['nc -z db 5432', ['address=db:5432']],
  ['nslookup db', ['lookup-host=db']],
  ['psql -h db -p 5433', ['db-host=db', 'db-port=5433']],
  ['du -h db', ['h=db']],
])('%j has the pairs %j, where = marks an assignment', (text, expected) => {
  expect(
    keyValuePairsIn(text, 'KEY').map(({ key, value, isAssigned }) => [key, value].join(isAssigned ? '=' : ' ')),
  ).toEqual(expected)
})

test('scanning is limited to lines of 4000 characters and to 5000 pairs', () => {
  expect(keyValuePairsIn(`${'1'.repeat(4001)}\n${'1'.repeat(4000)}`, '').map(({ line }) => line)).toEqual([2])
  expect(keyValuePairsIn('a=1 b=2\n'.repeat(2501), '')).toHaveLength(5000)
})
