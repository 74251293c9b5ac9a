import { expect, test } from 'vitest'
import { bestSoFar } from './best-so-far.ts'
import type { RemedySet } from './search-outcome.ts'

const setOf = (...workloads: readonly string[]): RemedySet =>
  workloads.map((workload) => ({ workload, summary: 'run 2 replicas' })) as unknown as RemedySet

test('only a set that fixes more, or as much with fewer remedies, is announced', () => {
  const lines: string[] = []
  const offer = bestSoFar((text) => lines.push(text))
  offer(setOf('a'), 2, '2 left')
  offer(setOf('b'), 2, '2 left')
  offer(setOf('a', 'b'), 0, '0 left')
  offer(setOf('a'), 1, '1 left')
  offer(setOf('b'), 0, '0 left')
  expect(lines).toEqual([
    'best so far (2 left): run 2 replicas (a)',
    expect.stringMatching(/^best so far \(0 left\): run 2 replicas \(a.* b\)$/),
    'best so far (0 left): run 2 replicas (b)',
  ])
})
