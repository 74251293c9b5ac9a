/** A request that hangs, exhausts its memory or crashes costs only itself. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, test } from 'vitest'
import { isolatedWorker } from './isolated.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-isolated-'))
afterAll(() => rmSync(folder, { recursive: true }))

writeFileSync(
  join(folder, 'worker.mjs'),
  `import { isIsolated, serveIsolated } from ${JSON.stringify(new URL('isolated.ts', import.meta.url).href)}
  if (isIsolated()) serveIsolated(({ job }) => {
    if (job === 'hang') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
    for (const kept = []; job === 'grow'; ) kept.push(new Array(1e6).fill(0.5))
    if (job === 'throw') throw new RangeError('broken')
    return process.pid
  })`,
)

const workerFor = (name, timeout) =>
  isolatedWorker({ entry: pathToFileURL(join(folder, name)), argv: [], timeout, heapMebibytes: 32 })

test.each([
  ['hang', 1000, { failure: 'time' }],
  ['grow', 60_000, { failure: 'memory' }],
  ['throw', 60_000, { failure: 'crash', message: 'RangeError: broken' }],
])('after "%s", the next request gets a new process', async (job, timeout, failure) => {
  const worker = workerFor('worker.mjs', timeout)
  try {
    const first = await worker.compute({})
    expect(await worker.compute({})).toEqual(first)
    expect(await worker.compute({ job })).toEqual(failure)
    const next = await worker.compute({})
    expect(next).toEqual({ result: expect.any(Number) })
    expect(next).not.toEqual(first)
  } finally {
    worker.stop()
  }
})

test('a process that cannot start is no fault of the request', () =>
  expect(workerFor('missing.mjs', 1000).compute({})).rejects.toThrow('cannot start a worker process'))
