import { expect, test, vi } from 'vitest'
import '../../engine/parts/index.ts'
import { investigateObserved, surveyedLists } from '../../engine/diagnosis/questions/observed.ts'
import { readCustomResources, SURVEY_LIMITS } from './custom-kinds.ts'
import { fakeClient, objectOf } from './fixtures.ts'
import { observe } from './observe.ts'
import { clusterReader } from './reader.ts'

const definition = (kind, group, scope = 'Namespaced') =>
  objectOf('CustomResourceDefinition', `${kind.toLowerCase()}s.${group}`, {
    spec: { group, scope, names: { kind, plural: `${kind.toLowerCase()}s` }, versions: [{ name: 'v1' }] },
  })

/** 500 kinds in 100 groups. */
const MANY = Array.from({ length: 500 }, (_, index) => definition(`Kind${index}`, `g${Math.floor(index / 5)}.io`))

const failing = (name = 'last', body = {}) =>
  objectOf('Kind499', `default/${name}`, { apiVersion: 'g99.io/v1', status: { phase: 'Failed' }, ...body })

async function survey(client, limits = {}) {
  const reader = clusterReader(client)
  let custom = { skipped: [], failed: [] }
  const { answer, world } = await observe(reader, {
    first: surveyedLists('default'),
    async readMore() {
      custom = await readCustomResources(reader, 'default', { ...SURVEY_LIMITS, ...limits })
    },
    ask: (seen) => investigateObserved(seen, { words: [] }, 'default', custom.skipped),
    unreadIn: ({ unread }) => unread,
  })
  return { ...answer, world, failed: custom.failed, skipped: custom.skipped.map(({ resource }) => resource) }
}

test('500 kinds take a bounded number of requests, and the rest is listed as skipped', async () => {
  const requests = []
  const { skipped, unread } = await survey(fakeClient({ objects: MANY }, requests))
  expect(requests.length - surveyedLists('default').length).toBe(102)
  expect(skipped).toEqual(expect.arrayContaining(['kind4s.g0.io', '*.g99.io']))
  expect(skipped).not.toContain('kind195s.g39.io')
  expect(unread).toEqual([])
})

test.each([
  'apiserver_storage_objects{resource="kind499s.g99.io"} 1',
  'apiserver_resource_objects{group="g99.io",resource="kind499s"} 1',
  'apiserver_request_total{code="201",component="apiserver",dry_run="",group="g99.io",resource="kind499s",verb="POST"} 1',
])('the metric %s leads to a kind among 500', async (line) => {
  const empty = MANY.map(({ metadata }) => `apiserver_storage_objects{resource="${metadata.name}"} 0\n`).join('')
  const client = { ...fakeClient({ objects: [...MANY, failing()] }), getText: async () => empty + line }
  expect((await survey(client)).problems).toHaveLength(1)
})

test('an Event leads to a kind among 500', async () => {
  const event = objectOf('Event', 'default/a', { involvedObject: { apiVersion: 'g99.io/v1', kind: 'Kind499' } })
  expect((await survey(fakeClient({ objects: [...MANY, failing(), event] }))).problems).toHaveLength(1)
})

test.each([
  [/customresourcedefinitions|apiservices/, 1, []],
  [/kind499s/, 0, ['kind499s.g99.io']],
  [/^\/apis$/, 0, ['*']],
])('without the right to %s, nothing counts as unread', async (denied, count, skipped) => {
  const found = await survey(fakeClient({ objects: [MANY[499], failing()], denied }))
  expect(found).toMatchObject({ unread: [], failed: [], skipped, problems: { length: count } })
})

test('a list that the cluster fails to send is no mere gap', async () => {
  const client = fakeClient({ objects: [MANY[499]] })
  const get = async (path) => (path.includes('kind499s') ? 'failed' : client.get(path))
  expect(await survey({ ...client, get })).toMatchObject({ skipped: [], failed: [{ resource: 'kind499s.g99.io' }] })
})

test('aggregated APIs, reports and the kinds outside namespaces are not listed for a namespace', async () => {
  const service = objectOf('APIService', 'v1.packages.io', { spec: { group: 'packages.io', service: { name: 'a' } } })
  const kinds = [
    definition('Package', 'packages.io'),
    definition('Usage', 'custom.metrics.k8s.io'),
    definition('ScanReport', 'a.io'),
    definition('Pool', 'a.io', 'Cluster'),
  ]
  const requests = []
  expect((await survey(fakeClient({ objects: [service, ...kinds] }, requests))).skipped).toEqual([])
  expect(requests.filter((path) => /packages|metrics|scanreports|pools/.test(path))).toEqual([])
})

test('the objects of a kind, the size and the time are limited', async () => {
  const queues = Array.from({ length: 501 }, (_, index) => failing(`a${index}`, { status: { phase: 'Ready' } }))
  const client = fakeClient({ objects: [MANY[499], ...queues] })
  expect(await survey(client, { objectsPerKind: 400 })).toMatchObject({ examined: 500, skipped: ['kind499s.g99.io'] })
  for (const limit of [{ totalMs: 0 }, { totalLength: 0 }])
    expect((await survey(client, limit)).skipped).toEqual(['*.g99.io'])
})

test('the Secret of a failing custom resource is read, so that its value is masked', async () => {
  const value = 'correct-horse-battery-7'
  const secret = objectOf('Secret', 'default/login', { data: { key: btoa(value) } })
  const body = { spec: { secretRef: { name: 'login' } }, status: { error: `${value} was rejected` } }
  const { world, problems } = await survey(fakeClient({ objects: [MANY[499], secret, failing('db', body)] }))
  expect(problems).toHaveLength(1)
  expect(JSON.stringify(world)).not.toContain(value)
})

test.each([
  ['an object in another namespace than the Secret', MANY[499], 'default/db'],
  ['a cluster-scoped object', definition('Kind499', 'g99.io', 'Cluster'), 'db'],
])('the Secret of %s is read from the namespace that the reference names', async (_, defined, id) => {
  const value = 'correct-horse-battery-7'
  const secret = objectOf('Secret', 'vault/login', { data: { key: btoa(value) } })
  const spec = { passwordSecretRef: { name: 'login', namespace: 'vault' } }
  const database = objectOf('Kind499', id, { apiVersion: 'g99.io/v1', spec, status: { error: `bad ${value}` } })
  const requests = []
  const reader = clusterReader(fakeClient({ objects: [defined, secret, database] }, requests))
  const { world } = await observe(reader, {
    first: [{ resource: 'kind499s.g99.io' }],
    readMore: async () => void (await readCustomResources(reader, undefined)),
    ask: () => undefined,
    unreadIn: () => [],
  })
  expect(requests.filter((path) => path.includes('secrets'))).toEqual(['/api/v1/namespaces/vault/secrets/login'])
  expect(JSON.stringify(world)).toContain('bad ***')
})

test.each([
  [{ phase: 'Ready', message: 'connected' }, false],
  [{ phase: 'Creating' }, false],
  [{ phase: 'Creating', message: 'connecting' }, true],
  [{ phase: 'Stopped', message: 'disconnected' }, true],
])('for the status %j, the Secret is read: %s', async (status, isRead) => {
  const requests = []
  await survey(fakeClient({ objects: [MANY[499], failing('db', { spec: { secretName: 'login' }, status })] }, requests))
  expect(requests.some((path) => path.includes('secrets'))).toBe(isRead)
})

test('a kind outside the preferred version of its group is read, and one in two versions is read once', async () => {
  const withVersions = (one, ...names) => ({ ...one, spec: { ...one.spec, versions: names.map((name) => ({ name })) } })
  const objects = [
    withVersions(MANY[498], 'v1', 'v1alpha1'),
    withVersions(MANY[499], 'v1alpha1'),
    failing('new', { apiVersion: 'g99.io/v1alpha1' }),
  ]
  const requests = []
  expect(await survey(fakeClient({ objects }, requests))).toMatchObject({ problems: { length: 1 }, skipped: [] })
  expect(requests.filter((path) => path.includes('kind498s'))).toHaveLength(1)
  expect((await survey(fakeClient({ objects }), { otherVersions: 0 })).skipped).toEqual(['*.g99.io'])
})

test('an object that cannot be decoded is not passed over in silence', async () => {
  const spec = JSON.parse(`${'['.repeat(1500)}${']'.repeat(1500)}`)
  const { failed } = await survey(fakeClient({ objects: [MANY[499], failing('deep', { spec })] }))
  expect(failed).toMatchObject([{ resource: 'kind499s.g99.io' }])
})

test('slow metrics do not use up the time for the lists', async ({ onTestFinished }) => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0)
  onTestFinished(() => clock.mockRestore())
  async function getText() {
    clock.mockReturnValue(2 * SURVEY_LIMITS.totalMs)
    return 'apiserver_storage_objects{resource="kind499s.g99.io"} 1'
  }
  expect((await survey({ ...fakeClient({ objects: [...MANY, failing()] }), getText })).problems).toHaveLength(1)
})
