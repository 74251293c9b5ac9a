import fc from 'fast-check'
import { expect, test } from 'vitest'
import { faultsOfComponent } from './arbitraries.ts'

test('the faults of a component include lost requests and lost responses', () => {
  const faults = fc.sample(faultsOfComponent(['kube-scheduler'], 'kube-scheduler'), { seed: 1, numRuns: 100 })
  const losses = faults.filter((fact) => fact.type === 'requests/lost')
  expect(new Set(losses.map(({ responseOnly }) => responseOnly))).toEqual(new Set([true, undefined]))
})
