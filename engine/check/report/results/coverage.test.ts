import { describe, expect, test } from 'vitest'
import { aFinding, anApplication, anObjectResult, aReport } from '../../model/fixtures.ts'
import { coverageOf, isGapNote, wasSimulated } from './coverage.ts'
import { coverageProblem } from './coverage-problem.ts'

const gap = { reason: 'it is remote', remedy: 'fetch it' }
const withObject = (fields, application) => ({
  applications: [anApplication({ objects: [anObjectResult(fields)], ...application })],
})
const check = (verdict, fields) => ({
  name: 'up',
  findings: [],
  expectations: [{ verdict: 'held' }, { verdict }],
  ...fields,
})
const leftOut = (fields) =>
  coverageOf(aReport(fields)).leftOut.map(
    ({ count, unit, names, reason, remedy, accepted }) =>
      `${count} ${unit} (${names}): ${reason}; ${remedy}${accepted ? ' (accepted)' : ''}`,
  )
const skippedDrain = { scenarios: [{ scenario: 'drain', skipped: 'not ready' }] }

test.each([
  [{}, true],
  [{ verdict: 'not ready' }, true],
  [{ verdict: 'valid' }, false],
  [{ hasNoPods: true }, false],
  [{ isValidated: false }, false],
  [{ object: 'Service a' }, false],
])('a workload was simulated if it had Pods (case %#)', (fields, expected) => {
  expect(wasSimulated(anObjectResult(fields))).toEqual(expected)
})

test.each([
  [{ gap }, false],
  [{ severity: 'note' }, false],
  [{ gap, severity: 'note' }, true],
])('a gap note is a note with a gap (case %#)', (fields, expected) => {
  expect(isGapNote(aFinding(fields))).toEqual(expected)
})

test.each([
  [{}, []],
  [{ gap, isInconclusive: true }, ['1 source (app.yaml): it is remote; fetch it']],
  [
    { isInconclusive: true, fix: 'Split it.\nThen retry.' },
    ['1 source (app.yaml): it could not be checked [invalid-manifest]; Split it'],
  ],
  [{ isInconclusive: true, rule: 'check-inconclusive' }, []],
  [
    { isInconclusive: true, rule: 'not-ready', object: 'Pod a' },
    ['1 object (Pod a): its readiness was not decided in time; raise --timeout'],
  ],
  [{ rule: 'helm-render' }, ['1 source (app.yaml): it could not be read or built; correct the error at app.yaml:1:1']],
  [{ rule: 'helm-render', trigger: {} }, []],
  [{ rule: 'helm-render', severity: 'note' }, []],
])('a finding leaves something out if it is inconclusive or a build failure (case %#)', (fields, expected) => {
  expect(leftOut({ findings: [aFinding(fields)] })).toEqual(expected)
})

test.each([
  [
    withObject({ isValidated: false }),
    [
      '1 object (Deployment default/web): there is no schema for the kind; add its CRD to cluster.crds in kubefold.yaml',
    ],
  ],
  [
    withObject({ verdict: 'unjudged' }),
    [
      '1 workload (Deployment default/web): it is paused, suspended or needs what is not modelled; --verbose lists the assumptions',
    ],
  ],
  [withObject({ verdict: 'unjudged', object: 'Service a' }), []],
  [withObject({}, skippedDrain), ['1 scenario (drain for shop): not ready; make the workloads ready']],
  [withObject({ object: 'Job a' }, skippedDrain), []],
  [withObject({}, { scenarios: [{ scenario: 'rollback', skipped: 'no base' }, { scenario: 'drain' }] }), []],
  [
    {
      searches: [
        { name: 'a', problem: 'it fails' },
        { name: 'b', unexamined: 1 },
        { name: 'c', unexamined: 0 },
      ],
    },
    [
      '1 chart (a): its values were not searched, because it fails; supply values with which it renders',
      '1 chart (b): some failures of its search were not examined; fix the others, or raise --runs',
    ],
  ],
  [
    { checks: [check('broken'), check('undecided', { isWaived: true }), check('not reached'), check('undecided')] },
    [
      '2 Check (up): an expectation was not decided; follow the fix of its finding',
      '1 Check (up): an expectation was not decided; follow the fix of its finding (accepted)',
    ],
  ],
  [
    { accepted: [aFinding({ gap }), aFinding({ object: 'Pod a', gap: { ...gap, remedy: 'log in' } })] },
    ['2 source (app.yaml,Pod a): it is remote; for example, fetch it (accepted)'],
  ],
])('coverage lists what was left out, with a remedy (case %#)', (fields, expected) => {
  expect(leftOut(fields)).toEqual(expected)
})

test.each([
  [{}, undefined],
  [{ applications: [] }, 'nothing that would be deployed was validated or simulated'],
  [{ applications: [], allowsEmpty: true }, undefined],
  [
    { applications: [], allowsEmpty: true, findings: [aFinding({ gap })] },
    'nothing that would be deployed was validated or simulated',
  ],
  [withObject({ isValidated: false }), 'nothing that would be deployed was validated or simulated'],
  [withObject({ object: 'HelmRelease a' }), undefined],
  [
    withObject({ object: 'HelmRelease a' }, { findings: [aFinding({ gap })] }),
    'nothing that would be deployed was validated or simulated',
  ],
  [{ applications: [], findings: [aFinding({ object: 'Pod a' })] }, undefined],
  [
    { applications: [], findings: [aFinding({ object: 'Pod a', rule: 'unknown-kind' })] },
    'nothing that would be deployed was validated or simulated',
  ],
  [{ searches: [] }, '--search-values examined no chart'],
  [{ searches: [], allowsEmpty: true }, undefined],
  [{ searches: [{ problem: 'it fails' }], allowsEmpty: true }, '--search-values examined no chart'],
  [{ searches: [{}], applications: [] }, undefined],
  [{ scenarios: ['rollback'] }, undefined],
  [{ scenarios: ['drain'], checks: [check('held')] }, 'none of the requested scenarios could run'],
  [{ scenarios: ['drain'], checks: [check('held')], applications: [] }, undefined],
  [{ scenarios: ['drain'], ...withObject({ object: 'Service a' }) }, 'none of the requested scenarios could run'],
  [{ scenarios: ['drain'], ...withObject({}, { scenarios: [{}] }) }, undefined],
  [{ findings: [aFinding({ gap })] }, undefined],
  [
    { requiresCoverage: true, findings: [aFinding({ gap })] },
    'something was left out, and --require-coverage was given',
  ],
  [{ requiresCoverage: true, accepted: [aFinding({ gap })] }, undefined],
])('a run must have examined what it was asked to (case %#)', (fields, expected) => {
  expect(coverageProblem(aReport(fields))).toEqual(expected)
})

test.each([
  [{ applications: [], searches: [], scenarios: ['drain'] }, undefined],
  [withObject({ isValidated: false }), 'nothing in the changed applications was validated or simulated'],
  [withObject({ isValidated: false }, { change: { status: 'removed' } }), undefined],
  [{ scenarios: ['drain'], ...withObject({}, skippedDrain) }, 'none of the requested scenarios could run'],
  [{ scenarios: ['drain'], ...withObject({}, { scenarios: [{}] }) }, undefined],
  [{ findings: [aFinding({ gap })] }, undefined],
  [
    { requiresCoverage: true, findings: [aFinding({ gap })] },
    'something was left out, and --require-coverage was given',
  ],
  [{ requiresCoverage: true, accepted: [aFinding({ gap })] }, undefined],
])('with --base, only the changed applications must have been examined (case %#)', (fields, expected) => {
  expect(coverageProblem(aReport({ base: { name: 'main' }, ...fields }))).toEqual(expected)
})

const UNCHECKED = aFinding({ rule: 'change-not-checked', isInconclusive: true })
const REMOTE = aFinding({ gap })
const UNCHECKED_LINE = '1 source (app.yaml): it could not be checked [change-not-checked]; correct it'
const REMOTE_LINE = '1 source (app.yaml): it is remote; fetch it'

test.each([
  [[UNCHECKED], [REMOTE], [UNCHECKED_LINE]],
  [[UNCHECKED, REMOTE], [], [REMOTE_LINE]],
  [[REMOTE], [UNCHECKED], [REMOTE_LINE]],
  [[], [UNCHECKED, REMOTE], [`${REMOTE_LINE} (accepted)`]],
  [[UNCHECKED], [{ ...REMOTE, place: { ...REMOTE.place, line: 90 } }], [UNCHECKED_LINE, `${REMOTE_LINE} (accepted)`]],
])('a source whose change was not checked is left out once (case %#)', (findings, accepted, expected) => {
  expect(leftOut({ applications: [anApplication({ findings, accepted })] })).toEqual(expected)
})

describe('objects behind an accepted error', () => {
  const WEB = 'Deployment default/web'
  const gapsOf = (application) =>
    coverageOf(aReport({ applications: [anApplication(application)] })).leftOut.map(
      ({ unit, names, accepted = false }) => `${unit} ${names} ${accepted ? 'accepted' : 'open'}`,
    )

  test.each([
    [{ unchecked: [WEB, 'Service a'] }, [`workload ${WEB} open`, 'object Service a open']],
    [{ unchecked: [WEB], accepted: [aFinding()] }, [`workload ${WEB} accepted`]],
    [{ unchecked: [WEB], accepted: [aFinding({ severity: 'warning' })] }, [`workload ${WEB} open`]],
    [{ unchecked: [WEB], findings: [aFinding({ object: WEB })] }, [`workload ${WEB} open`]],
    [{ unchecked: [WEB], findings: [aFinding({ object: WEB, gap })] }, [`source ${WEB} open`]],
  ])('are left out once, as accepted only if an error was (case %#)', (application, expected) => {
    expect(gapsOf(application)).toEqual(expected)
  })

  test.each([
    ['not ready', [WEB], 0],
    ['not ready', ['Pod a'], 1],
    ['ready', [WEB], 1],
  ])('with the verdict "%s" and %j unchecked, %i workloads were simulated', (verdict, unchecked, expected) => {
    expect(coverageOf(aReport(withObject({ verdict }, { unchecked }))).workloadsSimulated).toBe(expected)
  })
})

test.each([
  ['upgrade-rejected', ['helm-render'], 1],
  ['upgrade-rejected', ['invalid-manifest'], 0],
  ['not-ready', ['helm-render'], 0],
])('%s that %j predicted leaves %i sources out', (rule, predictedBy, expected) => {
  expect(leftOut({ findings: [aFinding({ rule, predictedBy })] })).toHaveLength(expected)
})

test.each([
  [false, undefined],
  [true, 'nothing that would be deployed was validated or simulated'],
])(
  'an unchecked file of values counts in an empty input only with --require-coverage: %s',
  (requiresCoverage, expected) => {
    const findings = [aFinding({ rule: 'unchecked-values', gap })]
    expect(coverageProblem(aReport({ applications: [], allowsEmpty: true, requiresCoverage, findings }))).toBe(expected)
  },
)
