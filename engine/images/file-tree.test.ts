import { posix } from 'node:path'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { normalizePath } from './file-tree.ts'

const paths = fc.string({ unit: fc.constantFrom('/', '/', '.', 'a', 'b') })

test('a path is normalized as Node resolves it from the root, except that the root is empty', () => {
  fc.assert(
    fc.property(paths, (path) => {
      expect(normalizePath(path)).toBe(posix.resolve('/', path).replace(/^\/$/, ''))
    }),
    { seed: 1, numRuns: 1000 },
  )
})
