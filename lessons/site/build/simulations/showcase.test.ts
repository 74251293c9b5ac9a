import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runShowcase } from './showcase.ts'

test('the shop of the home page opens and then loses its database, as the captions say', () => {
  const [open, broken] = runShowcase(readFileSync('lessons/site/build/simulations/shop.yaml', 'utf8'))
  expect(open.visit.outcome).toBe('shop')
  expect(open.transcript[1].output).toContain(`${open.visit.pod}   1/1     Running`)
  expect(broken.visit.outcome).toBe('database-error')
  expect(broken.transcript[1].output).toMatch(/^db +0\/0/m)
})
