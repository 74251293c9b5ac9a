import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { Worker } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { withInternet } from '../../engine/cluster/internet.ts'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { act, run } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { printedReader, TERMINAL } from '../shell/printed.ts'
import '../../engine/parts/index.ts'
import { fetchSync, withFetchedPages } from './internet.ts'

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

const URL = 'https://manifests.kubefold.dev/pod.yaml'

/** Runs a command line against a mock fetcher that numbers its responses. */
function enter(world: World, line: string) {
  const fetched: string[] = []
  const step = (start: World) => run(act(start, { type: 'line/entered', terminal: TERMINAL, line }), start.now + 10_000)
  const after = withFetchedPages(world, step, (url) => ({ code: 200, body: `response ${fetched.push(url)}\n` }))
  const printed = printedReader(world).take(after)
  return { fetched, output: printed.map(({ text }) => text).join('') }
}

test.each([`curl -s ${URL}; curl -s ${URL}`, `curl -s ${URL}; sleep 1; echo "$(wget -qO- ${URL})"`])(
  'an online world gets one response for each request: %s',
  (line) => {
    const { fetched, output } = enter(withInternet(presetWorld('three-nodes', 1)!), line)
    expect(fetched).toEqual([URL, URL])
    expect(output).toContain('response 1\nresponse 2\n')
  },
)

test('kubectl requests a manifest URL once', () => {
  const { fetched, output } = enter(withInternet(presetWorld('three-nodes', 1)!), `kubectl apply -f ${URL}`)
  expect(fetched).toEqual([URL])
  expect(output).not.toContain('is not loaded')
})

test('an offline world fetches nothing', () => {
  const { fetched, output } = enter(presetWorld('three-nodes', 1)!, `curl ${URL}`)
  expect(fetched).toEqual([])
  expect(output).toContain('Could not resolve host')
})
