import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml, shopTraffic } from '../traffic/fixtures.ts'

const container = 'readinessProbe: {httpGet: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}'

function release(onSigterm: string, gracePeriod: number, fields = {}) {
  return runTrafficCheck(
    {
      images: `[{match: acme/web, onSigterm: ${onSigterm}, request: {latency: 200ms}}]`,
      traffic: shopTraffic('50/s', 'keepAlive: true'),
      steps: '[{run: kubectl rollout restart deploy/web}]',
      expect: alwaysYaml("failedRequests('shop') == 0"),
      ...fields,
    },
    serverYaml('web', { replicas: 1, container, pod: `terminationGracePeriodSeconds: ${gracePeriod}` }),
  )
}

test.each([
  ['ignore', 900, {}, /^broken/],
  ['drain', 900, {}, /^held/],
  ['ignore', 300, { duration: '1m' }, /^undecided the "duration" ended while old Pods/],
  [
    'ignore',
    900,
    { expect: `[{eventually: "failedRequests('shop') == 0"}]` },
    /^undecided.*false once they had stopped/,
  ],
  ['ignore', 86_400, {}, /^undecided old Pods .* were still running/],
  ['ignore', 300, { duration: '1m', expect: alwaysYaml('pods.ready().size() >= 1') }, /^held/],
])('a program that does %s on SIGTERM, with a grace period of %is and %j, is %s', (onSigterm, grace, fields, words) => {
  const { verdict, reason = '' } = release(onSigterm, grace, fields).expectations[0]!
  expect(`${verdict} ${reason}`).toMatch(words)
})

test('a longer grace period is not verified as the fix for an ignored SIGTERM', () => {
  const { verdicts, text } = release('ignore', 30)
  expect(verdicts).toEqual(['broken'])
  expect(text).not.toMatch(/Fix:.*terminationGracePeriodSeconds.*violates no expectation/)
})

test('a run waits for a rollout that is slow but not stuck', () => {
  const slow =
    "kubectl patch deploy web -p 'spec: {minReadySeconds: 900, progressDeadlineSeconds: 1000, template: {metadata: {labels: {v: b}}}}'"
  const fields = {
    traffic: shopTraffic('50/s'),
    steps: JSON.stringify([{ run: slow }]),
    expect: alwaysYaml("failedRequests('shop') == 0"),
  }
  expect(runTrafficCheck(fields, serverYaml('web', { replicas: 1 })).verdicts).toEqual(['broken'])
})
