import { expect, test } from 'vitest'
import { explainCondition } from './explain.ts'
import '../../../parts/index.ts'
import { compileCondition } from '../../../conditions/expression.ts'
import { object, pod, readyStatus, snapshotWith, worldWith } from '../fixtures.ts'

const WIDGETS = "objects('widgets.example.com')"
const widget = (name: string, ready: string) => object('Widget', name, { status: readyStatus(ready) })
const explain = (text: string, expected: boolean) =>
  explainCondition(
    compileCondition(text),
    snapshotWith(widget('up', 'True'), widget('down', 'False'), pod('db'), pod('web')),
    expected,
  )

test.each([
  ['pods.size() > 2', 'pods.size() is 2'],
  ['pods.size() == jobs.size()', 'pods.size() is 2 and jobs.size() is 0'],
  ['1 > 2', '1 > 2 is false'],
  ['dyn(pods) == jobs', 'dyn(pods) is Pod db, Pod web and jobs is an empty list'],
  ['true && pods.size() > 2', 'pods.size() is 2'],
  ['pods.size() > 2 && true', 'pods.size() is 2'],
  ['false || false', 'false || false is false'],
  ['!(false || pods.size() == 2)', 'pods.size() is 2'],
  ["pods.all(p, p.metadata.name == 'db')", 'it does not hold for Pod web: p.metadata.name is "web"'],
  ['pods.all(p, p.spec.containers.all(c, has(c.image)))', 'it does not hold for Pod db, "main": has(c.image) is false'],
  [
    'pods.all(p, !p.spec.containers.exists(c, has(c.name)))',
    'it does not hold for Pod db: it holds for "main": has(c.name) is true',
  ],
  ['pods.exists(p, false)', 'pods.exists(…) is false'],
  ['pods.all(i, p, false)', 'pods.all(…) is false'],
  ["{'a': 1}.all(key, false)", '{…}.all(…) is false'],
  ['[false].all(flag, flag)', 'it does not hold for false: flag is false'],
  ["rolledOut('deploy/none')", "rolledOut('deploy/none') is false"],
  ['ready(1)', 'ready(1) is false'],
  [`${WIDGETS}[0] in []`, `${WIDGETS}[0] in [] is false`],
  ["reaches('app=none', 'web:80')", 'no client Pod is running'],
])('%s is false because %s', (text, message) => {
  expect(explain(text, true).message).toBe(message)
})

test.each([
  ['true && true', 'true && true is true'],
  ['pods.all(p, true)', 'pods.all(…) is true'],
  ["pods.exists(p, p.metadata.name == 'web')", 'it holds for Pod web: p.metadata.name is "web"'],
])('%s is true because %s', (text, message) => {
  expect(explain(text, false).message).toBe(message)
})

test.each([
  [78, '"'],
  [79, '…'],
])('a string of %i characters is shown ending in %s', (length, end) => {
  const text = 'x'.repeat(length)
  expect(explain(`['${text}'].all(s, s == '')`, true).message.split(' is ')[1]).toBe(`"${text}${end}`)
})

test.each(['ready', `ready(${WIDGETS}[0])`])('%s names the object that is not ready', (text) => {
  expect(explain(text, true).message).toMatch(/^Widget down is not ready: /)
})

test.each([
  [['services', 'pods'], 'pods'],
  [['services'], 'services'],
])('of deleted %j, "ready" blames the %s', (resources, blamed) => {
  const applied = resources.map((resource) => ({ resource, key: 'default/web' }))
  expect(explainCondition(compileCondition('ready'), { world: worldWith(), applied }, true).message).toContain(
    `${blamed} default/web is not ready: `,
  )
})

test('rolledOut() names the workload and what it waits for', () => {
  const spec = { replicas: 2, selector: {}, template: { spec: { containers: [] } } }
  expect(
    explainCondition(
      compileCondition('rolledOut()'),
      snapshotWith(object('Deployment', 'web', { spec, status: {} })),
      true,
    ).message,
  ).toBe('Deployment web is not rolled out: 0 of 2 replicas are updated')
})

test.each([
  ["pods[0].spec.nodeName == 'a'", 'no such key: nodeName', [expect.stringContaining('has()')]],
  ['1 / jobs.size() == 1', 'division by zero', undefined],
])('%s fails with "%s"', (text, error, details) => {
  expect(explain(text, true)).toEqual({ message: `the condition cannot be evaluated: ${error}`, details })
})

const CONTAINER = 'pods[0].spec.containers[0]'

test.each([
  [`${CONTAINER}.env[0].value == ''`, 'is "***"'],
  [`${CONTAINER}.env.all(e, e.value == '')`, 'for "DB_PASSWORD": e.value is "***"'],
  [`${CONTAINER}.env.map(e, e.value) == ['']`, 'is "***", "postgres://app:***@db", "***", "debug"'],
  [`${CONTAINER}.env[0].value + '!' == ''`, 'is "***!"'],
  [`${CONTAINER}.args == ['']`, 'is "--token", "***", "--api-key=***"'],
  [`timestamp(${CONTAINER}.env[0].value) == timestamp(0)`, 'cannot be evaluated'],
])('the explanation of %s shows no credential', (text, shown) => {
  const env = [
    { name: 'DB_PASSWORD', value: 'hunter2hunter2' },
    { name: 'DB_URL', value: 'postgres://app:hunter3hunter3@db' },
    { name: 'API_TOKEN', value: `hunter4"${'x'.repeat(100)}` },
    { name: 'LEVEL', value: 'debug' },
  ]
  const args = ['--token', 'hunter5hunter5', '--api-key=hunter6hunter6']
  const snapshot = snapshotWith(pod('web', { containers: [{ name: 'main', env, args }] }))
  const { message } = explainCondition(compileCondition(text), snapshot, true)
  expect(message).toContain(shown)
  expect(message).not.toContain('hunter')
})
