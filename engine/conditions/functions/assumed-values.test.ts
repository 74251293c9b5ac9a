import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { checkWith, object, snapshotWith } from '../../check/checks/fixtures.ts'

const conditionOf = (always: unknown) => checkWith(`expect: [${JSON.stringify({ always })}]`).expect[0].condition

const ASSUMED_DATA = { object: 'Secret default/db', field: 'data', resources: ['secrets'], identifiers: ['db'] }
const ASSUMED_NAME = { ...ASSUMED_DATA, field: 'name' }
const ASSUMED_IMAGE = {
  object: 'StatefulSet default/db',
  field: 'image',
  resources: ['statefulsets', 'pods'],
  identifiers: ['db'],
}

const readsAssumed = (always: unknown, field: object) =>
  conditionOf(always).evaluate({ ...snapshotWith(), assumed: { fields: [field], clusterRoles: [] } }).unmodelled
    ?.type === 'assumed-field'

const NAME = 's.metadata.name'
const HAS_DATA = 's.data.size() > 0'
const exists = (selection: string) => `secrets.exists(s, ${selection} && ${HAS_DATA})`
const all = (exclusion: string) => `secrets.all(s, ${exclusion} || ${HAS_DATA})`

test.each([
  `secrets.all(s, ${HAS_DATA})`,
  `objects('secrets').all(s, ${HAS_DATA})`,
  exists(`${NAME} == 'db'`),
  exists(`${NAME} in ['tls', 'db']`),
  exists(`${NAME}.startsWith('d')`),
  exists(`${NAME} == 'db-0'`),
  exists(`${NAME} != 'tls'`),
  exists(`!(${NAME} == 'tls')`),
  exists(`!(${NAME} in ['tls'])`),
  exists(`${NAME}.endsWith('tls')`),
  exists(`${NAME} == s.type`),
  exists(`${NAME} in ['tls', s.type]`),
  exists("s.type == 'tls'"),
  exists("s.type.startsWith('tls')"),
  exists("s.metadata.namespace == 'tls'"),
  exists("s.metadata.ownerReferences[0].name == 'tls'"),
  exists(`(${NAME} == 'tls' || s.immutable)`),
  all(`${NAME} == 'tls'`),
  all(`(${NAME} != 'tls' && s.immutable)`),
  `secrets.labelled('app').all(s, ${HAS_DATA})`,
  `secrets.labelled('app!=tls').all(s, ${HAS_DATA})`,
  `secrets.labelled('app=db').all(s, ${HAS_DATA})`,
  "'tls' in secrets.map(s, string(s.data.a))",
])('%s may read the made-up data of the Secret db', (condition) => {
  expect(readsAssumed(condition, ASSUMED_DATA)).toBe(true)
})

test.each([
  "secrets.all(s, s.type != '')",
  `configmaps.all(s, ${HAS_DATA})`,
  exists(`${NAME} == 'tls'`),
  exists(`'tls' == ${NAME}`),
  exists("s.metadata.labels['app'] == 'tls'"),
  exists(`${NAME} in ['tls', 'ca']`),
  exists(`${NAME}.startsWith('db-x')`),
  exists(`(${NAME} == 'tls' || ${NAME} == 'ca')`),
  all(`${NAME} != 'tls'`),
  all(`!(${NAME} == 'tls')`),
  all(`(${NAME} != 'tls' && ${NAME} != 'ca')`),
  `secrets.labelled('app=tls').all(s, ${HAS_DATA})`,
  `secrets.labelled('app in (tls)').all(s, ${HAS_DATA})`,
])('%s does not read it', (condition) => {
  expect(readsAssumed(condition, ASSUMED_DATA)).toBe(false)
})

const WITH_IMAGE = { spec: { containers: [{ name: 'main', image: 'a' }] } }

test.each([
  [`'db' in secrets.map(s, ${NAME})`, ASSUMED_NAME, true],
  [`'tls' in secrets.map(s, ${NAME})`, ASSUMED_NAME, false],
  [`secrets[0].type in secrets.map(s, ${NAME})`, ASSUMED_NAME, true],
  [{ kind: 'Secret' }, ASSUMED_NAME, false],
  [{ kind: 'ConfigMap', metadata: { name: 'db' } }, ASSUMED_NAME, false],
  [{ kind: 'Pod', ...WITH_IMAGE }, ASSUMED_IMAGE, true],
  [{ kind: 'Pod', metadata: { name: 'db-0' }, ...WITH_IMAGE }, ASSUMED_IMAGE, true],
  [{ kind: 'Pod', metadata: { labels: { app: 'db' } }, ...WITH_IMAGE }, ASSUMED_IMAGE, true],
  [{ kind: 'Pod', metadata: { name: 'dbx' }, ...WITH_IMAGE }, ASSUMED_IMAGE, false],
  [{ kind: 'Pod', metadata: { name: 'db-0' }, status: { phase: 'Running' } }, ASSUMED_IMAGE, false],
])('%j depends on the made-up %j: %s', (condition, field, expected) => {
  expect(readsAssumed(condition, field)).toBe(expected)
})

const binding = (kind: string, key: string, roleRef = {}, name = 'ann') =>
  object(kind, key, { roleRef: { kind: 'ClusterRole', name: 'other', ...roleRef }, subjects: [{ kind: 'User', name }] })

test.each([
  ['a ClusterRoleBinding', [binding('ClusterRoleBinding', 'a')], true],
  ['a RoleBinding in the namespace', [binding('RoleBinding', 'a')], true],
  ['a RoleBinding elsewhere', [binding('RoleBinding', 'shop/a')], false],
  ['a binding to a Role', [binding('RoleBinding', 'a', { kind: 'Role' })], false],
  ['a binding to a known role', [binding('RoleBinding', 'a', { name: 'known' })], false],
  ['the binding of another user', [binding('RoleBinding', 'a', {}, 'bob')], false],
  ['a role that a step has created', [binding('RoleBinding', 'a'), object('ClusterRole', 'other')], false],
])('with %s, a denial may be due to a ClusterRole outside the input', (_title, objects, expected) => {
  const snapshot = { ...snapshotWith(...objects), assumed: { fields: [], clusterRoles: ['other'] } }
  expect(conditionOf("can('user:ann', 'get', 'pods')").evaluate(snapshot).unmodelled?.type === 'unknown-role').toBe(
    expected,
  )
})
