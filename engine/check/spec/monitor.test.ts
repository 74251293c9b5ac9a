import { expect, test } from 'vitest'
import type { Expectation } from './check-file.ts'
import type { Snapshot } from './expression.ts'
import { stands, UNTRIED } from './monitor.ts'

const SCENE = { world: { now: 7000 } } as Snapshot

const never = (holds: boolean, mistake?: string): Expectation => ({
  is: 'never',
  says: 'never so',
  path: [],
  condition: { text: 'so', holds: () => holds, mistake: () => mistake, whyNot: () => '' },
})

test.each([
  [never(false), undefined],
  [never(true), 'so is true'],
  [never(false, 'no such key: data'), 'no such key: data'],
])('what must never be so is broken when it is, and when nobody can tell', (expectation, why) => {
  expect(stands(expectation, UNTRIED, SCENE, undefined).broken?.why).toBe(why)
})
