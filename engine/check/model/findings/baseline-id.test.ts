import { expect, test } from 'vitest'
import { aFinding } from '../fixtures.ts'
import { baselineIdOf } from './baseline-id.ts'

const idOf = (fields, value) => baselineIdOf(aFinding({ message: `found "${value}"`, ...fields }))

test.each([
  [{ object: 'Pod a' }, false],
  [{ object: 'Secret a' }, true],
  [{ rule: 'invalid-yaml' }, true],
  [{ baselineId: '1' }, true],
])('the ID does not depend on values that may be secret (case %#)', (fields, expected) => {
  expect(idOf(fields, 'a') === idOf(fields, 'b')).toEqual(expected)
})
