import { gzipSync } from 'node:zlib'
import { zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { ARCHIVE_END, fileMember, folderMember, symlinkMember } from '#engine/std/ustar.ts'
import { sampleDump, samplePod } from '../../../tests/helpers/sample-dump.ts'
import { readDumpSources } from './dump-sources.ts'

const PODS = sampleDump([samplePod('cart')])
const DEEP = `bundle/${'folder/'.repeat(20)}pods.json`

const members = (files) =>
  Object.entries(files)
    .map(([path, text]) => fileMember(path, 0o644, text))
    .join('')
const tar = (files, more = '') => Buffer.from(more + members(files) + ARCHIVE_END, 'latin1')
const zip = (files) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, data]) => [path, Buffer.from(data)])))

function read(files, reading = {}) {
  const sources = Object.entries(files).map(([path, data]) => ({
    path,
    size: data.length,
    read: () => Buffer.from(data),
  }))
  return readDumpSources(sources, { readsLogs: false, maxBytes: 2 ** 20, maxUnpackedBytes: 2 ** 21, ...reading })
}

const BUNDLE = { [DEEP]: PODS, 'bundle/._pods.json': '\0\x05', '__MACOSX/a.json': '\0' }

test.each([
  ['tar', tar(BUNDLE, folderMember('bundle', 0o755) + symlinkMember('link.json', '/etc/passwd'))],
  ['tar with relative paths', tar({ './pods.json': PODS, './.git/a.json': '\0' })],
  ['tar.gz', gzipSync(tar(BUNDLE))],
  ['gz', gzipSync(PODS)],
  ['zip', zip(BUNDLE)],
  ['tar.gz in zip', zip({ 'bundle.tar.gz': gzipSync(tar(BUNDLE)) })],
  ['gz among others in zip', zip({ 'pods.json.gz': gzipSync(PODS), 'same.json': PODS })],
  ['UTF-16', Buffer.from(`\uFEFF${PODS.padEnd(20_000)}`, 'utf16le')],
])('%s is recognised whatever its name is', (_name, bytes) =>
  expect(read({ download: bytes })).toMatchObject({
    objects: [{ resource: 'pods' }],
    skipped: { foreign: [], damages: [] },
  }),
)

test('links and hidden paths are counted, a folder once, and a file with a leading dot is read', () => {
  const files = { '.pods.json': PODS, '._pods.json': '\0', '.git/a.json': '\0', '.git/b.json': '\0' }
  expect(read({ download: tar(files, symlinkMember('latest.json', '.pods.json')) })).toMatchObject({
    objects: [{}],
    skipped: { linksAndHidden: ['latest.json', '._pods.json', '.git'], damages: [] },
  })
})

test('the refusal of a dump in a hidden folder names that folder', () =>
  expect(() => read({ download: tar({ '.saved/pods.json': PODS }) })).toThrow('such as .saved, are not opened'))

const INDENTED = JSON.stringify(JSON.parse(PODS), null, 2)

test('a file whose name tells nothing is read only if it has what kubectl prints', () => {
  const foreign = {
    'k8s/get-all': 'NAME   READY\n',
    'audit.log': '{"kind":"Event","apiVersion":"audit.k8s.io/v1"}',
    'README.md': INDENTED,
    'old.log.gz': 'x',
  }
  expect(read({ 'k8s/cluster-info-dump': `Warning: old\n${INDENTED}`, ...foreign })).toMatchObject({
    objects: [{}],
    skipped: { foreign: Object.keys(foreign), damages: [] },
  })
})

test('only the end of a log counts towards the limit, and only if logs are wanted', () => {
  const files = { 'a.json': PODS, 'logs/shop/cart/app.log': `${'line\n'.repeat(300_000)}last\n` }
  expect(read(files).logs).toBeUndefined()
  expect(read(files, { readsLogs: true }).logs['shop/cart/app']).toMatch(/line\nlast$/)
})

const BOMB = { 'a.json': PODS, 'zeros.json': '0'.repeat(2 ** 21) }

test.each([
  ['a cut tar', tar(BUNDLE).subarray(0, 2000), /damaged or cut off/],
  ['a tar without its end', Buffer.from(members(BUNDLE), 'latin1'), /damaged or cut off/],
  ['a cut gz', gzipSync(tar(BUNDLE)).subarray(0, 200), /damaged or cut off/],
  ['a cut zip', zip(BUNDLE).subarray(0, 200), /damaged or cut off/],
  ['xz', Buffer.from('\xfd7zXZ\0', 'latin1'), /compressed with xz.*Unpack it/],
  ['an image', Buffer.from('\x89PNG\0\0\0', 'latin1'), /neither text/],
  ['a tar.gz that unpacks to too much', gzipSync(tar(BOMB)), /limit of 2097152 bytes.*Unpack the dump/],
  ['a zip that unpacks to too much', zip(BOMB), /larger than 1 MiB/],
  [
    'a zip whose text files unpack to too much',
    zip({ 'a.json': PODS, 'b.txt': BOMB['zeros.json'].repeat(2) }),
    /limit of/,
  ],
  ['four archives in one another', gzipSync(gzipSync(gzipSync(gzipSync(PODS)))), /within 3 others/],
  ['only logs and tables', tar({ 'kubelet.log': 'up', pods: 'NAME   READY' }), /Logs, tables.*not enough/],
])('%s is refused with its cause', (_name, bytes, message) => expect(() => read({ download: bytes })).toThrow(message))

test.each([
  ['nodes.zip', 'PK\x03\x04'],
  ['nodes.tgz', gzipSync(tar(BOMB))],
  ['nodes.json', '\0\0\0'],
])('%s cannot be opened, and the rest is read', (name, data) =>
  expect(read({ 'a.json': PODS, [name]: data })).toMatchObject({
    objects: [{}],
    unreadable: [{ resource: 'files', name }],
  }),
)

test.each([
  ['JSON', `{"kind":"List","items":[${'1,'.repeat(1_000_000)}1]}`],
  ['JSON that is cut off', `{\n "items": [\n {\n${'\n },\n {'.repeat(1_000_000)}`],
  ['YAML', '- a\n'.repeat(1_000_001)],
])('a million tiny items in %s are refused', (_name, text) =>
  expect(() => read({ 'a.txt': text }, { maxBytes: 2 ** 23 })).toThrow(/limit of 1000000 steps.*Dump one namespace/),
)

test('a foreign array with a million items is only skipped', () =>
  expect(read({ 'a.json': PODS, 'b.json': `[${'1,'.repeat(1_000_000)}1]` }, { maxBytes: 2 ** 23 })).toMatchObject({
    skipped: { foreign: ['b.json'], damages: [] },
  }))

test('a file that cannot be read is recorded', () => {
  const denied = { path: 'b.json', size: 1, read: () => JSON.parse('') }
  const sources = [{ path: 'a.json', size: 1, read: () => Buffer.from(PODS) }, denied]
  expect(readDumpSources(sources, { maxBytes: 9, maxUnpackedBytes: 9 }).unreadable).toEqual([
    { resource: 'files', name: 'b.json' },
  ])
})
