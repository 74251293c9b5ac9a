import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { Worker } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { fetchSync } from './internet.ts'

/** The server runs in a worker thread, because the fetch blocks the main one. */
const SERVER = `
const { createServer } = require('node:http')
const { parentPort } = require('node:worker_threads')
const server = createServer((request, response) => {
  response.statusCode = request.url === '/pod.yaml' ? 200 : 404
  response.end('kind: Pod')
})
server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address()))`

test('fetches synchronously, and reports a refused connection', async () => {
  const server = new Worker(SERVER, { eval: true })
  const [{ port }] = (await once(server, 'message')) as [AddressInfo]
  expect(fetchSync(`http://127.0.0.1:${port}/pod.yaml`)).toEqual({ code: 200, body: 'kind: Pod' })
  expect(fetchSync(`http://127.0.0.1:${port}/none.yaml`)).toEqual({ code: 404, body: 'kind: Pod' })
  await server.terminate()
  expect(fetchSync(`http://127.0.0.1:${port}/pod.yaml`)).toEqual({ error: 'refused' })
})
