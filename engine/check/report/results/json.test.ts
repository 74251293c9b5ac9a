import { expect, test } from 'vitest'
import { aFinding, anApplication, aReport } from '../../model/fixtures.ts'
import { readyAfterOf, reportJson } from './json.ts'

const jsonOf = (fields) => reportJson(aReport({ applications: [anApplication(fields)] }), 0)

test.each([
  [{}, undefined],
  [{ fix: 'Fix it.' }, ['Fix it.']],
  [{ fix: 'Fix it.', because: ['Why.'] }, ['Why.']],
])('a finding without details gives its fix as the detail (case %#)', (fields, expected) => {
  expect(jsonOf({ findings: [aFinding(fields)] }).findings[0].because).toEqual(expected)
})

test.each([
  [
    { status: 'unchanged', tool: 'Helm' },
    {
      status: 'unchanged',
      tool: 'Helm',
      isIncomplete: false,
      steadyAfterSeconds: null,
      plan: null,
      counts: { create: 0, update: 0, replace: 0, delete: 0, leave: 0 },
      availability: [],
    },
  ],
  [
    {
      status: 'changed',
      tool: 'Helm',
      isIncomplete: true,
      duration: 1500,
      plan: { objects: [{ action: 'create' }, { action: 'update', isSkipped: true }] },
      availability: [{ workload: 'web', points: [{ at: 500 }], outages: [{ from: 1000, until: 2000 }] }],
    },
    {
      status: 'changed',
      tool: 'Helm',
      isIncomplete: true,
      steadyAfterSeconds: 1.5,
      plan: { objects: [{ action: 'create' }, { action: 'update', isSkipped: true }] },
      counts: { create: 1, update: 0, replace: 0, delete: 0, leave: 0 },
      availability: [{ workload: 'web', points: [{ atSeconds: 0.5 }], outages: [{ fromSeconds: 1, untilSeconds: 2 }] }],
    },
  ],
])('a change counts the actions that are not skipped (case %#)', (change, expected) => {
  expect(jsonOf({ change }).applications[0].change).toEqual(expected)
})

test.each([
  [{ skipped: 'not ready' }, { scenario: 'drain', application: 'shop', skipped: 'not ready', workloads: [] }],
  [
    { workloads: [{ workload: 'web', outage: 1500, staysAvailable: false, finishes: true, cause: 'single replica' }] },
    {
      scenario: 'drain',
      application: 'shop',
      workloads: [
        { workload: 'web', staysAvailable: false, finishes: true, outageSeconds: 1.5, cause: 'single replica' },
      ],
    },
  ],
])('a scenario gives its outages in seconds (case %#)', (scenario, expected) => {
  expect(jsonOf({ scenarios: [{ scenario: 'drain', workloads: [], ...scenario }] }).scenarios[0]).toEqual(expected)
})

test.each([
  [{}, []],
  [{ environment: 'prod' }, ['passed']],
  [{ environment: 'prod', findings: [aFinding()] }, ['failed']],
  [{ environment: 'prod', objects: [{ object: 'Widget a', isValidated: false }] }, ['not checked']],
])('a named environment has the outcome of its applications (case %#)', (fields, expected) => {
  expect(jsonOf(fields).environments.map(({ outcome }) => outcome)).toEqual(expected)
})

test.each([
  [[1000, 2000], 2000],
  [[1000, undefined], undefined],
])('a run is ready when its last application is (case %#)', (times, expected) => {
  expect(readyAfterOf({ applications: times.map((readyAfter) => ({ readyAfter })) })).toEqual(expected)
})
