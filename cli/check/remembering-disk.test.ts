import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { FileTree } from '../../engine/check/model/file-tree.ts'
import { folderWith } from '../../tests/ci/runner.ts'
import { attempt, diskFiles } from './files.ts'
import { rememberingDisk } from './remembering-disk.ts'

const answersOf = (files: FileTree, path: string) => ({
  realPath: files.realPath(path),
  isFolder: files.stat(path)?.isFolder,
  names: attempt(() => files.list(path).toSorted()),
  text: attempt(() => String(files.read(path))),
})

test('every path has the answers of the disk, before and after its folder is listed', () => {
  const root = join(folderWith({ 'a/a/a/file': 'outer', 'a/a/a/a/file': 'inner', 'other/file': 'other' }), 'a/a/a')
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
