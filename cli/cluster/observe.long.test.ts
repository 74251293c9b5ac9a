/** How a real cluster is read, with a client that answers from a simulated one. */
import { describe, expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { rootOf } from '../../engine/diagnosis/model/chain.ts'
import { investigateObserved, surveyedLists, verdictOf } from '../../engine/diagnosis/questions/observed.ts'
import { cluster } from '../../engine/index.ts'
import { objectsOf } from '../../tests/diagnosis/dumps.ts'
import { fakeClient, objectOf } from './fixtures.ts'
import { observe } from './observe.ts'
import { clusterReader } from './reader.ts'

const PASSWORD = 'correct-horse-battery-7'

function objectsAfter(...commands) {
  const simulated = cluster({ nodes: 1 })
  for (const command of commands) expect(simulated.run(command), command).toMatchObject({ code: 0 })
  simulated.run('sleep 90')
  return objectsOf(simulated.world())
}

const HEALTHY = objectsAfter('kubectl create deployment web --image=nginx')

const BROKEN = objectsAfter(
  `kubectl create secret generic db --from-literal=password=${PASSWORD}`,
  'kubectl create secret generic unused --from-literal=a=b',
  "kubectl create deployment api --image=busybox -- sh -c 'exit 3'",
  'kubectl set env deployment/api --from=secret/db',
  'kubectl create configmap settings --from-literal=mode=fast',
  `kubectl run web --image=nginx --overrides='{"spec":{"containers":[{"name":"web","image":"nginx","envFrom":[{"configMapRef":{"name":"setings"}}]}]}}'`,
)

const ask = (client, { words = [], readsLogs = false } = {}) =>
  observe(clusterReader(client), {
    first: surveyedLists('default'),
    ask: (world) => investigateObserved(world, { words }, 'default'),
    unreadIn: (answer) => answer.unread ?? [],
    namespace: 'default',
    readsLogs,
  })

const rootsOf = ({ answer }) => answer.problems.map((chain) => rootOf(chain).cause)

test('it reads what a cause needs, and asks for Secrets only by name', async () => {
  const requests = []
  const observed = await ask(fakeClient({ objects: BROKEN }, requests))
  expect(rootsOf(observed)).toMatchObject([
    { type: 'referenced-object-missing', name: 'setings', near: { name: 'settings' } },
    { type: 'container-crashes', exitCode: 3 },
  ])
  expect(observed.answer.unread).toEqual([])
  expect(requests.filter((path) => path.includes('secrets'))).toEqual(['/api/v1/namespaces/default/secrets/db'])
  expect(JSON.stringify(observed.world)).not.toContain(btoa(PASSWORD))
})

test('what is denied is unread, and the message of the cluster stands for the cause', async () => {
  const observed = await ask(fakeClient({ objects: BROKEN, denied: /configmaps|nodes/ }))
  expect(rootsOf(observed)[0]).toMatchObject({ type: 'reported', message: 'configmap "setings" not found' })
  expect(observed.answer.unread.map(observed.failureOf)).toEqual(['denied'])
})

test.each([
  [/nodes|namespaces$/, 'no-problem'],
  [/pods/, 'unknown'],
  [/events/, 'unknown'],
])('a healthy namespace without the right to %s is: %s', async (denied, verdict) => {
  expect(verdictOf((await ask(fakeClient({ objects: HEALTHY, denied }))).answer)).toBe(verdict)
})

test.each([
  ['not-found', 'not-found'],
  ['denied', 'not-served'],
])('an object of a resource that is not served is unread, if the list is %s and the get is %s', async (list, get) => {
  const client = fakeClient({ objects: HEALTHY })
  const answerTo = (path) => (path.includes('?') ? list : get)
  const older = { ...client, get: async (path) => (path.includes('/ingresses') ? answerTo(path) : client.get(path)) }
  const { answer, failureOf } = await ask(older, { words: ['ingress/shop'] })
  expect(answer.unread).toMatchObject([{ name: 'shop' }])
  expect(answer.unread.map(failureOf)).toEqual(['failed'])
})

describe('a list of several pages', () => {
  const services = Array.from({ length: 501 }, (_, index) => objectOf('Service', `default/s-${index}`, { spec: {} }))

  function expiring(times) {
    const client = fakeClient({ objects: services })
    let left = times
    return {
      ...client,
      get: (path) => (path.includes('continue=') && left-- > 0 ? Promise.resolve('failed') : client.get(path)),
    }
  }

  test('starts again if its token has expired', async () => {
    expect((await ask(expiring(1))).answer).toMatchObject({ examined: 501, unread: [] })
  })

  test('is openly incomplete if it keeps failing', async () => {
    expect((await ask(expiring(2))).answer).toMatchObject({ examined: 500, unread: [{ resource: 'services' }] })
  })
})

test('a log is read only on request, and has no value of a Secret', async () => {
  const paths = []
  async function getText(path) {
    paths.push(path)
    return `starting\nFATAL: the login with ${PASSWORD} has failed\n    at main (index.js:1:1)\n`
  }
  const client = { ...fakeClient({ objects: BROKEN }), getText }
  await ask(client)
  expect(paths).toEqual([])
  const observed = await ask(client, { words: ['deployment/api'], readsLogs: true })
  expect(rootsOf(observed)).toMatchObject([{ logLine: 'FATAL: the login with *** has failed' }])
})

test.each([
  [3000, 'FATAL: disk quota exceeded'],
  [300_000, undefined],
])('after lines of %i characters, the last line of a log is quoted or none is', async (length, logLine) => {
  const log = `${`error ${'x'.repeat(length)}\n`.repeat(29)}FATAL: disk quota exceeded\n`
  // The kubelet sends the first bytes of the last lines.
  const getText = async (path) => log.slice(0, Number(/limitBytes=(\d+)/.exec(path)[1]))
  const client = { ...fakeClient({ objects: BROKEN }), getText }
  const observed = await ask(client, { words: ['deployment/api'], readsLogs: true })
  expect(rootsOf(observed).map((cause) => cause.logLine)).toEqual([logLine])
})

test('a custom resource is found through its definition', async () => {
  const names = { kind: 'Backup', plural: 'backups', singular: 'backup' }
  const schema = { openAPIV3Schema: { type: 'object' } }
  const definition = objectOf('CustomResourceDefinition', 'backups.example.com', {
    spec: {
      group: 'example.com',
      names,
      scope: 'Namespaced',
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
    status: { acceptedNames: names, conditions: [{ type: 'Established', status: 'True' }] },
  })
  const conditions = [{ type: 'Ready', status: 'False', reason: 'NoBucket', message: 'the bucket does not exist' }]
  const backup = objectOf('Backup', 'default/daily', { apiVersion: 'example.com/v1', status: { conditions } })
  const client = fakeClient({ objects: [definition, backup] })
  expect(rootsOf(await ask(client, { words: ['backup/daily'] }))).toMatchObject([
    { type: 'reported', reason: 'NoBucket' },
  ])
  expect((await ask(client, { words: ['backup/weekly'] })).answer).toMatchObject({ error: 'not-found' })
})
