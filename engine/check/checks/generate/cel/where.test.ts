import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { FUNCTIONS } from '../../../../api/expressions/cel-environment.ts'
import { servedKind } from '../../../../api/schema-table.ts'
import { schemaOfKind } from '../../../../conditions/schema/field-schema.ts'
import { evaluate } from '../../../../lang/cel/interpreter.ts'
import { compileWhere, whereValueOf } from './where.ts'

const compiled = (text: string) => compileWhere(text, schemaOfKind(servedKind('pods')!))

const POD = { metadata: {}, spec: { volumes: null, containers: [{ image: 'app', ports: [{ containerPort: 80 }] }] } }

test.each([
  ['object.spec.securityContext.runAsNonRoot', false],
  ['object.spec.securityContext.runAsNonRoot == false', false],
  ['object.spec.securityContext.runAsUser == 0', false],
  ['object.spec.securityContext.runAsUser < 1000', false],
  ['object.spec.securityContext.runAsUser != 1000', true],
  ['object.spec.securityContext == null', true],
  ['object.spec.hostNetwork == false', true],
  ['object.spec.containers[0].ports.exists(p, p.hostPort != 0 || p.hostPort < 1024)', false],
  ["object.metadata.labels.team != 'shop'", true],
  ["object.metadata.labels['team'].startsWith('s')", false],
  ["'team' in object.metadata.labels", false],
  ['has(object.metadata.labels.team)', false],
  ['size(object.spec.containers + object.spec.initContainers + object.spec.ephemeralContainers) == 1', true],
  ['object.spec.volumes.all(v, has(v.emptyDir)) && object.spec.volumes == null', true],
  ["object.spec.containers.exists(c, quantity(c.resources.limits.cpu).isLessThan(quantity('1')))", false],
  ["object.spec.containers.exists(c, c.image.split(':')[1] == 'latest')", false],
  ['object.spec.securityContext.?runAsUser.orValue(0) == 0', true],
  ['object.spec.?securityContext.orValue({}).?runAsUser.orValue(0) == 0', true],
  ['object.spec.?securityContext.optMap(s, has(s.runAsUser)).orValue(true)', true],
  ['(has(object.spec.priority) ? object.spec.priority : 5) == 5', true],
  ["object.spec.priorityClassName in ['', 'low']", true],
  ["object.spec.priorityClassName in ['low']", false],
  ["'app' in [object.spec.hostname, object.spec.containers[0].image]", true],
  ["[object.spec.hostname, object.spec.containers[0].image].exists(x, x.startsWith('a'))", true],
  ["[object.spec.hostname, object.spec.containers[0].image].all(x, x.startsWith('a'))", false],
  ['[object.spec.hostPID, object.spec.hostIPC].all(x, !x && x == false)', true],
  ['[object.spec.?priority].all(x, x.orValue(1) == 1)', true],
  ['[object.spec.containers, object.spec.initContainers].exists(l, l.exists(c, has(c.image)))', true],
  ['0 in object.spec.containers.map(c, c.securityContext.runAsUser)', false],
  ['object.spec.containers.map(c, c.securityContext).exists(s, s.runAsUser != 1000 && !has(s.privileged))', true],
  ['object.spec.containers[0].ports.map(p, p.hostPort).exists(n, n != 0 || n < 1024)', false],
])('without the fields, %s is %s, and its negation is the opposite', (text, expected) => {
  const activation = { names: { object: whereValueOf(POD) }, functions: FUNCTIONS }
  expect([text, `!(${text})`].map((one) => evaluate(compiled(one), activation))).toEqual([expected, !expected])
})

test('an invalid quantity may test the pattern of a custom resource', () => {
  const openAPIV3Schema = { properties: { memory: { type: 'string', pattern: '^[0-9]+[KMGTPE]i$' } } }
  const schema = schemaOfKind({ kind: 'Widget', custom: { schema: { openAPIV3Schema } } })
  expect(compileWhere("object.memory == '1GB'", schema).kind).toBe('call')
})

test('quantities are compared by value', () => {
  const names = { object: whereValueOf({ spec: { overhead: { memory: '1Gi' } } }) }
  const where = compiled("object.spec.overhead.memory > '512Mi' && !(object.spec.overhead.memory != '1024Mi')")
  expect(evaluate(where, { names, functions: FUNCTIONS })).toBe(true)
})

test.each([
  ['object.spec.hostNetwrok', 'invalid-cel'],
  ["object.spec.hostNetwork == 'true'", 'impossible-value'],
  ["object.spec.restartPolicy != 'always'", 'impossible-value'],
  ['object.spec.(', 'invalid-cel'],
  ['object.spec.containers', 'wrong-result-type'],
])('%s is rejected', (text, type) => {
  expect(compiled(text)).toMatchObject({ type })
})
