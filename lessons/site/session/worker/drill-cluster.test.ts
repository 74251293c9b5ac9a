import { expect, test } from 'vitest'
import { alertDetailOf, drillOf, fixedCausesOf } from './drill-cluster.ts'

test('the worker reuses the running drill, whose tasks cache their results', () => {
  expect(drillOf('drill:16-xkcv').exercise).toBe(drillOf('drill:16-xkcv').exercise)
  expect(drillOf('drill:14-vywc-0ttw').code).toBe('14-vywc-0ttw')
  expect(drillOf('drill:nonsense')).toBeUndefined()
})

test('an invalid drill has no causes and no alert', () =>
  expect([fixedCausesOf('drill:nonsense'), alertDetailOf('drill:nonsense')]).toEqual([[], undefined]))
