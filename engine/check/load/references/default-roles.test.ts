import { expect, test } from 'vitest'
import { isDefaultRole } from './default-roles.ts'

test.each([
  ['ClusterRole', 'view', true],
  ['ClusterRole', 'viewer', false],
  ['Role', 'view', false],
  ['Role', 'extension-apiserver-authentication-reader', true],
  ['ClusterRole', 'extension-apiserver-authentication-reader', false],
])('whether every cluster has the %s %s: %s', (kind, name, expected) =>
  expect(isDefaultRole({ kind, name })).toBe(expected),
)
