import { expect, test } from 'vitest'
import '../parts/index.ts'
import { object, pod, readyStatus, snapshotWith, withObjects, worldWith } from '../check/checks/fixtures.ts'
import { compileCondition } from './expression.ts'
import { shortTitle } from './functions/objects.ts'

test.each([
  ['pod.size() > 0', { type: 'invalid-cel', suggestion: 'pods' }],
  ['answers', { type: 'invalid-cel', suggestion: undefined }],
  ['1 +', { type: 'invalid-cel', suggestion: undefined }],
  ['pods.size()', { type: 'wrong-result-type', expected: 'bool', actual: 'int' }],
  ["can('alice', 'get', 'pods')", { type: 'invalid-can-call' }],
])('%s does not compile', (text, mistake) => {
  expect(compileCondition(text)).toMatchObject(mistake)
})

test.each([
  ['pods.size() > 0', 'Pod', true],
  ['pods.size() > 0', 'Secret', false],
  ['pods.size() > 0', 'Role', false],
  ['pods.size() > 0', 'Deployment', false],
  ['secrets.size() > 0', 'Role', false],
  ['pods.all(p, dyn(p).metadata.labels.events)', 'Secret', false],
  ["objects('secrets').size() > 0", 'Secret', true],
  ['runningPods().size() > 0', 'Secret', false],
  ['runningPods().all(p, ready(p))', 'Pod', true],
  ['ready', 'Secret', true],
  ['pods.all(p, ready(p))', 'Secret', false],
  ['services.all(s, ready(s))', 'Secret', true],
  ["ready({'a': 1})", 'Secret', true],
  ['rolledOut()', 'Deployment', true],
  ['rolledOut()', 'Secret', false],
  ["can('user:a', 'get', 'pods')", 'Role', true],
  ["can('user:a', 'get', 'pods')", 'Secret', false],
  ["can('user:system:node:a', 'get', 'pods')", 'Secret', true],
])('%s is evaluated again after a write of a %s: %s', (text, kind, isEvaluated) => {
  const { evaluate } = compileCondition(text)
  const first = evaluate(snapshotWith())
  expect(evaluate({ world: worldWith(object(kind, 'a')), applied: [] }) !== first).toBe(isEvaluated)
})

test.each([
  ['pods.size() > 0', ['Pod db', 'Pod web']],
  ["pods.labelled('app=web').size() > 0", ['Pod web']],
  ['ready', ['Widget down']],
  ['true', []],
])('%s is about %j', (text, titles) => {
  const snapshot = snapshotWith(
    object('Widget', 'up', { status: readyStatus('True') }),
    object('Widget', 'down', { status: readyStatus('False') }),
  )
  const world = withObjects(snapshot.world, pod('web'), pod('db'))
  expect(
    compileCondition(text)
      .involvedObjects({ ...snapshot, world })
      .map(shortTitle),
  ).toEqual(titles)
})

test.each([
  ['(p.spec.containers + p.spec.initContainers).size() == 2', true],
  ['(p.spec.containers + p.spec.?ephemeralContainers.orValue([])).all(c, c.name == "main")', true],
  ['(has(p.spec.ephemeralContainers) ? p.spec.ephemeralContainers : p.spec.containers).size() == 1', true],
  ['p.spec.containers[0] == p.spec.initContainers[0]', false],
  ['p.spec.containers[0] in p.spec.initContainers', false],
  ['[p.spec.containers, p.spec.initContainers].all(list, list.size() == 1)', true],
  ['p.spec.containers[0].?livenessProbe == p.spec.containers[0].?readinessProbe', true],
  ['deployments.all(d, d.spec.template.spec == p.spec && d.metadata == p.metadata)', true],
  ['(p.spec.containers + p.spec.volumes).size() > 0', 'invalid-cel'],
  ['(p.spec.containers + p.spec.initContainers).all(c, c.imag == "")', 'invalid-cel'],
])('fields of the same API type have the same CEL type: %s', (body, expected) => {
  const condition = compileCondition(`pods.all(p, ${body})`)
  const snapshot = snapshotWith(pod('web', { initContainers: [{ name: 'setup' }] }))
  expect(condition.type ?? condition.evaluate(snapshot).mustHold).toBe(expected)
})
