import { expect, test } from 'vitest'
import { alwaysYaml, runTrafficCheck, shopTraffic } from './fixtures.ts'
import '../../../parts/index.ts'

test.each(['100/s', '1/m', '0.001/h'])('an outage breaks a limit on the error rate at %s', (rate) => {
  const { verdicts } = runTrafficCheck({
    traffic: shopTraffic(rate),
    steps: '[{run: kubectl scale deploy/web --replicas=0}]',
    expect: alwaysYaml("errorRate('shop', '10s') < 0.01"),
  })
  expect(verdicts).toEqual(['broken'])
})

test.each(['100/s', '1/m', '0.001/h'])('a healthy server has no errors and a throughput at %s', (rate) => {
  const { verdicts } = runTrafficCheck({
    traffic: shopTraffic(rate),
    expect: alwaysYaml("errorRate('shop', '10s') == 0.0", "throughput('shop', '10s') > 0.0"),
  })
  expect(verdicts).toEqual(['held', 'held'])
})

test('an outage that is shorter than the time between two requests counts as a failed request', () => {
  const { verdicts, observed } = runTrafficCheck({
    traffic: shopTraffic('1/m'),
    steps: '[{run: kubectl scale deploy/web --replicas=0}, {after: 15s, run: kubectl scale deploy/web --replicas=2}]',
    expect: alwaysYaml("failedRequests('shop') == 0"),
  })
  expect(verdicts).toEqual(['broken'])
  expect(observed).toContain("failedRequests('shop') is 1")
})
