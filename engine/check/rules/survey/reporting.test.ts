import { expect, test } from 'vitest'
import { CAUSES } from '../../../diagnosis/causes/catalogue.ts'
import { ruleNamed } from '../registry.ts'

test('the `reporting` of a cause names rules by their present names', () => {
  const names = Object.values(CAUSES).flatMap(({ reporting }) => [
    ...(reporting?.rules ?? []),
    ...(reporting?.replacesFixOf ?? []),
  ])
  expect(names.length).toBeGreaterThan(50)
  expect(names.filter((name) => ruleNamed(name)?.name !== name)).toEqual([])
})
