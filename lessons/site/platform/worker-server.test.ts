import { expect, test, vi } from 'vitest'
import { messagesDelivered } from '../../../tests/helpers/fake-worker.ts'
import { importFresh } from '../../../tests/helpers/import-fresh.ts'
import { stubWindowEvents } from '../../../tests/helpers/window-events.ts'

const server = await importFresh('./worker-server.ts', import.meta.url)

/** The messages are those of birpc: a request (`q`) has a method and arguments, and a response (`s`) a result or an error. */
function startServer(service: Promise<object>) {
  const posted: object[] = []
  const send = stubWindowEvents()
  vi.stubGlobal('postMessage', (message) => posted.push(structuredClone(message)))
  server.serve(service, vi.fn())
  const call = (id: string, method: string, ...args: readonly unknown[]) => {
    send('message', { data: { t: 'q', i: id, m: method, a: args } })
    return messagesDelivered()
  }
  return { posted, call }
}

test('calls wait for the service, and are then answered in order', async () => {
  const service = Promise.withResolvers<object>()
  const { posted, call } = startServer(service.promise)
  await call('1', 'add', 1, 2)
  await call('2', 'add', 3, 4)
  expect(posted).toEqual([])
  service.resolve({ add: (a, b) => a + b })
  await messagesDelivered()
  expect(posted).toEqual([
    { t: 's', i: '1', r: 3 },
    { t: 's', i: '2', r: 7 },
  ])
})

test('a service that cannot be loaded fails each call, and raises no error before the first', async () => {
  const error = new Error('It failed.')
  const { posted, call } = startServer(Promise.reject(error))
  // Node reports an unhandled rejection at the end of this turn of the event loop.
  await new Promise((resolve) => setImmediate(resolve))
  await call('1', 'add')
  expect(posted).toEqual([{ t: 's', i: '1', e: error }])
})

test('a call whose result cannot be cloned is answered with an error', async () => {
  const { posted, call } = startServer(Promise.resolve({ callback: () => () => {} }))
  await call('1', 'callback')
  expect(posted).toEqual([{ t: 's', i: '1', e: expect.anything() }])
})

test('an event goes to the page without an id, so that it awaits no answer', async () => {
  const { posted } = startServer(Promise.resolve({}))
  server.pageEvents().frame(1, 2)
  await messagesDelivered()
  expect(posted).toEqual([{ t: 'q', m: 'frame', a: [1, 2] }])
})
