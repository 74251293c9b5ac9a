import { expect, test } from 'vitest'
import {
  all,
  between,
  each,
  eachEntry,
  first,
  ifSet,
  matchesFormat,
  memoizeCheck,
  must,
  oneOf,
  requiredField,
} from './check.ts'
import { dnsLabel } from './formats.ts'

interface Port {
  readonly name?: string
  readonly number: number
}

const port = all<Port>(ifSet('name', matchesFormat(dnsLabel)), requiredField('number', between(1, 65535)))

test('field checks report in declaration order', () => {
  const errors = port({ name: 'A', number: 70000 }, 'spec.ports[0]')
  expect(errors.map(({ field }) => field)).toEqual(['spec.ports[0].name', 'spec.ports[0].number'])
})

test('an empty required field reports only Required', () => {
  expect(port({ number: 0 }, 'p').map(({ type, field }) => [type, field])).toEqual([['FieldValueRequired', 'p.number']])
})

test('items are named by index and entries by key, entries in the order of their keys', () => {
  const small = must<number>((value) => value < 3, 'too large')
  expect(each(small)([1, 5], 'list').map(({ field }) => field)).toEqual(['list[1]'])
  expect(eachEntry<number>(small)({ b: 4, a: 9 }, 'map').map(({ field }) => field)).toEqual(['map[a]', 'map[b]'])
})

test('first() reports only the first failing check', () => {
  const check = first<string>(oneOf('a', 'b'), matchesFormat(dnsLabel))
  expect(check('X', 'f')).toHaveLength(1)
})

test('a memoized check runs once per object', () => {
  let calls = 0
  const check = memoizeCheck(() => {
    calls += 1
    return []
  })
  const spec = {}
  check(spec)
  check(spec)
  expect(calls).toBe(1)
})
