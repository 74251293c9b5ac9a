/** What a cluster has stored is not the user's mistake, and neither is what kubefold leaves out of the simulation. */
import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { check } from '../../../library/check.ts'
import { NEWEST_MINOR, OLDEST_MINOR } from '../../model/versions/kubernetes-version.ts'

const NEWEST = `v1.${NEWEST_MINOR}.0`
const UNKNOWN = `v1.${NEWEST_MINOR + 2}.1`

const stored = (object) => ({
  ...object,
  metadata: { ...object.metadata, uid: `uid-${object.metadata.name}`, resourceVersion: '7' },
  status: object.status ?? {},
})
const node = (kubeletVersion, name = 'a') =>
  stored({ apiVersion: 'v1', kind: 'Node', metadata: { name }, status: { nodeInfo: { kubeletVersion } } })
const deployment = (container = {}, pod = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'web', image: 'nginx:1.29', ...container }], ...pod },
    },
  },
})
const probed = (fields) => deployment({ readinessProbe: { httpGet: { path: '/', port: 80, ...fields } } })
const list = (...items) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
const run = (files, options = {}) => check({ files }, { lints: { all: false }, ...options })
const checkDump = (items, options = {}) => run({ 'dump.json': list(...items) }, options)
const problems = ({ findings }) =>
  findings.filter(({ severity }) => severity !== 'note').map(({ severity, message }) => `${severity}: ${message}`)

describe('a dump as the input', () => {
  test.each([NEWEST, UNKNOWN, `v1.${OLDEST_MINOR}.4-eks-abc`])('has the version of its newest Node, %s', (version) => {
    const report = checkDump([node('v1.29.1', 'old'), node(version), stored(probed({ protocol: 'HTTP1' }))])
    expect(problems(report)).toEqual([])
    expect(report).toMatchObject({ kubernetesVersion: { api: version }, objects: [{ verdict: 'ready' }] })
  })

  test('may have its Nodes in another file', () => {
    const files = { 'nodes.json': list(node(UNKNOWN)), 'apps.json': list(stored(probed({ madeUp: 1 }))) }
    expect(problems(run(files))).toEqual([])
  })

  test('does not give its version to other manifests', () => {
    const other = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }
    const report = checkDump([node(UNKNOWN), stored(probed({ madeUp: 1 })), other])
    expect(problems(report)).toEqual([])
    expect(report.kubernetesVersion).toBeUndefined()
  })

  test.each([[[]], [[node('v1.35.0')]], [[node('v1.37.0')]]])('may be newer than its Nodes show (%#)', (nodes) =>
    expect(problems(checkDump([...nodes, stored(probed({ protocol: 'HTTP2' }))]))).toEqual([]),
  )

  test('keeps the defaults of its server out of a check against an older version', () => {
    const older = (protocol) => checkDump([node(NEWEST), stored(probed({ protocol }))], { kubernetesVersion: '1.33' })
    expect(problems(older('HTTP1'))).toEqual([])
    expect(problems(older('HTTP2'))).toEqual([expect.stringMatching(/^error: .*v1.33 does not have this field/)])
  })

  test('may have unknown fields and kinds if its version is unknown', () => {
    const container = {
      env: [{ name: 'A', valueFrom: { madeUpRef: { name: 'a' } } }],
      envFrom: [{ prefix: 'A', madeUpRef: { name: 'a' } }],
      livenessProbe: { madeUpAction: { port: 80 }, periodSeconds: 5 },
      volumeMounts: [{ name: 'files', mountPath: '/files' }],
    }
    const volumes = [{ name: 'files', projected: { sources: [{ madeUpSource: { path: 'a' } }] } }]
    const kind = stored({ apiVersion: 'apps/v1', kind: 'Fleet', metadata: { name: 'a' } })
    const report = checkDump([node(UNKNOWN), stored(deployment(container, { volumes })), kind])
    expect(problems(report)).toEqual([])
    expect(report.assumptions.filter(({ message }) => message.includes('left out'))).toHaveLength(5)
  })

  test('does not fail because a file that was left out is missing', () => {
    const container = {
      image: 'busybox:1.37',
      command: ['sh', '-c', 'cat /files/a && sleep 1d'],
      volumeMounts: [{ name: 'files', mountPath: '/files' }],
    }
    const volumes = [{ name: 'files', projected: { sources: [{ madeUpSource: { path: 'a' } }] } }]
    expect(problems(checkDump([node(UNKNOWN), stored(deployment(container, { volumes }))]))).toEqual([])
  })

  test.each([
    ['a misspelt field', [stored(probed({ schem: 'HTTP' }))], 'error'],
    ['an unknown field in a known version', [node(NEWEST), stored(probed({ madeUp: 1 }))], 'error'],
    ['an unknown field in an edited object', [{ ...stored(probed({ madeUp: 1 })), status: undefined }], 'error'],
    ['an unknown field without Nodes', [stored(probed({ madeUp: 1 }))], 'warning'],
  ])('is still told of %s', (_, items, severity) =>
    expect(problems(checkDump(items))).toEqual([expect.stringMatching(`^${severity}: .*unknown field`)]),
  )
})

describe('a dump as the base', () => {
  const upgrade = (dump, next) =>
    check(
      { files: { 'dump.json': list(...dump), 'app/web.json': JSON.stringify(next) }, paths: ['app'] },
      { base: 'dump.json', lints: { all: false } },
    )

  test.each([[[]], [[node(NEWEST)]], [[node(UNKNOWN)]]])('may have defaults of a newer server (%#)', (nodes) => {
    const report = upgrade([...nodes, stored(probed({ protocol: 'HTTP1' }))], probed({ path: '/index.html' }))
    expect(report).toMatchObject({ exit: 0, findings: [] })
  })

  test('gives its version to the manifests', () => {
    const dump = (version) => [node(version), stored(probed({}))]
    expect(problems(upgrade(dump(NEWEST), probed({ protocol: 'HTTP2' })))).toEqual([])
    expect(problems(upgrade(dump(UNKNOWN), probed({ madeUp: 1 })))).toEqual([
      expect.stringMatching(/^warning: .*a newer version of Kubernetes may have/),
    ])
    expect(upgrade(dump(UNKNOWN), probed({ schem: 'HTTP' })).exit).toBe(1)
  })

  test('may accept more values if its version is unknown, but not in a custom resource', () => {
    const schema = { openAPIV3Schema: { type: 'object', properties: { size: { type: 'string', enum: ['small'] } } } }
    const definition = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'teas.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Namespaced',
        names: { kind: 'Tea', plural: 'teas' },
        versions: [{ name: 'v1', served: true, storage: true, schema }],
      },
    }
    const tea = { apiVersion: 'example.com/v1', kind: 'Tea', metadata: { name: 'a' }, size: 'huge' }
    const problemsOf = (...items) => problems(upgrade([node(UNKNOWN)], { apiVersion: 'v1', kind: 'List', items }))
    expect(problemsOf(probed({ scheme: 'QUIC' }))).toEqual([expect.stringMatching(/^warning: .*Unsupported value/)])
    expect(problemsOf(definition, tea)).toEqual([expect.stringMatching(/^error: .*Unsupported value/)])
  })
})

describe('a field whose feature gate is off, without a version', () => {
  const checkWritten = (object) => run({ 'a.json': JSON.stringify(object) }, { static: true })
  const volumes = [{ name: 'a', emptyDir: {} }]

  test.each([
    ['emptyDir.mode', deployment({}, { volumes: [{ name: 'a', emptyDir: { mode: 0o700 } }] })],
    ['httpGet.protocol', probed({ protocol: 'HTTP2' })],
    [
      'bindMountOptions',
      deployment({ volumeMounts: [{ name: 'a', mountPath: '/a', bindMountOptions: ['noexec'] }] }, { volumes }),
    ],
    ['stopSignal', deployment({ lifecycle: { stopSignal: 'SIGINT' } })],
  ])('%s gets a warning', (field, object) =>
    expect(problems(checkWritten(object))).toEqual([expect.stringMatching(`^warning: .*${field}: .* silently drops`)]),
  )

  test('is told of the version that has it', () =>
    expect(checkWritten(probed({ protocol: 'HTTP2' })).findings[0].fix).toContain('--kubernetes-version 1.38'))

  test('gets none if it has the value that a newer server fills in', () =>
    expect(problems(checkWritten(probed({ protocol: 'HTTP1' })))).toEqual([]))
})

test('a probe that was left out is not reported as missing', () => {
  const service = stored({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web', namespace: 'default' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  })
  const lints = { all: false, 'no-readiness-probe': true, 'no-liveness-probe': true }
  const findingsWith = (container) =>
    checkDump([node(UNKNOWN), stored(deployment(container)), service], { lints, static: true }).findings.filter(
      ({ message }) => /has no \w+Probe/.test(message),
    )
  const probe = { madeUpAction: { port: 80 } }
  expect(findingsWith({})).toHaveLength(2)
  expect(findingsWith({ readinessProbe: probe, livenessProbe: probe })).toEqual([])
})

test('files whose owner is left out stay readable', () => {
  const container = {
    image: 'busybox:1.37',
    command: ['sh', '-c', 'cat /files/name && sleep 1d'],
    volumeMounts: [{ name: 'files', mountPath: '/files' }],
  }
  const items = [{ path: 'name', fieldRef: { fieldPath: 'metadata.name' } }]
  const volumes = [{ name: 'files', downwardAPI: { items, defaultMode: 0o400, defaultUser: 1000 } }]
  const pod = { volumes, securityContext: { runAsUser: 1000, runAsGroup: 1000 } }
  const report = run({ 'a.json': JSON.stringify(deployment(container, pod)) }, { kubernetesVersion: '1.38' })
  expect(report).toMatchObject({ findings: [], objects: [{ verdict: 'ready' }] })
})
