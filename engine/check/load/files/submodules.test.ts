import { expect, test, vi } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { PLACE } from '../../model/fixtures.ts'
import { uninitializedSubmoduleFinding } from './submodules.ts'

const declared = ['base', 'full', 'removed'].map((name) => `[submodule "${name}"]\n\tpath = ${name}\n`).join('')
const tree = memoryFiles({ '.git/HEAD': '', '.gitmodules': declared, 'base/a': '', 'full/a': '' }, '/repo')
const files = { ...tree, list: (path) => (path === '/repo/base' ? [] : tree.list(path)) }

test('a path in an empty submodule is a gap with a remedy', () =>
  expect(uninitializedSubmoduleFinding(files, PLACE, 'base/web')).toMatchObject({
    isInconclusive: true,
    gap: { remedy: 'git submodule update --init --recursive' },
  }))

test.each(['full/web', 'removed/web', 'bases/web'])('no submodule explains that %s is missing', (path) =>
  expect(uninitializedSubmoduleFinding(files, PLACE, path)).toBeUndefined(),
)

test('.gitmodules is read by a path that is the same in every checkout', () => {
  const read = vi.fn(files.read)
  uninitializedSubmoduleFinding({ ...files, read }, PLACE, 'base/web')
  expect(read.mock.calls.map(([path]) => path)).toEqual(['.gitmodules'])
})
