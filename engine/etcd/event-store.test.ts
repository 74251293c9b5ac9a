/** Compact Events must behave like other objects when listed, paginated, edited, deleted and watched. */
import { expect, test } from 'vitest'
import type { KubeObject } from '../api/object.ts'
import { handle } from '../apiserver/handle.ts'
import type { ObjectList, Options, Request } from '../apiserver/request.ts'
import { nextEvents } from '../apiserver/watch.ts'
import { cluster } from '../index.ts'
import '../parts/index.ts'
import { drawForSeed } from '../std/draw.ts'

const MASTER = { name: 'admin', groups: ['system:masters'] }

function setUp() {
  const { run, settle, world } = cluster({ nodes: 2, seed: 3 })
  run('kubectl create deployment web --image=nginx:1.27 --replicas=3')
  settle()
  let { server } = world()
  const at = { now: world().now, draw: drawForSeed(1) }
  const send = (request: Pick<Request, 'verb'> & Partial<Request>) => {
    const [after, response] = handle(server, { resource: 'events', namespace: 'default', user: MASTER, ...request }, at)
    server = after
    return response
  }
  const list = (options: Options = {}) => send({ verb: 'list', options }).body as ObjectList
  return { send, list, at, store: () => server.store }
}

const namesOf = (items: readonly KubeObject[]): readonly string[] => items.map(({ metadata }) => metadata.name)

test('paginated results equal the full list, in name order', () => {
  const { list } = setUp()
  const whole = list().items
  const paged: KubeObject[] = []
  for (let page = list({ limit: 3 }); ; page = list({ limit: 3, continue: page.metadata.continue! })) {
    paged.push(...page.items)
    if (!page.metadata.continue) break
    expect(page.metadata.remainingItemCount).toBe(whole.length - paged.length)
  }
  expect(whole.length).toBeGreaterThan(10)
  expect(paged).toEqual(whole)
  expect(namesOf(whole)).toEqual(namesOf(whole).toSorted())
})

test('edits and deletions show in watches but not in a list at an older resourceVersion', () => {
  const { send, list, at, store } = setUp()
  const before = list()
  const [first, second, third] = before.items as [KubeObject, KubeObject, KubeObject]
  const { watch } = send({ verb: 'watch', options: { resourceVersion: before.metadata.resourceVersion } })
  const body = { metadata: { labels: { seen: 'yes' } } }
  const edited = send({ verb: 'patch', patchType: 'merge', name: second.metadata.name, body }).body as KubeObject
  expect(send({ verb: 'delete', name: first.metadata.name }).code).toBe(200)
  expect(send({ verb: 'get', name: first.metadata.name }).code).toBe(404)
  expect(send({ verb: 'get', name: second.metadata.name }).body).toEqual(edited)
  expect(edited).toMatchObject({ ...second, metadata: { uid: second.metadata.uid, labels: { seen: 'yes' } } })
  expect(namesOf(list().items)).toEqual(namesOf(before.items).slice(1))
  expect(list().items[1]).toEqual(third)
  const [, events] = nextEvents(watch!, store(), at.now)
  expect(events.map(({ type }) => type)).toEqual(['MODIFIED', 'DELETED'])
  const { resourceVersion } = before.metadata
  expect(list({ resourceVersion, resourceVersionMatch: 'Exact' }).items).toEqual(before.items)
})

test('users can create Events', () => {
  const { send, list } = setUp()
  const body = { metadata: { name: 'news' }, involvedObject: { namespace: 'default' }, message: 'hello' }
  expect(send({ verb: 'create', body }).code).toBe(201)
  expect(send({ verb: 'create', body }).code).toBe(409)
  expect(send({ verb: 'get', name: 'news' }).body).toMatchObject(body)
  expect(namesOf(list().items)).toContain('news')
})
