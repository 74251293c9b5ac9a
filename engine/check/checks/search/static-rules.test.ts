import { expect, test } from 'vitest'
import { checkWith, pod, worldWith } from '../fixtures.ts'
import { judgesOnlyStaticState } from './static-rules.ts'

const start = worldWith(pod('web'))
const isStatic = (spec, world = start) =>
  judgesOnlyStaticState({ check: checkWith(spec), initial: { world: start }, world })

test.each([
  ['deployments.all(d, d.spec.replicas >= 2)', true],
  ['pods.all(p, !has(p.spec.hostNetwork))', true],
  ["pods.all(p, p.spec.nodeName != 'node-1')", false],
  ['pods.ready().size() > 0', false],
  ["answers('web:80')", false],
])('one seed is enough for %s: %s', (condition, expected) => {
  expect(isStatic(`expect: [{always: "${condition}"}]`)).toBe(expected)
})

test('a step, or a change of what the rule reads, needs further seeds', () => {
  const rule = 'expect: [{always: "pods.size() < 3"}]'
  expect(isStatic(`steps: [{run: ls}], ${rule}`)).toBe(false)
  expect(isStatic(rule, worldWith(pod('job')))).toBe(false)
})
