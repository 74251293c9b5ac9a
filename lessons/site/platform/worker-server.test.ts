import { expect, onTestFinished, test, vi } from 'vitest'
import { messagesDelivered } from '../../../tests/helpers/fake-worker.ts'
import { serve } from './worker-server.ts'

test('a call whose result cannot be cloned is answered with an error', async () => {
  onTestFinished(() => void vi.unstubAllGlobals())
  const posted = []
  const listen = vi.fn()
  vi.stubGlobal('addEventListener', (type, listener) => void listen(type, listener))
  vi.stubGlobal('postMessage', (message) => posted.push(structuredClone(message)))
  serve(Promise.resolve({ callback: () => () => {} }), vi.fn())
  // A request of birpc, with its id, its method and its arguments.
  listen.mock.calls[0][1]({ data: { t: 'q', i: '1', m: 'callback', a: [] } })
  await messagesDelivered()
  expect(posted).toEqual([{ t: 's', i: '1', e: expect.anything() }])
})
