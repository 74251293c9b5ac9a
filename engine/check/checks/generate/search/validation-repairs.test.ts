import { expect, test } from 'vitest'
import { fieldsAlong } from './validation-repairs.ts'

const limits = { is: 'map', item: { is: 'scalar', scalar: 'int64' } }
const root = {
  path: [],
  schema: { is: 'struct', name: 'a', required: [], fields: () => new Map([['limits', limits]]) },
}

test.each(['limits.example.com/gpu', 'limits[example.com/gpu]'])('%s names one key', (path) => {
  expect(fieldsAlong(root, path).at(-1).path).toEqual(['limits', 'example.com/gpu'])
})
