import { expect, test } from 'vitest'
import { conditionText, overridesText } from '../../load/charts/fixtures.ts'
import { canEvaluateTo, newAssignment, overridesOf, tryAddGoal } from './assignment.ts'
import { candidateSpace } from './fixtures.ts'

const { root } = candidateSpace(
  '{a: false, b: false, set: true, mode: x, fixed: 0, list: [{k: 0}, {k: 1}], map: {x: {k: false}}, type: ClusterIP, loadBalancerIP: ""}',
  '{{ list .Values.a .Values.b .Values.set (eq .Values.mode "z") .Values.map.x.k .Values.type .Values.loadBalancerIP }}',
)
const truthy = (path) => ({ type: 'truthy', path: path.split('.') })
const equal = (key, value) => ({ type: 'equal', path: [key], value })
const not = (of) => ({ type: 'not', of })
const and = (...of) => ({ type: 'and', of })
const or = (...of) => ({ type: 'or', of })
const A = truthy('a')
const B = truthy('b')
const SET = truthy('set')
const UNKNOWN = { type: 'unknown' }
const titled = (rows) => rows.map(([condition, ...rest]) => [conditionText(condition), ...rest, condition])

test.each(
  titled([
    [A, 'a=true'],
    [SET, ''],
    [not(SET), 'set=false'],
    [equal('mode', 'z'), 'mode="z"'],
    [and(A, B, SET), 'a=true b=true'],
    [and(A, A), 'a=true'],
    [or(A, B), 'a=true'],
    [or(A, SET), ''],
    [not(or(A, SET)), 'set=false'],
    [not(and(SET, A)), ''],
    [or(and(A, truthy('fixed')), B), 'b=true'],
    [or(truthy('fixed'), UNKNOWN), ''],
    [not(UNKNOWN), ''],
    [{ type: 'capability', apiVersion: 'a/v1' }, ''],
    [not(truthy('absent')), ''],
    [truthy('list.*.k'), ''],
    [truthy('map.*.k'), 'map.x.k=true'],
    [truthy('loadBalancerIP'), 'type="LoadBalancer" loadBalancerIP="192.0.2.20"'],
  ]),
)('the condition %s is met by setting [%s]', (_, expected, condition) => {
  const assignment = newAssignment(root)
  expect(canEvaluateTo(assignment, condition)).toBe(expected === '')
  expect(tryAddGoal(assignment, { guards: [condition] })).toBe(true)
  expect(overridesText(overridesOf(assignment))).toBe(expected)
})

test.each(
  titled([
    [truthy('absent')],
    [equal('mode', 'other')],
    [and(A, not(A))],
    [and(not(A), A)],
    [or(truthy('fixed'), truthy('list.*.other'))],
    [and(equal('type', 'ClusterIP'), truthy('loadBalancerIP'))],
  ]),
)('the condition %s cannot be met, and sets nothing', (_, condition) => {
  const assignment = newAssignment(root)
  expect(tryAddGoal(assignment, { guards: [B, condition] })).toBe(false)
  expect(assignment.pinned.size).toBe(0)
})

test('a known operand of "or" is set, because an unknown one may be false', () => {
  const assignment = newAssignment(root)
  tryAddGoal(assignment, { guards: [or(UNKNOWN, A)] })
  expect(overridesText(overridesOf(assignment))).toBe('a=true')
})
