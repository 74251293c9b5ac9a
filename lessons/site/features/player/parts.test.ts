import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { Diff } from './parts.tsx'

test('a diff shows its lines, and a gap in place of each later hunk header', () => {
  const lines = ['@@ -1,2 +1,2 @@', ' spec:', '-old', '@@ -9 +9 @@', '+new']
  expect(render(h(Diff, { lines }))).toContain('> spec:\n<del>-old</del> ⋯\n<ins>+new</ins></pre>')
})
