import { expect, test } from 'vitest'
import { setting } from '../load/charts/fixtures.ts'
import { flagsFor, remainingFlags } from './set-flags.ts'

const flagsText = (flags) => flags.map(({ name, argument }) => `--${name} ${argument}`).join(' ')

test.each([
  [{ a: null }, '--set a=null'],
  [{ a: 1 }, '--set a=1'],
  [{ a: 1.5 }, '--set-json a=1.5'],
  [{ a: 'true' }, '--set-string a=true'],
  [{ 'a,b': '{c,d' }, '--set a\\,b=\\{c\\,d'],
  [{ a: 'é' }, '--set-json a="\\u00e9"'],
  [{ 'a.': 1 }, '--set-json {"a":{"":1}}'],
  [{ é: 1 }, '--set-json {"\\u00e9":1}'],
  [{ 'a.b': 1, a: [] }, '--set-json a=[]'],
])('%j is written as %s', (values, expected) => {
  expect(flagsText(flagsFor(setting(values).overrides))).toBe(expected)
})

test.each([
  ['a=x,b=z', { a: 'x', b: 'z' }, '--set a=x,b=z'],
  ['a.b=x,replaced=z', { a: { b: 'x' }, replaced: 'z' }, '--set a.b=x'],
  ['a=x,replaced=z', {}, ''],
  ['password=x', { password: 'x' }, '--set password=***'],
  ['password=1', { password: 1n }, '--set password=***'],
  ['password=', { password: '' }, '--set password='],
  ['password=true', { password: true }, '--set password=true'],
  ['u[0].password=x,u[0].name=x,u[1].password=null', {}, '--set u[0].password=***,u[0].name=x,u[1].password=null'],
  [{ name: 'set-json', argument: 'u=[{"password":"x"}]' }, {}, '--set-json u=[{"password":"***"}]'],
])("the user's flag %j is repeated without credentials and replaced values", (flag, values, expected) => {
  expect(flagsText(remainingFlags([flag], values, setting({ replaced: 1 }).overrides, { mask: (text) => text }))).toBe(
    expected,
  )
})
