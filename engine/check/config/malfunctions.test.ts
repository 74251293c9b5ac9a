import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ruleNamed } from '../rules/registry.ts'
import { MALFUNCTION_RULES } from './malfunctions.ts'

const MANUAL = readFileSync(new URL('../../../docs/config.md', import.meta.url), 'utf8')

test.each(MALFUNCTION_RULES)('%s is a rule that is no advice, and the manual lists it', (name) => {
  expect(ruleNamed(name)).toMatchObject({ name, isAdvice: false })
  expect(MANUAL).toContain(`\`${name}\``)
})
