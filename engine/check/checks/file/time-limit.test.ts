import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { checkWith, HOLDS } from '../fixtures.ts'

test.each([
  ['duration', `duration: 100000h, ${HOLDS}`],
  ['at', `steps: [{at: 745h, run: date}], ${HOLDS}`],
  ['steps[1]', `steps: [{after: 400h, run: date}, {after: 400h, run: date}], ${HOLDS}`],
  ['duration', `steps: [{fault: DnsOutage, duration: 100000h}], ${HOLDS}`],
  ['maxDuration', `faults: {maxDuration: 100000h}, ${HOLDS}`],
  ['within', 'expect: [{eventually: ready, within: 100000h}]'],
  ['for', 'expect: [{stable: ready, for: 100000h}]'],
  ['to', `vary: {startup: web, from: 1s, to: 100000h}, ${HOLDS}`],
])('a time beyond the limit is refused at %s', (field, spec) => {
  expect(() => checkWith(spec)).toThrow(field)
  expect(() => checkWith(spec)).toThrow('the limit of 744h')
})

test('a run may last a month', () => {
  expect(checkWith(`duration: 744h, ${HOLDS}`).duration).toBe(744 * 3_600_000)
})
