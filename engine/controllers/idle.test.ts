import { expect, test } from 'vitest'
import { skipWhileIdle } from './idle.ts'
import { controllers } from './index.ts'
import { jobController } from './job/controller.ts'

test('a controller has a handler for every resource that its filters name', () => {
  expect(controllers.filter(({ skipsWhileIdle }) => skipsWhileIdle).length).toBeGreaterThan(30)
  for (const { name, watches } of controllers)
    for (const [resource, handler] of Object.entries(watches))
      expect(handler, `${name}: ${resource}`).toBeTypeOf('function')
})

test('filters that omit a watched resource are rejected', () => {
  expect(() => skipWhileIdle(jobController, 'jobs.batch')).toThrow('job-controller watches pods')
})
