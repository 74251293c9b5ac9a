/** Tests HTTP and every upgrade path on the wire, against a server on loopback: permissions, streams and broken clients. */
import { once } from 'node:events'
import { request } from 'node:https'
import { connect as connectTcp } from 'node:net'
import { text } from 'node:stream/consumers'
import { connect } from 'node:tls'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { cluster } from '../../engine/index.ts'
import { number, synStream } from '../../tests/helpers/spdy-frames.ts'
import { generateCertificates } from './certificates.ts'
import { type Server, startServer } from './server.ts'

const PODS = '/api/v1/namespaces/default/pods'
const WATCH = '/api/v1/namespaces?watch=true&fieldSelector=metadata.name%3Ddefault'
const PATIENT = { timeout: 30_000 }
let server: Server
let ca: string

const POLICY = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: connect}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CONNECT], resources: ["*/*"]}]
  validations:
  - expression: "!request.name.startsWith('denied')"
    messageExpression: >-
      request.name + ' ' + object.kind + (has(object.path) ? ' ' + object.path : '') +
      (has(object.command) ? ' ' + object.command.join('+') : '') + (has(object.stdin) ? ' stdin' : '') +
      (has(object.ports) ? ' ' + object.ports.map(port, string(port + 1)).join('+') : '')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: connect}
spec: {policyName: connect, validationActions: [Deny]}
`

beforeAll(async () => {
  const { run, advance, apply, world } = cluster({ nodes: 1 })
  run('kubectl run web --image=nginx')
  run(`kubectl run box --image=busybox -- sh -c 'while :; do echo é; echo err >&2; sleep 1; done'`)
  run('kubectl run done --image=busybox --restart=Never -- true')
  run('kubectl create role get --verb=get --resource=pods,pods/exec,pods/attach,pods/portforward,pods/log')
  run('kubectl create role create --verb=create --resource=pods/exec,pods/attach,pods/portforward')
  run('kubectl create role proxy --verb=get --resource=pods/proxy --resource-name=web:80')
  run('kubectl create rolebinding get --role=get --user=reader --user=operator')
  run('kubectl create rolebinding create --role=create --user=operator')
  run('kubectl create rolebinding proxy --role=proxy --user=reader')
  const containers = [{ name: 'shell', image: 'busybox', stdin: true }]
  apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'shell' }, spec: { containers } }))
  apply(POLICY)
  advance('1m')
  const user = (name: string, ...groups: string[]) => [name, { name, groups }] as const
  const tokens = new Map([user('admin', 'system:masters'), user('reader'), user('operator')])
  const certificates = await generateCertificates()
  ca = certificates.authority.cert
  server = await startServer(world(), { certificates, tokens, speed: 20 })
}, 60_000)

afterAll(() => server.close())

const reports = vi.spyOn(process.stderr, 'write')
beforeEach(() => void reports.mockClear())
afterEach(() => expect(reports).not.toHaveBeenCalled())

type Headers = Record<string, string | string[]>

const as = (user: string): Headers => ({ Authorization: `Bearer ${user}` })

const overWebSocket = (protocol?: string): Headers => ({
  Connection: 'Upgrade',
  Upgrade: 'websocket',
  Origin: 'https://localhost',
  'Sec-WebSocket-Version': '13',
  'Sec-WebSocket-Key': 'AAAAAAAAAAAAAAAAAAAAAA==',
  ...(protocol && { 'Sec-WebSocket-Protocol': protocol }),
})

const overSpdy = (protocol: string): Headers => ({
  Connection: 'Upgrade',
  Upgrade: 'SPDY/3.1',
  'X-Stream-Protocol-Version': protocol,
})

function send(path: string, headers: Headers = {}, method = 'GET', body = '') {
  return new Promise<{ code: number; body: string }>((resolve, reject) =>
    request(server.url + path, { method, ca, agent: false, headers: { ...as('admin'), ...headers } })
      .on('response', async (response) => resolve({ code: response.statusCode!, body: await text(response) }))
      .on('upgrade', (_response, socket) => {
        socket.destroy()
        resolve({ code: 101, body: '' })
      })
      .on('error', reject)
      .end(Buffer.from(body)),
  )
}

const EXEC = `${PODS}/box/exec?command=cat&stdin=1&stdout=1`
const ATTACH = `${PODS}/shell/attach?stdin=1&stdout=1`
const FORWARD = `${PODS}/web/portforward`

const CONTAINER_STREAMS = [
  ['exec over WebSocket', EXEC, overWebSocket('v5.channel.k8s.io')],
  ['exec in base64', EXEC, overWebSocket('base64.channel.k8s.io')],
  ['exec over SPDY', EXEC, overSpdy('v4.channel.k8s.io')],
  ['attach over WebSocket', ATTACH, overWebSocket('v4.channel.k8s.io')],
  ['attach over SPDY', ATTACH, overSpdy('v4.channel.k8s.io')],
  ['port-forward over WebSocket', `${FORWARD}?ports=80`, overWebSocket('v4.channel.k8s.io')],
  ['port-forward over SPDY', FORWARD, overSpdy('portforward.k8s.io')],
  ['port-forward through a tunnel', FORWARD, overWebSocket('SPDY/3.1+portforward.k8s.io')],
] as const

const ALL_STREAMS = [
  ...CONTAINER_STREAMS,
  ['a log', `${PODS}/box/log?follow=true`, overWebSocket()],
  ['a watch', WATCH, overWebSocket()],
] as const

test.each([
  ['OPTIONS', '*', ''],
  ['GET', 'https://localhost/livez', 'ok'],
])('%s accepts the request target %s', async (method, path, body) => {
  const [response] = await once(request(server.url, { method, path, ca, agent: false }).end(), 'response')
  expect([response.statusCode, await text(response)]).toEqual([200, body])
})

describe('authorization and admission', () => {
  test.each(CONTAINER_STREAMS)('%s needs the verb create', async (_name, path, headers) => {
    expect((await send(path, { ...headers, ...as('reader') })).code).toBe(403)
    expect((await send(path, { ...headers, ...as('reader') }, 'POST')).code).toBe(403)
    expect((await send(path, { ...headers, 'Impersonate-User': 'reader' })).code).toBe(403)
    expect((await send(path, { ...headers, ...as('operator') })).code).toBe(101)
  })

  test('the name of a proxy includes the port, and OPTIONS is not a get', async () => {
    const code = async (name: string, method?: string) =>
      (await send(`${PODS}/${name}/proxy/`, as('reader'), method)).code
    expect([await code('web:80'), await code('web'), await code('web:80', 'OPTIONS')]).toEqual([200, 403, 403])
  })

  test.each([
    [`${PODS}/denied/exec?command=ls&command=-l&stdin=False&kind=X&path=p`, 'denied PodExecOptions ls+-l'],
    [`${PODS}/denied/attach?command=ls&stdin=1`, 'denied PodAttachOptions stdin'],
    [`${PODS}/denied/portforward?ports=80,81&ports=82`, 'denied PodPortForwardOptions 81+82+83'],
    [`${PODS}/denied:80/proxy/a%20b?c=d`, 'denied:80 PodProxyOptions /a b'],
    ['/api/v1/namespaces/default/services/denied/proxy/', 'denied ServiceProxyOptions /'],
    ['/api/v1/nodes/denied/proxy/pods', 'denied NodeProxyOptions /pods'],
  ])('admission sees the options of %s', async (path, seen) => {
    for (const headers of [{}, overWebSocket(), overSpdy('v4.channel.k8s.io')])
      expect(JSON.parse((await send(path, headers)).body).message.split('denied request: ')[1]).toBe(seen)
  })

  test.each(['DELETE', 'PUT', 'PATCH', 'POST'])('%s through a proxy is a CONNECT for admission', async (method) => {
    expect((await send(`${PODS}/denied/proxy/a`, {}, method)).body).toContain('denied PodProxyOptions /a')
  })

  test('a token may be a subprotocol', async () => {
    const token = (user: string) => `base64url.bearer.authorization.k8s.io.${Buffer.from(user).toString('base64url')}`
    const code = async (protocols: string) =>
      (await send(WATCH, { ...overWebSocket(protocols), Authorization: [] })).code
    expect(await code(`${token('admin')}, base64.binary.k8s.io`)).toBe(101)
    expect(await code(`${token('reader')}, x`)).toBe(403)
    for (const protocols of [token('admin'), `${token('unknown')}, x`, `${token('admin')}, ${token('admin')}, x`])
      expect(await code(protocols)).toBe(401)
  })
})

/** Opens a stream, and returns the TLS connection and the TCP connection under it. */
async function upgraded(path: string, headers: Headers) {
  const tcp = connectTcp(server.port, '127.0.0.1').on('error', () => {})
  const tls = connect({ socket: tcp, ca, servername: 'localhost' }).on('error', () => {})
  const lines = Object.entries({ Host: 'localhost', ...as('admin'), ...headers }).map(
    (pair) => `${pair.join(': ')}\r\n`,
  )
  tls.write(`GET ${path} HTTP/1.1\r\n${lines.join('')}\r\n`)
  expect(String((await once(tls, 'data'))[0])).toMatch(/^HTTP\/1.1 101 /)
  return { tcp, tls: tls.resume(), closed: new Promise((resolve) => tls.on('close', resolve)) }
}

const bytes = (hex: string): Buffer => Buffer.from(hex.replaceAll(' ', ''), 'hex')

const BROKEN_WEBSOCKET_FRAMES = [
  bytes('81 82 00000000 fffe'), // text that is not UTF-8
  bytes('82 01 00'), // no mask
  bytes('8f 80 00000000'), // an unknown opcode
  bytes('f2 80 00000000'), // reserved bits
  bytes('80 80 00000000'), // a continuation of nothing
  bytes('88 82 00000000 0001'), // an invalid close code
  bytes('82 ff 00000000ffffffff 00000000'), // 4 GiB
]

const BROKEN_SPDY_FRAMES = [
  bytes('80030001 00000000'), // a stream without an ID
  bytes('80030001 0000000e 00000001 00000000 0000 ffffffff'), // headers that are not zlib
  bytes('80030003 00000001 00'), // a short reset
  synStream(1, { long: 'x'.repeat(2_000_000) }),
]

/** A binary message with a mask of zeros. */
const message = (payload: Buffer): Buffer =>
  Buffer.concat([bytes('82 fe'), number(payload.length).subarray(2), number(0), payload])

function brokenFrames(headers: Headers): readonly Buffer[] {
  if (headers.Upgrade !== 'websocket') return BROKEN_SPDY_FRAMES
  const isTunnel = String(headers['Sec-WebSocket-Protocol']).startsWith('SPDY')
  return [...BROKEN_WEBSOCKET_FRAMES, ...(isTunnel ? BROKEN_SPDY_FRAMES.map(message) : [])]
}

describe.each(ALL_STREAMS)('%s', (_name, path, headers) => {
  test('ends on a broken frame, and the server goes on', PATIENT, async () => {
    for (const frame of brokenFrames(headers)) {
      const { tls, closed } = await upgraded(path, headers)
      tls.write(frame)
      await closed
    }
    expect((await send('/livez')).body).toBe('ok')
  })

  test('can be reset, or end within a frame', PATIENT, async () => {
    const types = path === FORWARD ? ['error', 'data'] : ['error', 'stdin', 'stdout']
    const streams = Buffer.concat(types.map((streamType, at) => synStream(2 * at + 1, { streamType, port: '80' })))
    const start = headers.Upgrade === 'websocket' ? message(streams) : streams
    for (const ending of ['reset', 'not TLS', 'end']) {
      const { tcp, tls, closed } = await upgraded(path, headers)
      await new Promise((resolve) => tls.write(Buffer.concat([start, bytes('82')]), resolve))
      await send('/livez')
      if (ending === 'reset') tcp.resetAndDestroy()
      else if (ending === 'end') tls.end()
      else tcp.end('not a TLS record')
      await closed
    }
    expect((await send('/livez')).body).toBe('ok')
  })
})

test('a bug in a stream ends only its connection', PATIENT, async () => {
  const { tls, closed } = await upgraded(ATTACH, overWebSocket('v5.channel.k8s.io'))
  reports.mockImplementationOnce(() => true)
  vi.spyOn(server.live, 'change').mockImplementationOnce(() => {
    throw new Error('a bug')
  })
  tls.write(message(Buffer.from('\0hello')))
  await closed
  expect(reports.mock.calls.join()).toContain('a bug')
  reports.mockClear()
  expect((await send('/livez')).body).toBe('ok')
})

function open(path: string, protocol?: string, headers: Headers = {}) {
  const options = { ca, origin: 'https://localhost', headers: { ...as('admin'), ...headers } as Record<string, string> }
  const socket = new WebSocket(server.url + path, protocol, options)
  const messages: { data: string; isBinary: boolean }[] = []
  socket.on('message', (data, isBinary) => messages.push({ data: String(data), isBinary }))
  const channel = (id: number) =>
    messages.flatMap(({ data }) => (data.charCodeAt(0) === id ? data.slice(1) : [])).join('')
  return { socket, messages, channel, closed: once(socket, 'close') }
}

describe('streams', () => {
  test('a watch sends one message for each event', async () => {
    const json = open(`${WATCH}&timeoutSeconds=1`)
    const protobuf = open(`${WATCH}&timeoutSeconds=1`, undefined, { Accept: 'application/vnd.kubernetes.protobuf' })
    await Promise.all([json.closed, protobuf.closed])
    expect(json.messages).toEqual([{ data: expect.stringMatching(/^\{"type":"ADDED".*\}\n$/), isBinary: false }])
    expect(protobuf.messages).toEqual([{ data: expect.stringMatching(/^\n.ADDED/), isBinary: true }])
  })

  test('timeoutSeconds=0 does not end a watch', async () => {
    const { socket, messages } = open('/api/v1/namespaces/default/configmaps?watch=true&timeoutSeconds=0')
    await once(socket, 'message')
    const body = JSON.stringify({ metadata: { name: 'later' } })
    await send('/api/v1/namespaces/default/configmaps', { 'Content-Type': 'application/json' }, 'POST', body)
    await expect.poll(() => messages.at(-1)!.data).toContain('"later"')
    socket.close()
  })

  test('a streaming list is never older than the requested version', async () => {
    const query = 'sendInitialEvents=true&resourceVersionMatch=NotOlderThan&resourceVersion=99999999'
    expect(JSON.parse((await send(`${WATCH}&${query}`)).body)).toMatchObject({ type: 'ERROR', object: { code: 504 } })
  })

  test('limitBytes counts bytes, and ends a followed log', async () => {
    expect((await send(`${PODS}/box/log?limitBytes=4`)).body).toBe('é\ne')
    const { body } = await send(`${PODS}/box/log?follow=true&tailLines=0&limitBytes=21`)
    expect(body).toBe('é\nerr\n'.repeat(3))
    const { messages, closed } = open(`${PODS}/box/log?follow=true&limitBytes=3`, 'base64.binary.k8s.io')
    await closed
    expect(messages.map(({ data }) => data)).toEqual(['', 'w6kK'])
  })

  test('attach keeps stderr apart, and sends only the streams that were requested', async () => {
    const both = open(`${PODS}/box/attach?stdout=1&stderr=1`, 'v5.channel.k8s.io')
    const errors = open(`${PODS}/box/attach?stderr=1`, 'v5.channel.k8s.io')
    for (const { channel } of [both, errors]) await expect.poll(() => channel(2), PATIENT).toMatch(/^(err\n){2,}$/)
    expect([both.channel(1), errors.channel(1)]).toEqual([expect.stringMatching(/^(é\n)+$/), ''])
    for (const { socket } of [both, errors]) socket.close()
  })

  test('an ephemeral container reads stdin', PATIENT, async () => {
    const ephemeralContainers = [{ name: 'debug', image: 'busybox', command: ['sh'], stdin: true }]
    const headers = { 'Content-Type': 'application/strategic-merge-patch+json' }
    await send(`${PODS}/web/ephemeralcontainers`, headers, 'PATCH', JSON.stringify({ spec: { ephemeralContainers } }))
    const state = async () => JSON.parse((await send(`${PODS}/web`)).body).status.ephemeralContainerStatuses?.[0].state
    await expect.poll(state, PATIENT).toHaveProperty('running')
    const { socket, channel, closed } = open(`${PODS}/web/attach?container=debug&stdin=1&stdout=1`, 'v5.channel.k8s.io')
    await once(socket, 'open')
    socket.send(Buffer.from('\0echo $((6*7)); exit\n'))
    await closed
    expect(channel(1)).toBe('42\n')
  })

  test('exec says why it cannot start', async () => {
    const headers = overWebSocket('v5.channel.k8s.io')
    expect((await send(`${PODS}/done/exec?command=ls&stdout=1`, headers)).body).toBe('container not found ("done")')
    expect((await send(`${PODS}/box/exec?command=ls`, headers)).body).toContain('at least 1 of stdin, stdout, stderr')
    const { channel, closed } = open(`${PODS}/box/exec?command=absent&stdout=1&stderr=1`, 'v5.channel.k8s.io')
    await closed
    expect([channel(2), JSON.parse(channel(3)).message]).toEqual([
      '',
      expect.stringContaining('OCI runtime exec failed'),
    ])
  })
})

describe('HTTP', () => {
  async function whoAmI(headers: Headers) {
    const path = '/apis/authentication.k8s.io/v1/selfsubjectreviews'
    const review = JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' })
    const { body } = await send(path, { 'Content-Type': 'application/json', ...headers }, 'POST', review)
    return JSON.parse(body).status.userInfo
  }

  test('a repeated header is a list, a comma is not, and values are UTF-8', async () => {
    const groups = ['a, b', ...Array.from({ length: 2100 }, (_, index) => `g${index}`)]
    const user = Buffer.from('李').toString('latin1')
    expect(
      await whoAmI({ 'Impersonate-User': user, 'Impersonate-Group': groups, 'Impersonate-Extra-x': ['1', '2'] }),
    ).toEqual({
      username: '李',
      groups: [...groups, 'system:authenticated'],
      extra: { x: ['1', '2'] },
    })
  })

  test('the request line and the headers may have 1 MiB', async () => {
    expect((await send(`/livez?${'a'.repeat(1_000_000)}`)).code).toBe(200)
    expect((await send(`/livez?${'a'.repeat(1_060_000)}`)).code).toBe(431)
  })

  test('an Upgrade header that does not apply is ignored', async () => {
    expect(await whoAmI({ Connection: 'Upgrade', Upgrade: 'h2c' })).toMatchObject({ username: 'admin' })
    expect(await send('/livez', overWebSocket())).toEqual({ code: 200, body: 'ok' })
    expect((await send(`${WATCH}&timeoutSeconds=1`, overSpdy(''))).body).toContain('"ADDED"')
  })
})
