import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { restrictedFiles } from '../../engine/check/load/files/read-gate.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import { unlessFailing } from '../../engine/std/unless-failing.ts'
import { folderWith } from '../../tests/ci/runner.ts'
import { diskFiles } from '../disk/files.ts'
import { rememberingDisk } from './remembering-disk.ts'

const answersOf = (files: FileTree, path: string) => ({
  realPath: files.realPath(path),
  isFolder: files.stat(path)?.isFolder,
  names: unlessFailing(() => files.list(path).toSorted()),
  text: unlessFailing(() => String(files.read(path))),
})

test('every path has the answers of the disk, before and after its folder is listed', () => {
  // No path may lead above the test's own folder, where other tests create and remove theirs meanwhile.
  const files = { 'top/a/a/a/file': 'outer', 'top/a/a/a/a/file': 'inner', 'top/other/file': 'other' }
  const root = join(folderWith(files), 'top/a/a/a')
  const links = { away: '../../../other', alias: 'file', dangling: '../absent', loop: 'loop' }
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(root, name))
  const names = [...Object.keys(links), 'a', 'file', 'FILE', 'absent', '..', '']
  const below = (path: string): string[] => names.map((name) => `${path}/${name}`)
  const shallow = [root, ...below(root)]
  const paths = [...shallow, ...shallow.flatMap(below), ...below(`${root}/absent/..`), ...below(`${root}/away/..`)]
  for (const order of [paths, paths.toReversed()]) {
    const disk = rememberingDisk()
    for (const path of order) expect(answersOf(disk, path), path).toEqual(answersOf(diskFiles, path))
  }
})

// Other systems reject such a name.
test.runIf(process.platform === 'linux')('a name that is not UTF-8 is not taken for another that decodes alike', () => {
  const outer = folderWith({ private: 'outside', 'repo/folder\uFFFD/file': 'valid' })
  const root = join(outer, 'repo')
  const invalid = (path: string) => Buffer.concat([Buffer.from(root), Buffer.from(`/${path}`, 'latin1')])
  mkdirSync(invalid('folder\xFF'))
  for (const path of ['\xFF', 'folder\xFF/away', 'folder\xFF/file']) writeFileSync(invalid(path), 'invalid')
  symlinkSync(invalid('folder\xFF'), join(root, 'alias'))
  const links = [join(root, '\uFFFD'), join(root, 'folder\uFFFD/away')]
  for (const link of links) symlinkSync(join(outer, 'private'), link)
  const files = restrictedFiles(rememberingDisk(), { paths: [root] })
  files.list(root)
  files.list(join(root, 'alias'))
  for (const link of links) expect(() => files.read(link)).toThrow('leads outside')
  const texts = ['alias', 'folder\uFFFD'].map((folder) => String(files.read(join(root, folder, 'file'))))
  expect(texts).toEqual(['invalid', 'valid'])
})
