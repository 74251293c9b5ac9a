import fc from 'fast-check'
import { expect, test } from 'vitest'
import { fewest } from '../../search/shrink.ts'
import { valuesWith } from '../load/helm/chart-renderer.ts'
import { NO_SECRETS } from '../load/secrets/secrets.ts'
import { applySetFlag, setFlagsOf } from '../model/files/set-flags.ts'
import { flagsFor, remainingFlags } from './set-flags.ts'
import { simplest } from './shrink.ts'

test('fewest keeps exactly the items that are needed', () => {
  const items = Array.from({ length: 40 }, (_, index) => index)
  fc.assert(
    fc.property(fc.subarray(items), (needed) => {
      expect(fewest(items, (kept) => needed.every((one) => kept.includes(one)))).toEqual(needed)
    }),
  )
})

test('simplest drops the items and keys that do not matter, and cuts a release name', () => {
  const changes = [{ path: ['env'], value: [{ a: 1 }, { b: [1, 2], c: 3 }] }, { releaseName: 'abc-def-ghi' }]
  const holds = ([{ value }, { releaseName }]) => JSON.stringify(value).includes('2') && releaseName.length >= 4
  expect(simplest(changes, holds)).toEqual([{ path: ['env'], value: [{ b: [2] }] }, { releaseName: 'abcx' }])
})

/** As Helm applies them. */
const valuesOf = (flags) =>
  setFlagsOf((name) => flags.filter((flag) => flag.name === name).map(({ argument }) => argument)).reduce(
    applySetFlag,
    {},
  )

test('the flags of an override give its value back', () => {
  const text = fc.oneof(
    fc.constantFrom('true', 'NULL', '12', '007', '1.5'),
    fc.string({ unit: fc.constantFrom(...'a.,=[]{}\\ \'"`\né') }),
  )
  const value = fc.oneof(text, fc.boolean(), fc.integer(), fc.array(text), fc.dictionary(text, text), fc.constant(0.5))
  fc.assert(
    fc.property(fc.array(text, { minLength: 1, maxLength: 3 }), value, (path, value) => {
      const overrides = [{ path, value }]
      const isMergedAsJson = flagsFor(overrides)[0]!.argument.startsWith('{')
      fc.pre(!isMergedAsJson || typeof value !== 'number')
      expect(valuesOf(flagsFor(overrides))).toEqual(valuesWith({}, overrides))
    }),
    { numRuns: 300 },
  )
})

test("the user's flags lose what an override replaces, and their credentials", () => {
  const flags = ['a=1,b.c=2', 'd[0]=x', 'auth.password=hunter2']
  const values = flags.reduce(applySetFlag, {})
  const remaining = remainingFlags(flags, values, [{ path: ['b'], value: {} }], NO_SECRETS)
  expect(remaining.map(({ argument }) => argument)).toEqual(['a=1', 'd[0]=x', 'auth.password=***'])
})

test('simplest keeps a command whole', () => {
  const changes = [{ path: ['command'], value: ['sleep', '86400'] }]
  expect(simplest(changes, () => true)).toEqual(changes)
})
