/** Request bodies in JSON, YAML and protobuf, and all four kinds of patch, against one API server. */
import fc from 'fast-check'
import { expect } from 'vitest'
import { writeProtobuf } from '../../engine/apiserver/http/protobuf.ts'
import { serveHttp } from '../../engine/apiserver/http/serve-http.ts'
import { newApiServer } from '../../engine/apiserver/server.ts'
import { applyPatch } from '../../engine/kubectl/local-patch.ts'
import { drawForSeed } from '../../engine/std/draw.ts'
import { freezePlain } from '../../engine/std/plain.ts'
import { formatYaml, parseYaml } from '../../engine/std/yaml.ts'
import '../../engine/parts/index.ts'
import { fuzz, HARD_WORDS, mutations } from './fuzz.ts'

const CONNECTION = { tokens: () => undefined, user: { name: 'admin', groups: ['system:masters'] } }
const AT = { now: 0, draw: drawForSeed(1) }
const COLLECTION = '/apis/apps/v1/namespaces/team/deployments'

const container = { name: 'c', image: 'nginx', ports: [{ containerPort: 80 }], resources: { limits: { cpu: '1' } } }
const template = {
  metadata: { labels: { a: 'b' } },
  spec: { terminationGracePeriodSeconds: 5, containers: [container] },
}
const deployment = (name: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, finalizers: ['a.test/b'], annotations: { a: 'b' } },
  spec: { replicas: 1, selector: { matchLabels: { a: 'b' } }, template },
})

type Server = ReturnType<typeof newApiServer>

const send = (server: Server, method: string, path: string, type: string, body: string) =>
  serveHttp(server, { method, path, headers: { 'content-type': `application/${type}` }, body }, CONNECTION, AT)

const [withNamespace] = send(newApiServer(), 'POST', '/api/v1/namespaces', 'json', '{"metadata":{"name":"team"}}')
const [SERVER] = send(withNamespace, 'POST', COLLECTION, 'json', JSON.stringify(deployment('web')))

function expectResponse(method: string, path: string, type: string, body: string): void {
  const [, response] = send(SERVER, method, path, type, body)
  expect(response.code).not.toBe(404)
  if (response.code >= 400) expect(response.body).toMatchObject({ kind: 'Status' })
  else freezePlain(response.body)
}

/** Replaces one key or scalar of a JSON text, so that the text stays valid. */
function substitutions(samples: readonly unknown[]): fc.Arbitrary<string> {
  const directives = ['$patch', '$retainKeys', '$setElementOrder/containers', '$deleteFromPrimitiveList/finalizers']
  const keys = fc.constantFrom(...HARD_WORDS, ...directives, '', '/', 'name').map((word) => JSON.stringify(word))
  const scalars = fc.constantFrom(
    'null',
    '[]',
    '{}',
    '[null]',
    '[[]]',
    '[{}]',
    'true',
    '-1',
    '1.0',
    '1e999',
    '9007199254740993',
  )
  return fc
    .tuple(fc.constantFrom(...samples), fc.nat(), keys, fc.oneof(keys, scalars))
    .map(([sample, at, key, value]) => {
      const text = JSON.stringify(sample)
      const tokens = [...text.matchAll(/"[^"]*"|\d+|null/g)]
      const { index, 0: token } = tokens[at % tokens.length]!
      const end = index + token.length
      return text.slice(0, index) + (text[end] === ':' ? key : value) + text.slice(end)
    })
}

const inputs = (samples: readonly unknown[]): fc.Arbitrary<string> =>
  fc.oneof(
    substitutions(samples),
    substitutions(samples),
    mutations(
      samples.map((sample) => JSON.stringify(sample)),
      [...'{}[],"/~'],
    ),
  )

fuzz('JSON bodies', inputs([deployment('new')]), (body) => expectResponse('POST', COLLECTION, 'json', body))

fuzz('YAML bodies', mutations([formatYaml(deployment('new'))], [...'-:&*\n ']), (body) =>
  expectResponse('POST', COLLECTION, 'yaml', body),
)

const BYTES = [...'\x00\x01\x08\x0a\x0b\x12\x7f\x80\xff', `${'\xff'.repeat(9)}\x01`]

const messages = fc.array(fc.tuple(fc.nat(), fc.constantFrom(...BYTES)), { minLength: 1, maxLength: 3 }).map((edits) =>
  edits.reduce(
    (bytes, [at, replacement]) => {
      const start = at % bytes.length
      return bytes.slice(0, start) + replacement + bytes.slice(start + replacement.length)
    },
    writeProtobuf(deployment('new'))!,
  ),
)

fuzz('protobuf bodies', messages, (body) => expectResponse('POST', COLLECTION, 'vnd.kubernetes.protobuf', body))

const MERGES = [
  deployment('web'),
  { metadata: { '$deleteFromPrimitiveList/finalizers': ['a.test/b'], annotations: { a: null } } },
  { spec: { strategy: { $retainKeys: ['type'], type: 'Recreate' } } },
  {
    spec: {
      template: {
        spec: {
          '$setElementOrder/containers': [{ name: 'd' }],
          containers: [
            { name: 'd', image: 'x' },
            { name: 'c', $patch: 'delete' },
          ],
        },
      },
    },
  },
]

const OPERATIONS = [
  [
    { op: 'add', path: '/metadata/finalizers/-', value: 'a.test/c' },
    { op: 'remove', path: '/metadata/finalizers/0' },
  ],
  [
    { op: 'copy', from: '/metadata/annotations', path: '/metadata/labels' },
    { op: 'test', path: '/spec/replicas', value: 1 },
  ],
  [{ op: 'move', from: '/spec/replicas', path: '/spec/minReadySeconds' }],
  ...['', '/metadata', '/spec/template', '/kind'].map((path) => [{ op: 'replace', path, value: 1 }]),
]

for (const [kind, type, samples] of [
  ['json', 'json-patch+json', OPERATIONS],
  ['merge', 'merge-patch+json', MERGES],
  ['strategic', 'strategic-merge-patch+json', MERGES],
] as const)
  fuzz(`${kind} patches`, inputs(samples), (body) => {
    expectResponse('PATCH', `${COLLECTION}/web`, type, body)
    const parsed = parseYaml(body)
    if (parsed.ok) expect(applyPatch(deployment('web'), parsed.value, kind)).toBeDefined()
  })

fuzz('server-side apply', inputs([deployment('web')]), (body) =>
  expectResponse('PATCH', `${COLLECTION}/web?fieldManager=m&force=true`, 'apply-patch+yaml', body),
)
