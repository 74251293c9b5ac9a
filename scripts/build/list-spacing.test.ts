import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { withoutListSpacing } from './list-spacing.ts'

const STARLIGHT = readFileSync('node_modules/@astrojs/starlight/dist/style/markdown.css', 'utf8')

test("only the rule for lists leaves Starlight's style sheet", () => {
  const rest = withoutListSpacing(STARLIGHT)
  expect(rest).not.toContain(':has(> li')
  expect([rest.split('{').length, rest.split('}').length]).toEqual(Array(2).fill(STARLIGHT.split('{').length - 1))
})

test('a style sheet without the rule stops the build', () => {
  expect(() => withoutListSpacing('p { margin: 0 }')).toThrow('Update scripts/build/list-spacing.ts')
})
