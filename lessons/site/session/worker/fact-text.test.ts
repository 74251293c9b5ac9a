import { expect, test } from 'vitest'
import { formatFact } from './fact-text.ts'

test('a fact is shown with the texts that identify it, and a request with its verb and resource', () => {
  expect(formatFact({ type: 'timer/fired', key: 'default/web', client: 'kubelet', from: 3 })).toBe(
    'timer/fired · kubelet · default/web',
  )
  expect(formatFact({ type: 'component/requested', request: { verb: 'list', resource: 'pods' } })).toBe(
    'component/requested · list pods',
  )
})
