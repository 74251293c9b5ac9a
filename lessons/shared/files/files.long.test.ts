import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { crc32 } from 'node:zlib'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, onTestFinished, test } from 'vitest'
import { HOME_FILES } from '#engine/cluster/presets/presets.ts'
import { previewImport } from '#engine/cluster/terminal/imported-files.ts'
import { cluster } from '#engine/index.ts'
import { clusterFactory } from '#engine/library/cluster.ts'
import { utf8Bytes } from '#engine/std/base64.ts'
import { readFolder } from '../../../cli/disk/read-folder.ts'
import { remarkTexts } from './report.ts'
import { importFiles } from './rules.ts'
import { unzip } from './zip.ts'

const bytesOf = (contents) => (typeof contents === 'string' ? strToU8(contents) : contents)
const source = (path, contents) => ({ path, size: bytesOf(contents).length, read: () => bytesOf(contents) })
const unread = (path, size) => ({ path, size, read: () => expect.unreachable() })
const remarksOf = ({ remarks }) => Object.fromEntries([...remarks].map(([kind, names]) => [kind, [...names].sort()]))
const pathsOf = ({ files }) => files.map(({ path }) => path)
const fromZip = (entries, name = 'app.zip') => importFiles(unzip(source(name, zipSync(entries))))
const withMode = (text, mode) => [strToU8(text), { os: 3, attrs: mode << 16 }]

const TEXT = 'name: 茶\nport: 80\n'
const utf16 = (text) => Buffer.from(text, 'utf16le')

describe('the rules', () => {
  test.each([
    ['a byte order mark', `\uFEFF${TEXT}`],
    ['CRLF', TEXT.replaceAll('\n', '\r\n')],
    ['CR', TEXT.replaceAll('\n', '\r')],
    ['UTF-16 from PowerShell', utf16(`\uFEFF${TEXT.replaceAll('\n', '\r\n')}`)],
    ['big-endian UTF-16', utf16(`\uFEFF${TEXT}`).swap16()],
    ['UTF-16 without a mark', utf16(TEXT)],
  ])('text with %s is converted, and reported', (_form, contents) => {
    const result = importFiles([source('a.yaml', contents), source('b.yaml', TEXT)])
    expect(result.files.map(({ text }) => text)).toEqual([TEXT, TEXT])
    expect(remarksOf(result)).toEqual({ converted: ['a.yaml'] })
  })

  test.each([
    ['keystore.jks', [0xfe, 0xed, 0, 0, 13, 10, 200]],
    ['like-utf16', [1, 0, 2, 0, 13, 0, 10, 0]],
    ['latin1.txt', [0x63, 13, 0xe9, 10]],
  ])('the small file %s keeps its bytes', (path, bytes) => {
    expect(utf8Bytes(importFiles([source(path, Uint8Array.from(bytes))]).files[0].text)).toEqual(bytes)
  })

  test('large files keep their name and size, and are not read', () => {
    const result = importFiles([
      unread('app.jar', 40e6),
      unread('dump.sql', 1_000_001),
      source('server', new Uint8Array(40e3)),
    ])
    expect(result.files).toEqual([
      { path: 'app.jar', size: 40e6 },
      { path: 'dump.sql', size: 1_000_001 },
      { path: 'server', size: 40e3 },
    ])
    expect(remarksOf(result)).toEqual({ binary: ['app.jar', 'server'], large: ['dump.sql'] })
  })

  test('manifests get their share of the total first', () => {
    const large = 'a'.repeat(900_000)
    const result = importFiles([unread('a.js', 800_000), source('crds.yaml', large), source('more.yml', large)])
    expect(remarksOf(result)).toEqual({ large: ['a.js'] })
  })

  test('too many files are refused before any is read, and ignored ones do not count', () => {
    const many = (folder) => Array.from({ length: 5001 }, (_, index) => unread(`${folder}/${index}`, 1))
    expect(importFiles(many('src'))).toBe('too-many')
    const result = importFiles([...many('web/node_modules'), unread('.git/HEAD', 1), source('.gitignore', '')])
    expect(pathsOf(result)).toEqual(['.gitignore'])
    expect(remarkTexts(result.remarks, 'en')).toEqual([
      'These files and folders are always left out: .git, node_modules.',
    ])
  })

  test('credentials are left out, but not what lies beside them', () => {
    const paths = ['.aws/credentials', 'a/.docker/config.json', '.npmrc', '.docker/Dockerfile', 'config.json']
    expect(pathsOf(importFiles(paths.map((path) => source(path, ''))))).toEqual(['.docker/Dockerfile', 'config.json'])
  })

  test('paths count towards the size', () => {
    expect(importFiles(Array.from({ length: 3000 }, (_, at) => unread('a'.repeat(900) + at, 0)))).toBe('too-many')
  })

  test('scripts are executable', () => {
    const { files } = importFiles([source('a.sh', 'ls'), source('mvnw', '\uFEFF#!/bin/sh'), source('notes', '# a')])
    expect(files.map(({ isExecutable }) => isExecutable)).toEqual([true, true, undefined])
  })
})

describe('a zip archive', () => {
  const a = strToU8('a')

  test('keeps its own folder, or gets one with its name', () => {
    expect(pathsOf(fromZip({ 'repo-main': { a, k8s: { a } }, __MACOSX: { a } }))).toEqual([
      'repo-main/a',
      'repo-main/k8s/a',
    ])
    expect(pathsOf(fromZip({ a, 'k8s\\清单': a }))).toEqual(['app/a', 'app/k8s/清单'])
  })

  test('keeps modes and inner links, but no path or link that leaves it', () => {
    const result = fromZip({
      run: withMode('ls', 0o100755),
      'k8s/in': withMode('../run', 0o120777),
      out: withMode('../../x', 0o120777),
      root: withMode('/etc/passwd', 0o120777),
      '../up': a,
      '/absolute': a,
    })
    expect(result.files).toEqual([
      { path: 'app/k8s/in', link: '../run' },
      { path: 'app/run', text: 'ls', isExecutable: true },
    ])
    expect(remarksOf(result)).toEqual({ outside: ['/absolute', 'app/../up', 'app/out', 'app/root'] })
  })

  test('gives a file of many slices, and an empty one', () => {
    const text = Array.from({ length: 50_000 }, (_, at) => (at * 7919) % 100_003).join('\n')
    expect(fromZip({ a: strToU8(text), b: strToU8('') }).files.map((file) => file.text)).toEqual([text, ''])
  })

  test('is not inflated beyond a declared size, nor searched beyond the fields of an entry', () => {
    const zip = Buffer.from(zipSync({ a: new Uint8Array(8e6) }))
    const size = zip.lastIndexOf('PK\x01\x02') + 24
    zip.writeUInt32LE(20_000, size)
    expect(remarksOf(importFiles(unzip(source('a.zip', zip))))).toEqual({ unreadable: ['a/a'] })
    zip.writeUInt32LE(0xffffffff, size)
    expect(unzip(source('a.zip', zip))).toBe('damaged-zip')
  })

  test('that is cut off or too large is refused, and a damaged file is left out', () => {
    const zip = zipSync({ a: strToU8('hello') }, { level: 0 })
    expect(unzip(source('a.zip', zip.subarray(0, -9)))).toBe('damaged-zip')
    expect(unzip(unread('a.zip', 201e6))).toBe('large-zip')
    zip[32] ^= 1
    expect(remarksOf(importFiles(unzip(source('a.zip', zip))))).toEqual({ unreadable: ['a/a'] })
  })
})

function folderWith(files) {
  const root = mkdtempSync(join(tmpdir(), 'kubefold-files-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [path, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), contents)
  }
  return root
}

describe('a folder', () => {
  test.skipIf(process.platform === 'win32')('gives no pipe, and nothing behind a link that leaves it', () => {
    const root = folderWith({ secret: 's', 'app/k8s/a.yaml': 'a' })
    symlinkSync('../secret', join(root, 'app/out'))
    symlinkSync('..', join(root, 'app/up'))
    symlinkSync(join(root, 'app/k8s'), join(root, 'app/in'))
    execFileSync('mkfifo', [join(root, 'app/pipe')])
    const result = readFolder(join(root, 'app'))
    expect(result.files).toEqual([
      { path: 'in', link: 'k8s' },
      { path: 'k8s/a.yaml', text: 'a' },
    ])
    expect(remarksOf(result)).toEqual({ outside: ['out', 'up'], unreadable: ['pipe'] })
    expect(readFolder(join(root, 'none'))).toBe('It does not exist.')
  })

  test('is the home directory of a cluster of the library, and is never changed', () => {
    const files = folderWith({ 'go.sh': '#!/bin/sh\r\necho ran\r\n', 'big.yaml': 'a'.repeat(1_100_000) })
    const withDisk = clusterFactory(undefined, undefined, (path) => readFolder(path).files)
    const { run } = withDisk({ files })
    expect(run('./go.sh && rm go.sh').out).toBe('ran\n')
    expect(run('ls -l big.yaml').out).toContain('1100000')
    expect(run('kubectl apply -f big.yaml').code).toBe(1)
    expect(withDisk({ files }).run('ls').out).toContain('go.sh')
    expect(() => cluster({ files })).toThrow('only Node.js can read')
  })
})

test('an import keeps whatever it replaces, and accepts only relative paths', () => {
  const { act, run } = cluster({ files: { a: 'old', same: 'same', b: 'file', 'c/d': 'inner' } })
  const add = (...files) => act({ type: 'files/imported', terminal: 'main', files })
  add(...['a', 'same', 'b/x', 'c'].map((path) => ({ path, text: path })))
  add({ path: 'a', text: 'third' })
  expect(run('cat a b/x c; cd /tmp/replaced-1; cat a b c/d ../replaced-2/a').out).toBe('thirdb/xcoldfileinnera')
  expect(run('cat same').code).toBe(1)
  expect(() => add({ path: '../x', text: '' })).toThrow('relative "path"')
})

test('names that collide lose no file, and accents are composed', () => {
  const names = ['cafe\u0301.yaml', 'café.yaml', 'café-2.yaml', 'the\u0301/a', 'thé']
  const result = importFiles(names.map((name, index) => source(name, `${index}`)))
  expect(Object.fromEntries(result.files.map(({ path, text }) => [path, text]))).toEqual({
    'café-3.yaml': '0',
    'café.yaml': '1',
    'café-2.yaml': '2',
    'thé/a': '3',
    'thé-2': '4',
  })
  expect(remarksOf(result)).toEqual({ renamed: ['café-3.yaml', 'thé-2'] })
})

test.each([
  ['code page 866', ['\xa0.', '\xa1.'], ['%A0.', '%A1.']],
  ['GBK', ['\xb2\xe8', '\xb5\xea'], ['店', '茶']],
])('names in %s stay apart', (_, [one, other], expected) => {
  const zip = Buffer.from(zipSync({ 'app/AAyaml': strToU8('a'), 'app/BByaml': strToU8('b') })).toString('latin1')
  const bytes = Buffer.from(zip.replaceAll('/AA', `/${one}`).replaceAll('/BB', `/${other}`), 'latin1')
  expect(pathsOf(importFiles(unzip(source('app.zip', bytes))))).toEqual(expected.map((name) => `app/${name}yaml`))
})

test('the Unicode path of an entry is preferred to its name', () => {
  const field = Buffer.from('\x01....app/чай')
  field.writeUInt32LE(crc32('app/___'), 1)
  expect(pathsOf(fromZip({ 'app/___': [strToU8('a'), { extra: { 28789: field } }] }))).toEqual(['app/чай'])
})

test('after an import, the home directory is applied without the unchanged samples and add-ons', () => {
  const { act, run } = cluster({ files: HOME_FILES })
  const text = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}'
  act({ type: 'files/imported', terminal: 'main', files: [{ path: 'base/a.yaml', text: `# Mine\n${text}` }] })
  const applied = (flags) => run(`kubectl apply --dry-run=client -o name ${flags}`).out
  expect(applied('-R -f .')).toBe('configmap/a\n')
  expect(applied('-f add-ons/metrics-server.yaml')).toContain('metrics-server')
  run('echo >> hello.yaml; mv web.yaml base')
  expect(applied('-R -f ~')).toMatch(/service\/web.*pod\/hello/s)
})

test('a brought file that equals a sample is applied', () => {
  const { act, run, world } = cluster({ files: HOME_FILES })
  const files = [{ path: 'hello.yaml', text: HOME_FILES['hello.yaml'] }]
  act({ type: 'files/imported', terminal: 'main', files: previewImport(world(), 'main', files).changed })
  expect(run('kubectl apply --dry-run=client -o name -f .').out).toBe('pod/hello\n')
  expect(previewImport(world(), 'main', files).changed).toEqual([])
})
