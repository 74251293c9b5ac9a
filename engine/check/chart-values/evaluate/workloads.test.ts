import { expect, test } from 'vitest'
import { confirmingRunner } from './workloads.ts'

test('a failure that one whole release does not confirm is still found in the next', () => {
  const finding = { rule: 'not-ready', severity: 'error', message: 'not ready', place: { file: 'a.yaml' } }
  const stage = { run: (part, { manifests, isBroken }) => (part !== manifests || isBroken ? [finding] : []) }
  const run = confirmingRunner(stage, { manifests: [] })
  expect(run([], { manifests: [] })).toEqual([])
  expect(run([], { manifests: [], isBroken: true })).toHaveLength(1)
})
