/** Explores the example operator of docs/operators.md as a real process: its seeded bugs, and the version without them. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text as readText } from 'node:stream/consumers'
import { isDeepStrictEqual } from 'node:util'
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { parse, stringify } from 'yaml'
import { runCommand } from '../../../tests/helpers/run-command.ts'
import { explore } from '../../subcommands/explore.ts'
import { merge } from '../../subcommands/merge.ts'
import { inputsOf } from './inputs.ts'
import { exploreProcess } from './library.ts'
import { findNamespaceTools } from './network-namespace.ts'
import { reservePort } from './ports.ts'
import { prepareWorld } from './prepare.ts'
import { readExploration } from './read.ts'
import { referenceOf } from './reference.ts'
import { runOnce } from './run.ts'
import { searchProcess } from './search.ts'

const folder = mkdtempSync(join(tmpdir(), 'kubefold-operator-'))
cpSync(join(import.meta.dirname, '../../../docs/examples/cache-operator'), folder, { recursive: true })
afterAll(() => rmSync(folder, { recursive: true }))

const example = parse(readFileSync(join(folder, 'exploration.yaml'), 'utf8'))
let files = 0

function fileWith(text) {
  const path = join(folder, `${++files}.yaml`)
  writeFileSync(path, text)
  return path
}

function exploration(bug, fields = {}) {
  const controller = { ...example.controller, env: { ...example.controller.env, ...(bug && { BUG: bug }) } }
  return fileWith(stringify({ ...example, controller, ...fields }))
}

const stepNamed = (name) => example.steps.find((step) => step.name === name)

/** Each Cache and each Pod costs time in every run, so a test creates only what its bug needs. */
function creating(name, members) {
  const cache = { apiVersion: 'example.com/v1', kind: 'Cache', metadata: { name }, spec: { members } }
  return { name: 'create', apply: [fileWith(stringify(cache))] }
}

const createEmpty = creating('scratch', 0)

const write = (verb, resource, object) => ({ verb, resource, object, occurrence: 1 })

const SEEDED = [
  {
    bug: 'two-writes',
    create: creating('demo', 0),
    point: { fault: 'ControllerCrash', step: 'reconfigure', ...write('patch', 'configmaps', 'default/demo') },
    problem: /StatefulSet default\/demo.*max-memory.*64mb/,
  },
  {
    bug: 'swallowed-error',
    create: createEmpty,
    point: { fault: 'ServerError', step: 'delete', ...write('delete', 'configmaps', 'cache-system/default.scratch') },
    problem: /ConfigMap cache-system\/default\.scratch exists/,
  },
  {
    bug: 'edge-triggered',
    create: creating('demo', 2),
    point: { fault: 'WatchDrop', step: 'scale-in', resource: 'pods' },
    problem: /Service default\/demo-1 exists/,
  },
  {
    bug: 'stale-read',
    create: creating('demo', 1),
    point: { fault: 'StaleControllerRestart', step: 'snapshot', cacheStep: 'snapshot', cacheFrom: 'start' },
    problem: /ConfigMap default\/demo-snapshot is missing/,
  },
]

describe.concurrent('the seeded bugs', () => {
  test('a search has the fault point of each, and the operator without them passes there', async () => {
    const isSelected = (found) => SEEDED.some(({ point }) => isDeepStrictEqual(point, found))
    const { points, failures } = await searchProcess(await prepareWorld(readExploration(exploration())), { isSelected })
    expect(failures).toEqual([])
    expect(points.map(({ outcome }) => outcome)).toEqual(SEEDED.map(() => 'passed'))
  })

  test.each(SEEDED)('$bug fails at its fault point', async ({ bug, create, point, problem }) => {
    const steps = [create, stepNamed(point.step)]
    const { failures, text } = await exploreProcess(exploration(bug, { steps }), { replay: point })
    expect(failures, text).toMatchObject([{ point, hasFired: true, step: point.step }])
    expect(failures[0].problems.join('\n')).toMatch(problem)
  })

  test('a shared run injects each of its faults, and fails at the one with the bug', async () => {
    const { bug, create, point, problem } = SEEDED[1]
    const prepared = await prepareWorld(readExploration(exploration(bug, { steps: [create, stepNamed(point.step)] })))
    const reference = referenceOf(prepared.spec, [await runOnce(prepared, {})])
    const first = { ...point, fault: 'ControllerCrash', step: 'create', verb: 'create' }
    const run = await runOnce(prepared, { point: first, laterPoints: [point], reference })
    expect(run).toMatchObject({ earlierPoints: [first], point, problems: [{ text: expect.stringMatching(problem) }] })
  })

  test('missing-verb fails without a fault', async () => {
    const steps = [creating('demo', 0), stepNamed('reconfigure')]
    const { failures, text } = await exploreProcess(exploration('missing-verb', { steps }))
    expect(failures, text).toMatchObject([{ hasFired: false, step: 'reconfigure' }])
    expect(text).toContain('cache-system/cache-operator may not update configmaps in namespace default')
  })
})

describe('expectations', () => {
  const REGISTERED = "configmaps.exists(c, c.metadata.name == 'default.scratch')"
  const whenCreated = (goal) => parse(`{ when: "objects('caches.example.com').size() == 1", then: "${goal}" }`)
  const prepare = (expectations) =>
    prepareWorld(readExploration(exploration(undefined, { steps: [createEmpty], expect: expectations })))

  test('hold, and those after the last fault do not apply while the process is down', async () => {
    const prepared = await prepare([
      whenCreated(REGISTERED),
      { always: 'pods.size() == 0' },
      { stable: REGISTERED, for: '5s' },
      { converges: true, for: '5s' },
      { always: REGISTERED, after: 'lastFault' },
    ])
    const { problems, firedAt, expectations } = await runOnce(prepared, {
      point: { fault: 'ControllerCrash', step: 'create' },
    })
    expect(problems).toEqual([])
    expect(firedAt).toBeDefined()
    expect(expectations.monitors.map(({ isReached }) => isReached)).toEqual([true, true, true, true, true])
  })

  test('a missed deadline is reported', async () => {
    const { problems } = await runOnce(
      await prepare([{ name: 'runs', ...whenCreated('pods.size() > 0'), within: '5s' }]),
      {},
    )
    expect(problems).toMatchObject([{ text: expect.stringContaining('expectation "runs" is broken') }])
  })
})

test('hot-loop fails without a fault', async () => {
  const { failures, text } = await exploreProcess(exploration('hot-loop', { steps: [createEmpty] }))
  expect(failures, text).toMatchObject([{ hasFired: false, step: 'create' }])
  expect(failures[0].problems.join('\n')).toContain('status.reconciles')
})

test('the merged shards of a search find a bug, and the printed command repeats it', async () => {
  const fields = { steps: [createEmpty, example.steps.at(-1)], faults: { kinds: ['ServerError'] } }
  const file = exploration('swallowed-error', fields)
  const shards = []
  for (const shard of ['1/2', '2/2']) shards.push(await runCommand(explore, file, '--shard', shard))
  expect(shards.map(({ code }) => code).sort()).toEqual([0, 1])

  expect(Object.keys(JSON.parse(shards[0].text).inputs)).toEqual(
    expect.arrayContaining(['node', 'main.mjs', 'install.yaml']),
  )

  const merged = await runCommand(merge, ...shards.map(({ text }) => fileWith(text)))
  const failure = 'Failure 1, with ServerError at delete configmaps cache-system/default.scratch in step "delete"'
  expect(merged).toMatchObject({ code: 1, text: expect.stringContaining(failure) })
  expect(merged.text).toContain('1 distinct failure')
  expect(merged.text).toContain('could not remove the registration')

  const [, line] = merged.text.match(/To repeat it: kubefold explore (.*)/)
  const words = line.split(' ').map((word) => word.replace(/^'|'$/g, ''))
  expect(await runCommand(explore, ...words)).toMatchObject({ code: 1, text: expect.stringContaining(failure) })
})

test('the inputs of a shard change with the program', () => {
  const spec = readExploration(
    exploration(undefined, { controller: { ...example.controller, command: ['./manager'], env: {} } }),
  )
  const [one, other] = ['one', 'other'].map((text) => {
    writeFileSync(join(folder, 'manager'), text, { mode: 0o755 })
    return inputsOf(spec, new Map())
  })
  expect(one['./manager']).not.toBe(other['./manager'])
})

describe('an operator with a fixed port', () => {
  const replay = { fault: 'ControllerCrash', step: 'create', untilStep: 'create' }
  const PARALLEL = typeof findNamespaceTools() === 'string' ? 'cannot be created' : 'its own network namespace'

  async function exploreWith(fields) {
    const controller = { ...example.controller, ...fields }
    const file = exploration(undefined, { controller, steps: [createEmpty] })
    const { points, text } = await exploreProcess(file, { replay, jobs: 4 })
    expect(points, text).toMatchObject([{ outcome: 'passed' }])
    expect(text).not.toContain('controller.metrics did not answer')
    return text
  }

  test('runs in parallel where namespaces are permitted, even if only its log shows the port', async () => {
    const script = `require('net').createServer().listen(${await reservePort()}, '127.0.0.1', () => import('./main.mjs'))`
    expect(await exploreWith({ command: [process.execPath, '-e', script] })).toContain(PARALLEL)
  })

  test('runs alone if it needs a server outside', async () => {
    const fake = createServer((socket) => socket.end()).listen(0, '127.0.0.1')
    await once(fake, 'listening')
    onTestFinished(() => void fake.close())
    const script = `require('net').connect(${fake.address().port}, '127.0.0.1', () => import('./main.mjs')).resume()`
    const fields = { command: [process.execPath, '-e', script], webhooks: { port: await reservePort() } }
    expect(await exploreWith(fields)).toContain('Only one run went on at a time')
  })

  test('runs alone without unshare', async () => {
    vi.stubEnv('PATH', pathWithOnly('rm'))
    onTestFinished(() => void vi.unstubAllEnvs())
    const fields = { command: [process.execPath, 'main.mjs'], webhooks: { port: await reservePort() } }
    expect(await exploreWith(fields)).toContain('a network namespace cannot be created')
  })

  function pathWithOnly(program) {
    symlinkSync(`/bin/${program}`, join(folder, program))
    return folder
  }
})

test('the time budget ends runs that are waiting', async () => {
  const controller = { ...example.controller, command: ['sleep', '3600'] }
  const report = await exploreProcess(exploration(undefined, { controller }), { time: '1s' })
  expect(report).toMatchObject({ ok: false, runs: 0, inconclusive: [expect.stringContaining('time budget')] })
})

test('an interrupted search keeps a failure that it has not repeated yet', async () => {
  const { bug, create, point } = SEEDED[1]
  const prepared = await prepareWorld(readExploration(exploration(bug, { steps: [create, stepNamed(point.step)] })))
  const controller = new AbortController()
  const onProgress = (text) => text.startsWith('1 of') && controller.abort()
  const part = await searchProcess(prepared, { replay: point, signal: controller.signal, onProgress })
  expect(part).toMatchObject({ isInterrupted: true, runs: 4, unconfirmed: [{ point, attempts: 1 }] })
})

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
])('%s prints the report, and ends the operator and its children', async (signal, code) => {
  // Each process holds a connection to this server for as long as it lives.
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close())
  const closed = []
  const started = new Promise((resolve) =>
    server.on('connection', (socket) => {
      socket.on('error', () => {}).resume()
      if (closed.push(new Promise((done) => socket.on('close', done))) === 2) resolve()
    }),
  )
  const hold = `require('net').connect(${server.address().port}, '127.0.0.1'); process.on('SIGINT', () => {})`
  const fork = `require('child_process').spawn(process.execPath, ['-e', ${JSON.stringify(hold)}])`
  const command = [process.execPath, '-e', `${hold}; ${fork}; import('./main.mjs')`]
  const file = exploration(undefined, { controller: { ...example.controller, command } })
  const main = join(import.meta.dirname, '../../bin/kubefold.js')
  const kubefold = spawn(process.execPath, [main, 'explore', file, '--jobs=1'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const output = readText(kubefold.stdout)
  onTestFinished(() => void kubefold.kill('SIGKILL'))
  const exited = once(kubefold, 'exit')
  await Promise.race([started, exited])
  kubefold.kill(signal)
  expect(await exited).toEqual([code, null])
  expect(await output).toContain('the search was interrupted')
  expect((await Promise.all(closed)).length).toBeGreaterThanOrEqual(2)
})
