import { expect, test } from 'vitest'
import '../parts/index.ts'
import { compileCondition } from './expression.ts'
import { canOneFailureViolate } from './failure-bans.ts'

const FAILED = "failedRequests('shop')"
const RATE = "errorRate('shop', '10s')"

test.each([
  [`${FAILED} == 0`, true],
  [`0 == ${FAILED}`, true],
  [`1 > ${FAILED}`, true],
  [`!(${FAILED} > 0)`, true],
  [`(${FAILED} != 0) == false`, true],
  [`${FAILED} in [0]`, true],
  [`${FAILED} + failedRequests('admin') == 0`, true],
  [`${FAILED} == at('release', ${FAILED})`, true],
  [`ready && ${FAILED} <= 0`, true],
  [`ready ? ${FAILED} == 0 : true`, true],
  [`${RATE} == 0.0`, true],
  [`${RATE} < 0.001`, true],
  [`${RATE} < 0.01`, false],
  [`${FAILED} <= 1`, false],
  [`${FAILED} == 0 || ${RATE} < 0.05`, false],
  [`${FAILED} == 0 || ready || ${RATE} < 0.05`, false],
  [`ready && (${FAILED} == 0 || ${RATE} < 0.05)`, false],
  [`!(${FAILED} > 0 && ${RATE} > 0.05)`, false],
  [`${FAILED} == 0 ? true : ${FAILED} < 50`, false],
  [`${FAILED} == 0 && ${RATE} < 0.05`, true],
  [`${FAILED} == 0 || ${RATE} < 0.001`, true],
  [`${FAILED} == 0 || !ready`, true],
  [`!(${FAILED} == 0) || ready`, false],
  [`${FAILED} < 10 && failedRequests('admin') == 0`, false],
  [`${FAILED} < pods.size()`, false],
  ["answers('web:80') && latency('shop', 0.99, '10s') < duration('1s')", false],
])('whether one failure among 100 requests a second can make `%s` false is %s', (text, isBan) => {
  const shop = { name: 'shop', peakRate: 100 }
  expect(canOneFailureViolate(compileCondition(text), true, shop)).toBe(isBan)
  expect(canOneFailureViolate(compileCondition(`!(${text})`), false, shop)).toBe(isBan)
})
