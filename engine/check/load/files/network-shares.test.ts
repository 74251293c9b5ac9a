import { expect, test } from 'vitest'
import { type FileTree, memoryFiles } from '../../model/files/file-tree.ts'
import { restrictedFiles } from './read-gate.ts'

/** The paths that reach a Windows disk when the gate is asked about `path`. */
function reachedBy(path: string, allowed: readonly string[] = []): readonly string[] {
  const memory = memoryFiles({ 'app/a.yaml': '' }, '/repo')
  const reached: string[] = []
  const recorded =
    <Answer>(ask: (path: string) => Answer) =>
    (asked: string): Answer => {
      reached.push(asked)
      return ask(asked)
    }
  const disk: FileTree = {
    ...memory,
    normalize: (one) => one.replaceAll('\\', '/'),
    realPath: recorded(memory.realPath),
    stat: recorded(memory.stat),
  }
  const files = restrictedFiles(disk, { paths: ['app'], allowed })
  reached.length = 0
  files.stat(path)
  files.realPath(path)
  return reached.filter((one) => one.includes('host'))
}

test.each([
  '//host/share/a.yaml',
  '//host/share/.git',
  '\\\\host\\share',
  '/\\host/share',
  '\\/host/share',
  '//?/UNC/host/share',
  '\\??\\UNC\\host\\share',
  '../../\\host\\share',
  '/\\\\host\\share/a.yaml',
])('%s is refused without being resolved', (path) => {
  expect(reachedBy(path)).toEqual([])
})

test('only the share that the user named is resolved', () => {
  expect(reachedBy('//host/share/b/a.yaml', ['\\\\HOST\\Share\\b'])).toContain('//host/share/b/a.yaml')
  expect(reachedBy('//host/other/a.yaml', ['//host/share'])).toEqual([])
})
