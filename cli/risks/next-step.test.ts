import { expect, test } from 'vitest'
import { riskRunOf, SHOP } from '../../engine/check/report/risks/fixtures.ts'
import { parseFlags } from '../arguments/command.ts'
import { RISKS_FLAGS } from './flags.ts'
import { nextStepOf } from './next-step.ts'

const FROM_FLUX = { release: { helmOptions: { layers: [{}] } } }

test.each([
  ['. --fail-on=stuck --verbose --seed=2', 3, {}, /: kubefold risks \. --seed=2 --save checks$/],
  ['. --set=password=x', 3, {}, /: repeat this command with --save checks$/],
  ['-', 3, {}, /write the input to a file/],
  ['.', 3, FROM_FLUX, /kubefold render/],
  ['.', 0, {}, /: kubefold init --check --stdout \.$/],
  ['. --save=checks', 3, {}, /^none$/],
])('the step after "risks %s" with %i risks in %j', (line, shownRisks, application, expected) => {
  const report = { ...SHOP, shownRisks, applications: { examined: ['.'], others: [] } }
  const found = { run: riskRunOf(report), searches: [{ report, examined: [{ path: '.', ...application }] }] }
  const args = parseFlags({ flags: RISKS_FLAGS, maxPositionals: 1 }, line.split(' '))
  expect(nextStepOf(found, args) ?? 'none').toMatch(expected)
})
