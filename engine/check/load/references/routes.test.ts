import { expect, test } from 'vitest'
import { GATEWAY_API } from '../../../links/rows/routes.ts'
import { manifest, mapping } from '../fixtures.ts'
import { isMeshRoute, routeRulesOf } from './routes.ts'

test.each([
  ['HTTPRoute', '{kind: Service}', true],
  ['HTTPRoute', '{kind: Service}, {name: public}', false],
  ['Gateway', '', false],
])('whether a %s with the parents [%s] belongs to a mesh: %s', (kind, parents, expected) =>
  expect(isMeshRoute(manifest(`${kind}.${GATEWAY_API}`, `spec: {parentRefs: [${parents}]}`))).toBe(expected),
)

test('a rule with two backends splits its traffic', () => {
  const rules = routeRulesOf(
    mapping('spec: {rules: [{backendRefs: [{name: a}]}, {backendRefs: [{name: a}, {name: b}]}]}'),
  )
  expect(rules.map(({ isSplit }) => isSplit)).toEqual([false, true])
})
