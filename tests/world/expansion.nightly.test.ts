/** Small inputs that expand to far more data or work end at a limit, and the cluster goes on. */
import { deflateRawSync, gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import { cluster } from '../../engine/index.ts'
import { expandVariables } from '../../engine/node/podman/dockerfile.ts'
import { sessionInUrl } from '../../lessons/shared/share-link.ts'

const times = (count, item) => Array.from({ length: count }, (_, index) => item(index))
const script = (text) => ({ command: ['sh', '-c', text] })

function runPod(container, duration) {
  const started = cluster({ nodes: 1 })
  const containers = [{ name: 'c', image: 'busybox', ...container }]
  started.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec: { containers } })
  started.advance(duration)
  return started
}

const SLOWED = 'so this process now sleeps longer than it asks to'

/** A gzip stream of many members, which is quick to build. */
const gzipOfSpaces = (megabytes) => Buffer.concat(new Array(megabytes).fill(gzipSync(Buffer.alloc(1_000_000, ' '))))

describe('a loop with short sleeps', () => {
  test.each([
    [
      'text tools',
      script('x=$(printf %0999999d 1); while true; do echo $x | cat >/dev/null; echo .; sleep 0.001; done'),
    ],
    [
      'awk',
      script(
        'while true; do awk \'BEGIN { for (i = 0; i < 200; i++) x = tolower(sprintf("%9999999s", i)) }\'; echo .; sleep 0.01; done',
      ),
    ],
    [
      'Python',
      {
        image: 'python',
        command: [
          'python3',
          '-u',
          '-c',
          'import time\nwhile True:\n  x = "a" * 9999999\n  print(".")\n  time.sleep(0.001)',
        ],
      },
    ],
  ])('is slowed if it runs %s', (_name, container) => {
    const { run } = runPod(container, '5m')
    const log = run('kubectl logs p').out
    expect(log.split(SLOWED)).toHaveLength(2)
    expect(log.match(/^\.$/gm).length).toBeLessThan(100)
    expect(run('kubectl get pod p --no-headers').out).toMatch(/Running +0 /)
  })

  test('keeps its rate if it does little', () => {
    const log = runPod(script('while sleep 0.01; do echo .; done'), '25s').run('kubectl logs p').out
    expect(log).toMatch(/^(\.\n){1500,}$/)
  })
})

test('an expensive exec probe fails with the limit', () => {
  const readinessProbe = { periodSeconds: 1, exec: script('printf %03999999d 1 | cat >/dev/null; date') }
  const { run } = runPod({ command: ['sleep', '1d'], readinessProbe }, '1m')
  expect(run('kubectl events').out).toMatch(/Readiness probe failed: kubefold's limit .* longer periodSeconds/)
})

describe('$(VAR) references', () => {
  const doubling = (count) =>
    times(count, (at) => ({ name: `A${at}`, value: at === 0 ? 'x' : `$(A${at - 1})$(A${at - 1})` }))

  test.each([
    ['env', { env: doubling(40) }],
    ['command, args and subPathExpr', { env: doubling(18), args: times(5000, () => '$(A17)') }],
  ])('in %s have a limit', (field, container) => {
    const [{ status }] = runPod(container, '20s').list('pods', 'default')
    expect(status.containerStatuses[0].state.waiting).toEqual({
      reason: 'CreateContainerConfigError',
      message: expect.stringContaining(`${field}: kubefold's limit of 4000000 characters`),
    })
  })
})

test('tar fails on a truncated gzip archive', () => {
  const truncated = gzipOfSpaces(1).subarray(0, 100).toString('base64')
  const { run } = runPod(script('sleep 1d'), '30s')
  expect(run(`kubectl exec p -- sh -c 'echo ${truncated} | base64 -d | tar tz'`)).toMatchObject({
    code: 1,
    err: expect.stringContaining('corrupt or truncated'),
  })
})

test('tar and cp have limits', () => {
  const { run } = runPod({ command: ['sleep', '1d'] }, '20s')
  const inPod = (line) => run(`kubectl exec p -- sh -c '${line}'`).err
  expect(inPod(`echo ${gzipOfSpaces(20).toString('base64')} | base64 -d | tar tz`)).toContain("tar: kubefold's limit")
  const doubling =
    'cd /tmp; mkdir a; touch a/$(seq -s " a/" 700); for i in $(seq 40); do cp -r a b || exit; mv b a/d$i; done'
  expect(inPod(doubling)).toContain('files in a directory that cp copies')
})

describe('a Helm release Secret', () => {
  function listWith(content) {
    const { apply, run } = cluster({ nodes: 0 })
    const metadata = { name: 'sh.helm.release.v1.a.v1', labels: { owner: 'helm', name: 'a' } }
    apply({ apiVersion: 'v1', kind: 'Secret', metadata, stringData: { release: content.toString('base64') } })
    return run('helm list -q')
  }

  test('that expands is an error', () => {
    expect(listWith(gzipOfSpaces(100)).err).toContain('bytes of a Helm release')
  })

  test('that holds no release is skipped', () => {
    expect(listWith(gzipSync('{"name":"a"}'))).toMatchObject({ out: '', err: '', code: 0 })
  })
})

test('nested defaults of a CRD have a limit', () => {
  const object = (properties) => ({ type: 'object', properties })
  const nested = (depth) =>
    depth === 0
      ? object({})
      : { type: 'array', default: times(10, () => ({})), items: object({ a: nested(depth - 1) }) }
  const versions = [
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: object({ spec: nested(10) }) } },
  ]
  const { apply, advance } = cluster({ nodes: 0 })
  apply({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'things.example.com' },
    spec: { group: 'example.com', scope: 'Namespaced', names: { kind: 'Thing', plural: 'things' }, versions },
  })
  advance('5s')
  expect(() => apply({ apiVersion: 'example.com/v1', kind: 'Thing', metadata: { name: 'a' } })).toThrow(
    'bytes that the defaults of a CRD add to an object',
  )
})

test('the limit on YAML aliases holds for all the documents of a file together', () => {
  const data = `  a: &a ${'x'.repeat(10_000)}\n${times(100, (index) => `  k${index}: *a\n`).join('')}`
  const text = `---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n${data}`.repeat(20)
  const { manifests, findings } = readManifests(text, 'a.yaml')
  expect(manifests).toHaveLength(16)
  expect(findings[0].message).toContain('excessive aliasing')
})

test('the variables of a Dockerfile have a limit', () => {
  expect(() => expandVariables('$A'.repeat(1000), new Map([['A', 'x'.repeat(10_000)]]))).toThrow(
    'Dockerfile instruction',
  )
})

test('a share link that expands is refused', async () => {
  const fragment = deflateRawSync(Buffer.alloc(40_000_000, ' '), { level: 1 }).toString('base64url')
  expect(await sessionInUrl(`https://example.com/#s=${fragment}`)).toEqual({ limit: 'size', max: 32_000_000 })
})
