import { expect, test } from 'vitest'
import { withHookOrder } from './hook-order.ts'

test.each([
  [{ type: 'referenced-object-missing' }, true],
  [{ type: 'referenced-object-missing', near: { type: 'other-kind', kind: 'Secret' } }, true],
  [{ type: 'referenced-object-missing', near: { type: 'similar-name', name: 'db' } }, false],
  [{ type: 'app-unknown-host' }, true],
  [{ type: 'image-not-found' }, false],
])('the order of hooks explains %j: %s', (cause, isExplained) => {
  const [first, ...added] = withHookOrder([{ cause, evidence: [] }])
  expect(first.cause).toBe(cause)
  expect(added.map((link) => link.cause.misuse)).toEqual(isExplained ? ['helm-hook-order'] : [])
})
