import { expect, test } from 'vitest'
import '../parts/index.ts'
import { object, pod, snapshotWith } from '../check/checks/fixtures.ts'
import { compileCondition } from './expression.ts'

function mismatches(text: string) {
  const snapshot = snapshotWith(
    pod('web'),
    pod('shop/cart'),
    object('Deployment', 'web'),
    object('Service', 'web', { spec: { ports: [{ port: 80 }] } }),
    object('Service', 'shop/db', { spec: { clusterIP: 'None' } }),
  )
  return compileCondition(text)
    .references.filter((one) => !one.matches(snapshot))
    .map((one) => one.mismatchIn(snapshot))
}

test.each([
  ["pods.labelled('app=web, app=crat') == []", { type: 'unmatched-selector', list: 'pods', suggestion: 'app=cart' }],
  ["pods.labelled('a in b') == []", { type: 'unmatched-selector' }],
  ["objects('pod') == []", { type: 'resource-without-objects', suggestion: 'pods' }],
  ["rolledOut('deployment/wbe')", { type: 'unknown-workload', suggestion: 'Deployment/web' }],
  ["answers('wbe:80')", { type: 'unknown-service', suggestion: 'web' }],
  ["answers('db.shp:80')", { type: 'unknown-service', suggestion: 'db.shop' }],
  ["answers('web:81')", { type: 'unknown-service-port', ports: [80] }],
  ["answers('web:80')", { type: 'service-without-endpoint' }],
  ["reaches('app=cart', 'db:5432')", { type: 'service-without-endpoint', service: 'Service shop/db' }],
  ["reaches('app=cart', 'web:80')", { type: 'unknown-service', namespace: 'shop' }],
  ['jobs.all(j, true)', { type: 'empty-list', list: 'jobs' }],
  ['jobs.exists(j, true)', { type: 'empty-list' }],
  ['dyn(1).all(j, true)', { type: 'empty-list' }],
  [
    "pods.all(p, p.metadata.name != 'wbe' || false)",
    { type: 'value-never-seen', field: 'p.metadata.name', suggestion: 'web' },
  ],
  ["pods.exists(p, true && true && p.metadata.namespace == 'shp')", { suggestion: 'shop' }],
  ['jobs.filter(j, true) == []', { type: 'empty-list' }],
  ['0 < size(jobs.filter(j, true))', { type: 'empty-list' }],
  ['1 < jobs.size()', { type: 'empty-list' }],
  ["pods.exists(p, p.metadata.name == 'wbe')", { suggestion: 'web' }],
  ["pods.all(p, !p.metadata.name.startsWith('api-') || false)", { value: 'api-' }],
  ["pods.exists(p, 'api' == p.metadata.?labels.?app.orValue('') && true)", { value: 'api' }],
  ["pods.all(p, p.spec.containers.all(c, c.name != 'mian' || false))", { suggestion: 'main' }],
  ["pods.filter(p, p.metadata.labels.tier == 'db').size() <= 1", { type: 'value-never-seen', value: 'db' }],
])('%s names something that does not exist', (text, mismatch) => {
  expect(mismatches(text)).toMatchObject([mismatch])
})

test.each([
  'ready',
  'rolledOut()',
  "rolledOut('deploy/web')",
  "answers('10.0.0.1:80')",
  "answers('w' + 'eb')",
  "reaches('app=none', 'w' + 'eb')",
  "'a'.replace('a', 'b') == 'b'",
  "{'a': 1}.all(key, true)",
  '(jobs + jobs).exists(j, true)',
  'jobs == []',
  "pods.exists(p, p.metadata.name.startsWith('part'))",
  "pods.exists(p, p.metadata.name.startsWith('debug') && true)",
  "pods.exists(p, p.spec.containers.exists(c, c.name == 'debug' && true))",
  '1 > jobs.size()',
  "jobs.filter(j, j.metadata.name == 'debug') == []",
  "pods.exists(p, p.metadata.name.startsWith('we'))",
  "pods.exists(p, p.spec.containers.exists(c, c.name == 'debug'))",
  "pods.exists(p, p.spec.containers.exists(c, c.env.exists(e, e.name == 'DEBUG' && e.value == '1')))",
  "pods.exists(p, p.metadata.name == 'none')",
  "pods.filter(p, p.metadata.name == 'web') == []",
  "pods.filter(p, p.metadata.name != 'none') == []",
  "pods.filter(p, p.spec.nodeName == 'none') == []",
  'pods.filter(p, p.metadata.name == p.kind) == []',
  "pods.all(p, services.filter(s, p.metadata.name == 'none') == [])",
  'pods.all(p, p.spec.volumes.all(v, true))',
  "pods.all(p, [p].labelled('app=none') == [])",
  "pods.all(p, can('serviceaccount:' + p.metadata.namespace + '/default', 'get', 'pods'))",
])('%s is not suspected of a typo', (text) => {
  expect(mismatches(text)).toEqual([])
})

test.each([
  ['ready', [false]],
  ['rolledOut()', [false]],
  ['rolledOut(deployments)', []],
])('in an empty cluster, the names in %s match: %j', (text, matches) => {
  expect(compileCondition(text).references.map((one) => one.matches(snapshotWith()))).toEqual(matches)
})

test('an object whose readiness is unknown still counts as a manifest', () => {
  expect(compileCondition('ready').references[0].matches({ applied: [], objectWithUnknownReadiness: 'Widget a' })).toBe(
    true,
  )
})
