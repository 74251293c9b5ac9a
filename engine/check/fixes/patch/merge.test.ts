import { expect, test } from 'vitest'
import { configMap } from '../../load/discovery/fixtures.ts'
import { mergeFileChanges } from './merge.ts'

/** The merged text, or the reason of the conflict. */
function merged(before, ...afters) {
  const result = mergeFileChanges(
    { realPath: (path) => path },
    afters.map((after) => ({ path: 'a.yaml', before, after })),
  )
  return result.type === 'merged' ? result.files[0].after : result.reason
}

const documents = (...names) => names.map((name) => configMap(name)).join('---\n')
const DIFFERENT = expect.stringContaining('a different value')

test.each([
  ['both add a resource', 'resources: [a]\n', ['resources: [a, b]\n', 'resources: [a, c]\n'], 'resources: [a, b, c]\n'],
  [
    'one of them is there already',
    'resources: [a]\n',
    ['resources: [a, b, c]\n', 'resources: [a, c]\n'],
    'resources: [a, b, c]\n',
  ],
  ['both create the patches', 'a: 1\n', ['a: 1\npatches: [b]\n', 'a: 1\npatches: [c]\n'], 'a: 1\npatches: [b, c]\n'],
  ['both add to another list', 'args: [a]\n', ['args: [a, b]\n', 'args: [a, c]\n'], DIFFERENT],
  ['both replace a resource', 'resources: [a]\n', ['resources: [b]\n', 'resources: [c]\n'], DIFFERENT],
  ['both create the same file', undefined, ['a: 1\n', 'a: 1\n'], 'a: 1\n'],
  ['they create different files', undefined, ['a: 1\n', 'b: 1\n'], expect.stringContaining('different contents')],
  ['the file holds no object', '# a\n', ['# b\n', '# c\n'], expect.stringContaining('different contents')],
  [
    'they add different objects of one name',
    documents('a'),
    [documents('a', 'b'), `${documents('a')}---\n${configMap('b', '{k: v}')}`],
    expect.stringContaining('a different ConfigMap'),
  ],
  [
    'a new object follows the same neighbour',
    documents('a', 'b'),
    [documents('a', 'b', 'c'), documents('a', 'd', 'b')],
    expect.stringMatching(/name: a\b.*name: d\b.*name: b\b.*name: c\b/s),
  ],
])('%s', (_title, before, afters, expected) => expect(merged(before, ...afters)).toEqual(expected))

test('changes of different contents of a file are a conflict', () => {
  const changes = ['a: 1\n', 'a: 2\n'].map((before) => ({ path: 'a.yaml', before, after: 'a: 3\n' }))
  expect(mergeFileChanges({ realPath: (path) => path }, changes)).toMatchObject({ type: 'conflict', path: 'a.yaml' })
})
