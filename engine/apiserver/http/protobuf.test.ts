import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readRecordings } from '../../../tests/replay/archive.ts'
import { drawForSeed } from '../../std/draw.ts'
import { parsePlainJson } from '../../std/json.ts'
import { newApiServer } from '../server.ts'
import { MAGIC, readProtobuf, typeOfKind, writeProtobuf, writeWatchFrame } from './protobuf.ts'
import { writeField } from './protobuf-wire.ts'
import { serveHttp } from './serve-http.ts'
import '../../parts/index.ts'

interface Sample {
  readonly object: Record<string, unknown>
  readonly protobuf: string
}

const samples = (): readonly Sample[] =>
  readRecordings('protobuf', /^samples/)
    .get('samples.jsonl')!
    .trim()
    .split('\n')
    .map((line) => parsePlainJson(line) as Sample)

const bytesOf = (base64: string): string => Buffer.from(base64, 'base64').toString('latin1')

/** `kubectl create configmap greeting --from-literal=hello=wörld`, as a real kubectl sends it. */
const CONFIG_MAP = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'greeting', namespace: 'default' },
  data: { hello: 'wörld', nothing: '' },
}

test('recordings of a real cluster: every object reads as its JSON, and is read again as it was written', () => {
  const all = samples()
  expect(all.length).toBeGreaterThan(100)
  for (const { object, protobuf } of all) {
    expect(readProtobuf(bytesOf(protobuf))).toEqual({ value: object })
    expect(readProtobuf(writeProtobuf(object)!)).toEqual({ value: object })
  }
})

test('an object survives a round trip', () => {
  expect(readProtobuf(writeProtobuf(CONFIG_MAP)!)).toEqual({ value: CONFIG_MAP })
})

test('zero-valued scalars are omitted unless they are pointers', () => {
  const text = (number: number, value: string) => writeField({ number, value: { bytes: value } })
  const metadata = text(1, 'a') + text(2, '') + writeField({ number: 10, value: { varint: 0n } })
  const head = text(1, text(1, 'v1') + text(2, 'ConfigMap'))
  expect(readProtobuf(MAGIC + head + text(2, text(1, metadata)))).toEqual({
    value: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', deletionGracePeriodSeconds: 0 } },
  })
})

test('garbage is refused with a reason and never throws', () => {
  const noise = fc.array(fc.nat(255), { maxLength: 200 }).map((bytes) => String.fromCharCode(...bytes))
  fc.assert(
    fc.property(noise, fc.boolean(), (bytes, hasMagic) => {
      const read = readProtobuf(hasMagic ? MAGIC + bytes : bytes)
      expect('problem' in read ? read.problem : read.value.kind).toBeTruthy()
    }),
  )
})

test('a truncated body never throws', () => {
  const whole = writeProtobuf(CONFIG_MAP)!
  let rejectedCount = 0
  for (let length = 0; length < whole.length; length++)
    if ('problem' in readProtobuf(whole.slice(0, length))) rejectedCount++
  expect(rejectedCount).toBeGreaterThan(whole.length / 2)
})

test('the server accepts and returns protobuf', () => {
  const headers = {
    'content-type': 'application/vnd.kubernetes.protobuf',
    accept: 'application/vnd.kubernetes.protobuf',
  }
  const namespace = writeProtobuf({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } })!
  const connection = { tokens: () => undefined, user: { name: 'admin', groups: ['system:masters'] } }
  const at = { now: 0, draw: drawForSeed(1) }
  const [server, created] = serveHttp(
    newApiServer(),
    { method: 'POST', path: '/api/v1/namespaces', headers, body: namespace },
    connection,
    at,
  )
  expect(created.code).toBe(201)
  expect(created.headers['Content-Type']).toBe('application/vnd.kubernetes.protobuf')
  expect(readProtobuf(created.body as string)).toMatchObject({
    value: { kind: 'Namespace', metadata: { name: 'team' } },
  })
  const [, list] = serveHttp(server, { method: 'GET', path: '/api/v1/namespaces', headers, body: '' }, connection, at)
  expect(String(list.body)).toContain('NamespaceList')
  const [, table] = serveHttp(
    server,
    {
      method: 'GET',
      path: '/api/v1/namespaces/team',
      headers: { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' },
      body: '',
    },
    connection,
    at,
  )
  expect(table.body).toMatchObject({ kind: 'Table' })
})

test('a watch frame is length-prefixed', () => {
  const frame = writeWatchFrame('ADDED', CONFIG_MAP)!
  const length = [0, 1, 2, 3].reduce((sum, index) => sum * 256 + frame.charCodeAt(index), 0)
  expect(length).toBe(frame.length - 4)
  expect(frame).toContain(MAGIC)
})

test('kinds that are only sent have a type, too', () => {
  expect(typeOfKind('autoscaling/v1', 'Scale')).toBe('autoscaling.v1.Scale')
  expect(typeOfKind('v1', 'DeleteOptions')).toBe('meta.v1.DeleteOptions')
  expect(typeOfKind('acme.com/v1', 'Rocket')).toBeUndefined()
})
