/** Input that reaches a terminal from the page. */
import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'

test('saving a file creates its parent directories', () => {
  const { act, run } = cluster({ nodes: 1 })
  act({ type: 'file/saved', terminal: 'main', path: '/home/learner/overlays/prod/kustomization.yaml', text: 'a: b\n' })
  expect(run('cat overlays/prod/kustomization.yaml').out).toBe('a: b\n')
})
