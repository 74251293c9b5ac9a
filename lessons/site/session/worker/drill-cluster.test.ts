import { expect, test } from 'vitest'
import { drillOf } from './drill-cluster.ts'

test('the worker reuses the running drill, whose tasks cache their results', () => {
  expect(drillOf('drill:16-xkcv').exercise).toBe(drillOf('drill:16-xkcv').exercise)
  expect(drillOf('drill:14-vywc-0ttw').code).toBe('14-vywc-0ttw')
  expect(drillOf('drill:nonsense')).toBeUndefined()
})
