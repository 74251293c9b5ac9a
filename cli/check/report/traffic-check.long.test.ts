import { expect, test } from 'vitest'
import { alwaysYaml, runTrafficCheck, shopTraffic } from '../../../engine/check/checks/traffic/fixtures.ts'
import type { Report } from '../../../engine/check/model/results/report.ts'
import { coverageOf } from '../../../engine/check/report/results/coverage.ts'
import { checkRestsOn } from '../../../engine/check/report/results/rests-on.ts'
import { leftOutLines } from '../../../engine/check/report/wording/coverage-wording.ts'
import { restsOnLines } from '../../../engine/check/report/wording/wording.ts'
import { html } from './html/page.ts'
import '../../../engine/parts/index.ts'

const BROKEN = runTrafficCheck(
  {
    traffic: shopTraffic('10/s'),
    steps: '[{run: kubectl scale deploy/web --replicas=0}]',
    expect: alwaysYaml("errorRate('shop', '10s') < 0.01", "answers('example.com:443')"),
  },
  undefined,
  '',
  { recordsPlaybacks: true },
)
const REPORT: Report = {
  files: 1,
  seed: 1,
  timeout: 900_000,
  isStatic: false,
  applications: [],
  checks: [BROKEN],
  findings: [],
  skipped: [],
}

const pageOf = (report: Report) => html(report, 1, { readSource: () => undefined, page: '' })

test('a broken Check with an undecided expectation stays a gap, but is not called left out', () => {
  expect(leftOutLines(REPORT)).toEqual(['Not decided: 1 of 2 expectations of Check a.'])
  expect(coverageOf(REPORT).leftOut).toMatchObject([{ unit: 'Check', names: ['a'] }])
})

test('a finding leads with the impact, and has the only chart', () => {
  const page = pageOf(REPORT)
  expect(page).toMatch(
    /id="finding-1"><p><b>[^<]*requests of shop failed.*<div class="player .*How it spread.*<ol class="timeline.*<figure class="chart.*id="checks"/s,
  )
  expect(page.match(/<figure class="chart/g)).toHaveLength(1)
})

test('the player and the chart stay with the Check if its finding is not shown', () => {
  expect(pageOf({ ...REPORT, checks: [{ ...BROKEN, findings: [] }] })).toMatch(
    /id="checks".*<div class="player .*<figure class="chart/s,
  )
})

test('declared nodes with an autoscaler are not called inferred', () => {
  const held = runTrafficCheck({ nodes: '[{count: 1, autoscale: {min: 1, max: 2}}]', expect: alwaysYaml('true') })
  expect(restsOnLines(checkRestsOn(held))[0]).toContain('the simulated ones (pool-1, Cluster Autoscaler')
})
