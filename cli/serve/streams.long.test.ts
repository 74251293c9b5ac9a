/** Tests exec and port-forward with the official JavaScript client. */
import { PassThrough, Readable } from 'node:stream'
import { Exec, KubeConfig, PortForward, type V1Status } from '@kubernetes/client-node'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { clusterFactory } from '../../engine/library/cluster.ts'
import { ARCHIVE_END, fileMember, membersOf, symlinkMember } from '../../engine/std/ustar.ts'
import { decodeText } from './bytes.ts'
import { serveCluster } from './cluster-server.ts'

const config = new KubeConfig()
const PATIENT = { timeout: 60_000 }
let close: () => Promise<void>

beforeAll(async () => {
  const { run, advance, listen } = clusterFactory(undefined, serveCluster)({ nodes: 1 })
  run('kubectl run web --image=nginx')
  run('kubectl run box --image=busybox -- sleep 1d')
  run(`kubectl run redis --image=redis --command -- sh -c 'exec redis-server'`)
  run('kubectl run db --image=postgres --env=POSTGRES_PASSWORD=x')
  advance('2m')
  const server = await listen()
  config.loadFromString(server.kubeconfig)
  close = server.close
}, PATIENT.timeout)

afterAll(() => close())

function collector(): readonly [PassThrough, () => Buffer] {
  const chunks: Buffer[] = []
  return [new PassThrough().on('data', (chunk: Buffer) => chunks.push(chunk)), () => Buffer.concat(chunks)]
}

async function exec(pod: string, command: string[], input?: readonly Buffer[], tty = false) {
  const [stdout, received] = collector()
  const [stderr] = collector()
  const stdin = input ? Readable.from(input) : null
  const status = await new Promise<V1Status>((resolve, reject) =>
    new Exec(config).exec('default', pod, pod, command, stdout, stderr, stdin, tty, resolve).catch(reject),
  )
  return { output: received(), code: Number(status.details?.causes?.[0]?.message ?? 0) }
}

const ALL_BYTES = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))

test('exec keeps every byte, including control characters at the end of a message', async () => {
  const input = [ALL_BYTES, ...[[3], [4], [0xc3], [0xa9], [0xe2, 0x82]].map((bytes) => Buffer.from(bytes))]
  await exec('box', ['sh', '-c', 'cat >/tmp/x'], input)
  expect((await exec('box', ['cat', '/tmp/x'])).output).toEqual(Buffer.concat(input))
  expect(await exec('box', ['cat'])).toEqual({ output: Buffer.alloc(0), code: 0 })
})

test.each([ALL_BYTES, Buffer.from('\0é')])('tar copies a binary file in and out, as kubectl cp does', async (bytes) => {
  const name = `é${'x'.repeat(100)}`
  const archive = Buffer.from(fileMember(name, 0o644, decodeText(bytes)) + ARCHIVE_END, 'latin1')
  await exec('web', ['tar', '-xmf', '-', '-C', '/tmp'], [archive])
  expect((await exec('web', ['cat', `/tmp/${name}`])).output).toEqual(bytes)
  expect((await exec('web', ['ls', '-l', `/tmp/${name}`])).output.toString()).toContain(` root ${bytes.length} `)
  const { output } = await exec('web', ['tar', 'cf', '-', '-C', '/tmp', name])
  expect(membersOf(output.toString('latin1'))).toMatchObject([{ name, bytes: bytes.toString('latin1') }])
})

test('tar keeps symlinks in both directions, also with a long target', async () => {
  const long = `/${'é'.repeat(80)}`
  const archive = fileMember('d/data', 0o644, 'x') + symlinkMember('d/link', 'data') + symlinkMember('d/far', long)
  for (const _ of ['new', 'existing'])
    expect((await exec('box', ['tar', '-xmf', '-', '-C', '/tmp'], [Buffer.from(archive, 'latin1')])).code).toBe(0)
  expect((await exec('box', ['cat', '/tmp/d/link'])).output.toString()).toBe('x')
  const packed = async (...args: string[]) =>
    membersOf((await exec('box', ['tar', '-cf', '-', '-C', '/tmp', ...args])).output.toString('latin1'))
  expect((await packed('d')).map(({ target }) => target)).toEqual(['', '', long, 'data'])
  expect(await packed('-h', 'd/link')).toMatchObject([{ target: '', bytes: 'x' }])
})

test('tar ends on an archive with a negative size', () => {
  const member = fileMember('a', 0o644, '')
  expect(membersOf(`${member.slice(0, 124)}-0000001000${member.slice(135)}`)).toEqual([])
})

const K9S_SHELL = 'command -v bash >/dev/null && exec bash || exec sh'

test.each([
  ['box', 'exec sh', '/ # '],
  ['box', K9S_SHELL, '/ # '],
  ['web', K9S_SHELL, 'root@web:/# '],
  ['box', 'clear; (bash || ash || sh)', '/ # '],
])('in %s, `%s` opens an interactive shell', async (pod, script, prompt) => {
  const { output, code } = await exec(pod, ['sh', '-c', script], [Buffer.from('hostname\rexit 0\r')], true)
  expect(output.toString()).toContain(`${prompt}hostname\r\n${pod}\r\n${prompt}exit 0\r\n`)
  expect(code).toBe(0)
})

/** Sends the input, and reads until the server closes the connection. */
async function forward(pod: string, port: number, ...input: readonly string[]) {
  const [output, received] = collector()
  const [errors, reported] = collector()
  const stdin = Readable.from(input.map((text) => Buffer.from(text, 'latin1')))
  const socket = await new PortForward(config).portForward(
    'default',
    pod,
    [port],
    output,
    errors,
    stdin.pipe(new PassThrough(), { end: false }),
  )
  await expect.poll(() => (socket as { readyState: number }).readyState, PATIENT).toBe(WebSocket.CLOSED)
  return { output: received().toString('latin1'), error: reported().toString() }
}

test('port-forward carries HTTP', async () => {
  expect((await forward('web', 80, 'GET / HT', 'TP/1.0\r\n\r\n')).output).toContain('Welcome to nginx!')
  expect((await forward('web', 80, 'hello\n')).output).toMatch(/^HTTP\/1.1 400 /)
})

test('port-forward carries the Redis protocol', async () => {
  const set = ['*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$4\r\n\xff', '\r\n"\r\n']
  const { output } = await forward('redis', 6379, ...set, 'GET k\nGET no\nMULTI\nINCRBY n 2\nEXEC\n*1\r\nx\r\n')
  expect(output).toBe(
    `+OK\r\n$4\r\n\xff\r\n"\r\n$-1\r\n+OK\r\n+QUEUED\r\n*1\r\n:2\r\n-ERR Protocol error: expected '$', got 'x'\r\n`,
  )
  expect((await forward('redis', 6379, 'HELLO 3\nGET no\nQUIT\n')).output).toMatch(/^%6\r\n.*_\r\n\+OK\r\n$/s)
})

test('port-forward says why a connection fails', async () => {
  expect((await forward('db', 5432, '\0\0\0\b')).error).toContain('does not model the wire protocol of postgres')
  expect((await forward('web', 80, '\x16\x03\x01')).error).toContain('does not model TLS')
  await expect(forward('web', 0)).rejects.toMatchObject({ message: expect.stringContaining('400') })
})
