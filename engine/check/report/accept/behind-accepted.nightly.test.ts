import { describe, expect, test } from 'vitest'
import { ACCEPTORS, BLOCKERS, checkBehind, FAILURES } from '../../../../tests/helpers/accepted-errors.ts'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { coverageOf } from '../results/coverage.ts'
import { applicationOutcome } from '../results/environments.ts'
import { exitCodeOf } from '../results/exit-code.ts'
import { allAssumptions, allFindings } from '../results/findings.ts'
import { leftOutLines } from '../wording/coverage-wording.ts'
import { scopeText, verdictText } from '../wording/wording.ts'

const MISSING_CONFIG_MAP = BLOCKERS['a missing ConfigMap']
const OOM_KILL = FAILURES['an OOM kill']
const blockersThat = (goOn) => Object.entries(BLOCKERS).filter(([, { goesOn = false }]) => goesOn === goOn)
const errorsOf = (report) => allFindings(report).flatMap(({ severity, rule }) => (severity === 'error' ? rule : []))
const verdictsOf = ({ applications }) => applications.flatMap(({ objects }) => objects.map(({ verdict }) => verdict))

describe('behind a missing object or key', () => {
  test.each(blockersThat(true))('%s hides no OOM kill once it is accepted', async (_, blocker) => {
    expect(errorsOf(await checkBehind(blocker, OOM_KILL, 'ignore'))).toEqual(['not-ready'])
  })

  test.each(ACCEPTORS)('with the acceptor "%s", a sound workload is ready and a broken one fails', async (acceptor) => {
    const sound = await checkBehind(MISSING_CONFIG_MAP, { spec: { replicas: 3 } }, acceptor)
    expect([exitCodeOf(sound), verdictsOf(sound), coverageOf(sound).leftOut]).toEqual([0, ['ready'], []])
    expect(exitCodeOf(await checkBehind(MISSING_CONFIG_MAP, OOM_KILL, acceptor))).toBe(1)
  })

  test('the accepted error is listed as an assumption', async () => {
    const report = await checkBehind(MISSING_CONFIG_MAP, {}, 'baseline')
    expect(allAssumptions(report)).toMatchObject([{ topic: 'objects', subject: 'Deployment default/api' }])
  })

  test('while the error counts, the workload is not ready, and a second failure is reported too', async () => {
    const sound = await checkBehind(MISSING_CONFIG_MAP, {})
    expect([verdictsOf(sound), sound.applications[0].readyAfter, allAssumptions(sound)]).toEqual([
      ['not ready'],
      undefined,
      [],
    ])
    expect(errorsOf(await checkBehind(MISSING_CONFIG_MAP, OOM_KILL))).toEqual(['missing-object', 'not-ready'])
  })

  test('a Check runs only if the error is accepted', async () => {
    const verdictWith = async (acceptor) => {
      const { checks } = await checkBehind(MISSING_CONFIG_MAP, FAILURES['a broken Check'], acceptor)
      return [checks[0].expectations[0].verdict, checks[0].findings.map(({ rule }) => rule)]
    }
    expect(await verdictWith('ignore')).toEqual(['broken', ['check-broken']])
    expect(await verdictWith(undefined)).toEqual(['undecided', ['missing-object', 'check-not-started']])
  })

  test('an error of the base hides no outage that the change causes', async () => {
    const service = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'api' },
      spec: { selector: { app: 'api' }, ports: [{ port: 80 }] },
    }
    const change = { spec: { strategy: { type: 'Recreate' } }, container: { args: ['--new'] } }
    const report = await checkBehind({ ...MISSING_CONFIG_MAP, objects: [service] }, change, 'base')
    expect(allFindings(report).map(({ rule }) => rule)).toContain('upgrade-outage')
  })

  test('a program that does not find the files of the missing object causes no second error', async () => {
    const inVolume = BLOCKERS['a missing ConfigMap in a volume']
    const waitsForFile = {
      image: 'busybox:1.36',
      command: ['sh', '-c', 'until test -f /runtime/ok; do sleep 1; done; httpd -f'],
      readinessProbe: { tcpSocket: { port: 80 } },
    }
    expect(errorsOf(await checkBehind(inVolume, { container: waitsForFile }))).toEqual(['missing-object'])
  })
})

describe('behind any other error', () => {
  test.each(blockersThat(false))('%s leaves the workload not checked, and the summary says so', async (_, blocker) => {
    const report = await checkBehind(blocker, OOM_KILL, 'baseline')
    expect(exitCodeOf(report)).toBe(0)
    expect(verdictText(report, 0)).toMatch(/^Passed: 1 workload not checked/)
    expect(scopeText(report)).not.toMatch(/not ready|simulated/)
    expect(leftOutLines(report)).toContainEqual(
      expect.stringMatching(/^Left out 1 workload, as accepted: .* Deployment default\/api\.$/),
    )
    expect(report.applications.map(applicationOutcome)).toEqual(['not checked'])
  })

  test('--require-coverage allows the gap of an accepted error, but not that of a lowered one', async () => {
    const exitWith = async (acceptor) =>
      exitCodeOf(await checkBehind(BLOCKERS['an image that does not exist'], {}, acceptor, '--require-coverage'))
    expect([await exitWith('ignore'), await exitWith('severity warning')]).toEqual([0, 4])
  })

  test.each([
    { ignore: [{ rule: 'upgrade-rejected', reason: 'it is replaced by hand' }] },
    { severity: { 'upgrade-rejected': 'warning' } },
  ])('a rejected upgrade leaves the workload not checked, with %j', async (config) => {
    const labels = { app: 'other' }
    const containers = [{ name: 'main', image: 'example.com/api:1' }]
    const relabelled = {
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
    }
    expect(verdictText(await checkBehind({ config }, relabelled, 'base'), 0)).toMatch(
      /^Passed: .*1 workload not checked/,
    )
  })

  test.each([
    ['are judged after an accepted violation', {}, 'Passed'],
    [
      'stay open after an accepted wait that failed',
      { steps: [{ wait: 'false', within: '1s' }] },
      'Passed: 1 Check not decided',
    ],
  ])('the other expectations of a Check %s, and the last line says so', async (_title, fields, verdict) => {
    const { spec, check } = FAILURES['a broken Check']
    const withSecond = {
      ...check,
      spec: { ...check.spec, ...fields, expect: [...check.spec.expect, { eventually: 'ready' }] },
    }
    const report = await checkBehind({ rule: 'check-broken' }, { spec, check: withSecond }, 'ignore')
    expect(verdictText(report, 0)).toBe(verdict)
  })

  test('nothing is left out while the error counts', async () => {
    expect(coverageOf(await checkBehind(BLOCKERS['an unknown field'], {})).leftOut).toEqual([])
  })
})

test('an assumed Secret does not hide the OOM kill of a modelled image', async () => {
  const container = {
    name: 'main',
    image: 'polinux/stress',
    command: ['stress', '--vm', '1', '--vm-bytes', '250M', '--vm-hang', '1'],
    resources: { limits: { memory: '100Mi' } },
    envFrom: [{ secretRef: { name: 'elsewhere' } }],
  }
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'load' }, spec: { containers: [container] } }
  expect(allFindings(await checkFiles({ 'pod.yaml': JSON.stringify(pod) }, '.', '--lint', 'all=off'))).toMatchObject([
    { rule: 'not-ready', message: expect.stringContaining('OOMKilled') },
  ])
})

describe.each([
  ['accepted', (rule) => `ignore: [{rule: ${rule}, reason: known}]`],
  ['lowered', (rule) => `severity: {${rule}: warning}`],
])('behind the %s error of a chart', (_, settingFor) => {
  const chartAt = (folder) => ({
    [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: shop\nversion: 1.0.0',
    [`${folder}/templates/api.yaml`]: `apiVersion: v1
kind: Pod
metadata: {name: api}
spec: {containers: [{name: main, image: 'example.com/api:1'}]}`,
  })
  const FAILING_HOOK = `apiVersion: v1
kind: Pod
metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
spec: {restartPolicy: Never, containers: [{name: main, image: 'busybox:1.36', command: [sh, -c, exit 1]}]}`

  async function leftOutWith(rule, template, ...flags) {
    const files = { ...chartAt('old'), ...chartAt('app'), 'app/templates/more.yaml': template }
    const report = await checkFiles({ ...files, 'kubefold.yaml': settingFor(rule) }, 'app', ...flags)
    expect(errorsOf(report)).toEqual([])
    return coverageOf(report).leftOut.flatMap(({ names }) => names)
  }

  test.each([
    ['a failed hook', FAILING_HOOK],
    ['a template that refuses an upgrade', '{{ if .Release.IsUpgrade }}{{ fail "no" }}{{ end }}'],
  ])('%s leaves the workloads of the release not checked', async (_, template) => {
    expect(await leftOutWith('upgrade-rejected', template, '--base', 'old')).toContain('Pod default/api')
  })

  test.each([['helm-render'], ['upgrade-rejected', '--base', 'old']])(
    'a template that does not render is left out, as %s',
    async (rule, ...flags) => {
      expect(await leftOutWith(rule, '{{ nothing }}', ...flags)).toEqual(['app/templates/more.yaml'])
    },
  )
})
