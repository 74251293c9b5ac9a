import { expect, test } from 'vitest'
import { withoutOptimizations } from '../../../std/cache.ts'
import { chartAt, emptyFiles, tree } from '../fixtures.ts'
import {
  checkedPaths,
  leavesWorkTree,
  onceForEachPath,
  restrictedFiles,
  restrictFilesAndLoadConfig,
} from './read-gate.ts'

const CONTENTS = {
  ...emptyFiles(
    'web/a.yaml web/b.yaml db/a.yaml base/kustomization.yaml conf/kubefold.yaml conf/a.yaml /other/a.yaml /other/b.yaml /far/kustomization.yaml',
  ),
  ...chartAt('chart'),
  ...chartAt('/chart'),
}
const LINKS = { 'web/out': '/other', 'web/in': 'db', 'web/kubefold.yaml': '/other/a.yaml' }
const plain = tree(CONTENTS, LINKS)
const checkout = tree({ ...CONTENTS, '.git/config': '', '/elsewhere/.git/config': '' }, LINKS)
const canRead = (disk, access, path) => restrictedFiles(disk, { paths: ['web'], ...access }).stat(path) !== undefined

test.each([
  ['db/a.yaml', {}, true],
  ['web/in/a.yaml', {}, true],
  ['web/out/a.yaml', {}, false],
  ['web/out/a.yaml', { paths: ['web/out'] }, false],
  ['web/out/a.yaml', { allowed: ['/other'] }, true],
  ['/other/a.yaml', { named: ['/other/a.yaml'] }, true],
  ['/other/b.yaml', { named: ['/other/a.yaml'] }, false],
  ['/other/a.yaml', { configFile: '/other/a.yaml' }, true],
  ['/other/b.yaml', { configFile: '/other/a.yaml' }, false],
  ['web/kubefold.yaml', { configFile: 'web/kubefold.yaml' }, false],
  ['db/a.yaml', { paths: ['-', 'missing'] }, false],
  ['.git', {}, true],
  ['.git/config', {}, false],
  ['/elsewhere/.git', {}, false],
  ['/elsewhere/.git/config', { allowed: ['/elsewhere'] }, false],
])('in a work tree, whether %s is read with %j: %s', (path, access, expected) =>
  expect(canRead(checkout, access, path)).toBe(expected),
)

test.each([
  ['web/a.yaml', {}, true],
  ['db/a.yaml', {}, false],
  ['web/b.yaml', { paths: ['web/a.yaml'] }, true],
  ['/chart/Chart.yaml', { paths: ['/chart/templates/all.yaml'] }, true],
  ['conf/a.yaml', { configFile: 'conf/kubefold.yaml' }, true],
  ['base/kustomization.yaml', {}, true],
  ['chart/templates/all.yaml', {}, true],
  ['base/kustomization.yaml', { paths: ['/other'] }, false],
  ['/far/kustomization.yaml', {}, false],
  ['web/out/a.yaml', { paths: ['web/out'] }, true],
])('without git, whether %s is read with %j: %s', (path, access, expected) =>
  expect(canRead(plain, access, path)).toBe(expected),
)

test.each([
  ['the git work tree', checkout],
  ['the paths given', plain],
])('a read outside %s is an error', (boundary, disk) => {
  const files = restrictedFiles(disk, { paths: ['web'] })
  expect(() => files.list('/other')).toThrow(
    `"/other" leads outside ${boundary}, so it is not read unless you allow it with --allow-path`,
  )
  expect(files.list('web')).toContain('a.yaml')
})

test.each([
  ['../other', false],
  ['/other', false],
  ['/repo/web/out', true],
  ['web/in', false],
])('whether %s leaves the work tree through a link: %s', (path, expected) =>
  expect(leavesWorkTree(checkout, path)).toBe(expected),
)

test("git's folder is not read under another name", () =>
  expect(canRead(tree({ ...CONTENTS, '.git': 'gitdir: db' }), {}, 'db/a.yaml')).toBe(false))

const GIT_CONFIG = '[submodule "a"]\n url = module\n[remote "empty"]\n[remote "origin"]\n url = origin'

test.each([
  ['a clone', { '.git/config': GIT_CONFIG }],
  ['a linked work tree', { '.git': 'gitdir: /main/.git/worktrees/a', '/main/.git/config': GIT_CONFIG }],
])('the remotes of %s are known', (_, contents) =>
  expect(restrictedFiles(tree(contents), { paths: ['.'] }).gitRemotes('.')).toEqual(['origin']),
)

test.each([
  [[], undefined, ['.']],
  [[], 'conf/kubefold.yaml', ['conf']],
  [['web'], 'conf/kubefold.yaml', ['web']],
])('the paths %j and the Config %s check %j', (paths, configFile, expected) =>
  expect(checkedPaths(plain, { paths, configFile })).toEqual(expected),
)

test.each([
  [[], {}, ['conf', 'web', 'db']],
  [[], { sources: [] }, ['conf']],
  [['web'], {}, ['conf', 'web']],
])('the paths %j and a Config with %j open %j', (paths, config, expected) => {
  const { files } = restrictFilesAndLoadConfig(plain, { paths, configFile: 'conf/kubefold.yaml' }, () => config)
  expect(['conf', 'web', 'db'].filter(files.stat)).toEqual(expected)
})

test('an answer is remembered only with optimisations', () => {
  let count = 0
  const ask = onceForEachPath(() => ++count)
  expect([ask('a'), ask('a'), withoutOptimizations(() => ask('a'))]).toEqual([1, 1, 2])
})
