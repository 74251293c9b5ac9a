import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parseYaml } from '../../std/yaml.ts'
import type { Client } from '../client.ts'
import { kubectl } from '../kubectl.ts'
import '../../parts/index.ts'

type Send = Client['send']

const UNREACHABLE: Send = () => ({ code: 0, body: 'connection refused' })

function build(
  files: Readonly<Record<string, string>>,
  send = UNREACHABLE,
): { readonly out: string; readonly err: string } {
  const list = (path: string) => {
    const names = Object.keys(files).flatMap((file) =>
      file.startsWith(`${path}/`) ? [file.slice(path.length + 1).split('/')[0]!] : [],
    )
    return names.length > 0 ? [...new Set(names)] : undefined
  }
  const client: Client = {
    now: 0,
    nowUnix: 0,
    draw: () => 0,
    send,
    files: {
      read: (path) => files[path],
      list,
      write: () => undefined,
      remove: () => undefined,
      makeDirectory: () => undefined,
    },
    env: {},
    workingDirectory: '/work',
  }
  return kubectl(['kustomize'], client)
}

test('updates references to a generated ConfigMap, and patches match the original name', () => {
  const { out } = build({
    '/base/kustomization.yaml': 'resources: [pod.yaml]\nconfigMapGenerator: [{name: notes, literals: [a=b]}]',
    '/base/pod.yaml':
      'apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {containers: [{name: c, image: "box:1"}], volumes: [{name: v, configMap: {name: notes}}]}',
    '/work/kustomization.yaml': `resources: [../base]
namePrefix: my-
images: [{name: box, newTag: "2"}]
patches: [{patch: "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: first, image: box}]}}"}]`,
  })
  const [, name] = /name: (my-notes-\w{10})\n/.exec(out)!
  expect(out.split('---\n')[1]).toBe(`apiVersion: v1
kind: Pod
metadata:
  name: my-p
spec:
  containers:
  - image: box:2
    name: first
  - image: box:2
    name: c
  volumes:
  - configMap:
      name: ${name}
    name: v
`)
})

test('rejects an unsupported git URL with a clear error', () => {
  expect(build({ '/work/kustomization.yaml': 'resources: [git@example.com:a/b]' }).err).toContain(
    'over SSH are not modelled',
  )
})

interface Recorded {
  /** The files that every build directory contains. */
  readonly common: Readonly<Record<string, string>>
  /** Output documents shared by several builds, which refer to them by index. */
  readonly documents: readonly string[]
  readonly builds: Readonly<Record<string, { files: Record<string, string>; out: (string | number)[]; err: string }>>
}

const recorded = JSON.parse(readFileSync(new URL('testdata/builds.json', import.meta.url), 'utf8')) as Recorded

test('transformers, generators, validators, replacements and settings work as those of a real kubectl v1.36.3', () => {
  const { common, documents, builds } = recorded
  expect(Object.keys(builds).length).toBeGreaterThan(100)
  for (const [name, { files, out, err }] of Object.entries(builds)) {
    const all = Object.entries({ ...common, ...files }).map(([path, text]) => [`/work/${path}`, text])
    const expected = out.map((document) => (typeof document === 'number' ? documents[document]! : document))
    const built = build(Object.fromEntries(all))
    expect([name, built.err, built.out]).toEqual([name, err, expected.join('---\n')])
  }
})

test('loads a remote base from raw.githubusercontent.com, fetching each file once', () => {
  const raw = 'https://raw.githubusercontent.com/shop/manifests/v2'
  const pages: Record<string, string> = {
    [`${raw}/overlays/two/kustomization.yaml`]: 'resources: [../../base]\nnamePrefix: two-\n',
    [`${raw}/base/kustomization.yaml`]: 'resources: [map.yaml]\n',
    [`${raw}/base/map.yaml`]: 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: prices}\n',
  }
  const requested: string[] = []
  const send: Send = ({ server, path }) => {
    const address = `${server}${path}`
    requested.push(address)
    return address in pages ? { code: 200, body: pages[address]! } : { code: 404, body: '' }
  }
  const file = 'resources: ["https://github.com/shop/manifests//overlays/two?ref=v2"]\n'
  const { out, err } = build({ '/work/kustomization.yaml': file }, send)
  expect(err).toBe('')
  expect(out).toContain('name: two-prices')
  expect(requested).toEqual([...new Set(requested)])
})

interface Overlays {
  readonly files: Readonly<Record<string, string>>
  readonly documents: readonly string[]
  /** `out` has indexes into `documents`, and is empty where kustomize fails. */
  readonly builds: Readonly<Record<string, { kustomization: string; out: number[] }>>
}

const overlays = JSON.parse(readFileSync(new URL('testdata/overlays.json', import.meta.url), 'utf8')) as Overlays

test.each(Object.entries(overlays.builds))('%s agrees with kustomize v5.8.1', (_name, { kustomization, out }) => {
  const files = Object.entries({ ...overlays.files, 'kustomization.yaml': kustomization })
  const built = build(Object.fromEntries(files.map(([path, text]) => [`/work/${path}`, text])))
  expect(built.out).toBe(out.map((index) => overlays.documents[index]).join('---\n'))
  expect(/^error: /m.test(built.err)).toBe(out.length === 0)
})

test('a component that includes itself is an error', () => {
  const { err } = build({
    '/work/kustomization.yaml': 'components: [c]',
    '/work/c/kustomization.yaml': 'kind: Component\ncomponents: [../c]',
  })
  expect(err).toContain("component '/work/c' includes itself")
})

test('a block scalar at the end of a file without a final newline gets none', () => {
  const { out } = build({
    '/work/kustomization.yaml': 'resources: [a.yaml]',
    '/work/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  k: |\n    v',
  })
  expect(out).toContain('  k: v\n')
})

const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: v}\n'

/** Directories d0, d1 and so on, each with a kustomization that refers to the next. The last one is empty. */
function chain(length: number, kustomization: (next: string) => string, last: string): Record<string, string> {
  const texts = Array.from({ length }, (_item, at) => kustomization(`../d${at + 1}`))
  return Object.fromEntries([...texts, last].map((text, at) => [`/work/d${at}/kustomization.yaml`, text]))
}

test('bases that are included exponentially often stop at a limit', () => {
  const bases = chain(40, (next) => `resources: [${next}, ${next}]`, 'resources: []')
  expect(build({ ...bases, '/work/kustomization.yaml': 'resources: [d0]' }).err).toContain(
    'bases and components loaded',
  )
})

test('a long chain of bases stops at a limit', () => {
  const bases = chain(150, (next) => `resources: [${next}]`, 'resources: []')
  expect(build({ ...bases, '/work/kustomization.yaml': 'resources: [d0]' }).err).toContain('nested bases')
})

test('the error of a deeply nested component does not double at each level', () => {
  const components = chain(60, (next) => `kind: Component\ncomponents: [${next}]`, 'kind: Component\nresources: [none]')
  const { err } = build({ ...components, '/work/kustomization.yaml': 'components: [d0]' })
  expect(err).toContain('no such file')
  expect(err.length).toBeLessThan(20_000)
})

test('replacements that copy a map into itself stop at a limit', () => {
  const replacements = Array.from({ length: 60 }, (_item, at) => ({
    source: { name: 'a', fieldPath: 'data' },
    targets: [{ select: { name: 'a' }, fieldPaths: [`data.k${at}`], options: { create: true } }],
  }))
  const kustomization = JSON.stringify({ resources: ['a.yaml'], replacements })
  expect(build({ '/work/kustomization.yaml': kustomization, '/work/a.yaml': MAP }).err).toContain('bytes of an object')
})

test('prototype words are keys of a patch like any other', () => {
  const patch = MAP.replace('{k: v}', '{__proto__: a, constructor: b}')
  const kustomization = JSON.stringify({ resources: ['a.yaml'], patches: [{ patch }] })
  expect(build({ '/work/kustomization.yaml': kustomization, '/work/a.yaml': MAP }).out).toContain(
    'data:\n  __proto__: a\n  constructor: b\n  k: v\n',
  )
})

test('a strategic merge patch removes fields without a value, and keeps explicit nulls', () => {
  const kustomization = JSON.stringify({ resources: ['a.yaml'], patches: [{ patch: MAP }] })
  const resource = MAP.replace(' {k: v}', '\n  empty:\n  explicit: null')
  expect(build({ '/work/kustomization.yaml': kustomization, '/work/a.yaml': resource }).out).toContain(
    'data:\n  explicit: null\n  k: v\n',
  )
})

const POD = `apiVersion: v1
kind: Pod
metadata: {name: a}
spec: {containers: [{name: c, args: [x$(NAME), $$(NAME)]}]}
`

test('a var can refer to a list item by index, and $$ escapes a reference', () => {
  const vars = [
    {
      name: 'NAME',
      objref: { apiVersion: 'v1', kind: 'Pod', name: 'a' },
      fieldref: { fieldpath: 'spec.containers[0].name' },
    },
  ]
  const kustomization = JSON.stringify({ resources: ['a.yaml'], vars })
  expect(build({ '/work/kustomization.yaml': kustomization, '/work/a.yaml': POD }).out).toContain(
    '    - xc\n    - $(NAME)\n',
  )
})

test('a patch that removes the metadata is an error', () => {
  const patches = [{ target: { kind: 'Pod' }, patch: '- {op: remove, path: /metadata}' }]
  const kustomization = JSON.stringify({ resources: ['a.yaml'], patches })
  expect(build({ '/work/kustomization.yaml': kustomization, '/work/a.yaml': POD }).err).toContain(
    'removed the field metadata.name',
  )
})

test('a prefix for a fieldSpec without a path is an error', () => {
  const { err } = build({
    '/work/kustomization.yaml': 'resources: [a.yaml]\ntransformers: [t.yaml]\n',
    '/work/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n',
    '/work/t.yaml':
      'apiVersion: builtin\nkind: PrefixSuffixTransformer\nmetadata: {name: p}\nprefix: a-\nfieldSpecs: [{kind: ConfigMap}]\n',
  })
  expect(err).toContain('cannot set or create an empty field name')
})

// The values are those of kustomize 5.8.1.
test.each([
  ['>\na\n  b\nc\n\n  d', 'a\n\n  b\nc\n\n\n  d\n'],
  ['>-\na\n\tb', 'a\n\n\tb'],
  ['>2-\n a\nb\n\nc', ' a\nb c'],
  ['>+\na\n', 'a\n\n\n'],
  ['>\na\n\nb', 'a\nb\n'],
  ['>-\na \n  b', 'a \n  b'],
  ['>-\na😀\n  b', 'a😀\n  b'],
  ['|\na\n  b', 'a\n  b\n'],
])('the block scalar %j becomes %j', (scalar, text) => {
  const { out } = build({
    '/work/kustomization.yaml': 'resources: [a.yaml]',
    '/work/a.yaml': `data:\n  text: ${scalar.replaceAll('\n', '\n    ')}\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n`,
  })
  expect(parseYaml(out)).toMatchObject({ value: { data: { text } } })
})
