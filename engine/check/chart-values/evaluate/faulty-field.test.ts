import { expect, test } from 'vitest'
import { faultyFieldOf } from './faulty-field.ts'

test.each([
  ['missing-role', 'linted-field', ['spec']],
  ['missing-role', 'unserved-port', []],
  ['unmounted-volume', 'linted-field', []],
])('the lint %s with the cause %s objects to the value of %j', (rule, type, path) => {
  expect(faultyFieldOf({ rule, isLint: true, cause: { type, path: ['spec'] } })).toEqual(path)
})
