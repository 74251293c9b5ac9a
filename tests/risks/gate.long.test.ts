/** `kubefold risks` as a gate: exceptions, a base and several applications. Most tests try only rollouts. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseFlags } from '../../cli/arguments/command.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { check } from '../../cli/subcommands/check.ts'
import { merge } from '../../cli/subcommands/merge.ts'
import { risks } from '../../cli/subcommands/risks.ts'
import { ZONE_LABEL } from '../../engine/api/well-known-names.ts'
import { IN_ORDER } from '../../engine/check/model/executor.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { runStatements } from '../../engine/check/report/risks/run-wording.ts'
import { verdictOfRisks } from '../../engine/check/report/risks/verdict.ts'
import { findAllRisks, type RiskOptions } from '../../engine/check/risks/find-risks.ts'
import { loadRiskChange } from '../../engine/check/risks/load-change.ts'
import { OPERATION_FAMILIES } from '../../engine/check/risks/operations/experiments.ts'
import { lateReadiness } from '../../engine/check/risks/operations/late-readiness.ts'
import { crowdedNodeLosses, crowdedZoneLosses } from '../../engine/check/risks/operations/node-faults.ts'
import { hangs } from '../../engine/check/risks/operations/stalls.ts'
import { dataLoss } from '../../engine/check/risks/state/data.ts'
import { folderWith } from '../ci/runner.ts'
import { checkFiles } from '../helpers/check-files.ts'
import { deployment, service } from '../helpers/check-fixtures.ts'
import { runCommand } from '../helpers/run-command.ts'
import { verdictOfSavedCheck } from './fixtures.ts'
import * as built from './operations-fixtures.ts'

type Files = Readonly<Record<string, string>>

const PROBED = 'ports: [{containerPort: 80}], readinessProbe: {httpGet: {port: 80}}'
const app = (container: string, replicas = 2): string => `${deployment({ replicas, container })}---\n${service()}`
const RISKY = app(PROBED)
const SAFE = app(`${PROBED}, lifecycle: {preStop: {sleep: {seconds: 5}}}`)
const config = (text: string): Files => ({ 'kubefold.yaml': `{apiVersion: kubefold/v1, kind: Config, ${text}}` })
const overlay = (folder: string, text: string): Files => ({
  [`${folder}/kustomization.yaml`]: 'resources: [app.yaml]',
  [`${folder}/app.yaml`]: text,
})

const families: RiskOptions['families'] = [
  (subject) =>
    OPERATION_FAMILIES.flatMap((family) => family(subject)).filter(
      ({ operation, condition }) => operation === 'rollout' && !condition,
    ),
]

async function gate(files: Files, args = '.', more: Partial<RiskOptions> = {}) {
  const findConfig = (): string | undefined => ('kubefold.yaml' in files ? 'kubefold.yaml' : undefined)
  const options = await optionsOf(parseFlags(check, args.split(' ')), {
    files: memoryFiles(files, '/example'),
    findConfig,
  })
  const { run } = findAllRisks(options.files, {
    ...options,
    families,
    loadChange: loadRiskChange,
    skipsFixTrials: true,
    ...more,
  })
  return { ...run, report: run.reports[0]!, exit: verdictOfRisks(run, { type: 'outage' }).exit }
}

async function complaintsOfCheck(files: Files, ...args: string[]): Promise<readonly string[]> {
  const rules = allFindings(await checkFiles(files, '.', ...args)).map(({ rule }) => rule)
  return rules.filter((rule) => /unused|stale|ignore/.test(rule))
}

test.each([
  ['ignore', config('ignore: [{object: Deployment default/web, reason: Fine.}]')],
  ['ignore', config('ignore: [{rule: risk-no-pre-stop, reason: Fine.}]')],
  ['severity', config('severity: {risk-no-pre-stop: "off"}')],
  [
    'annotation',
    { 'app.yaml': RISKY.replace('metadata: {', 'metadata: {annotations: {ignore.kubefold/risk-no-pre-stop: Fine.}, ') },
  ],
])('a risk that is accepted by %s gets no trial, and check does not complain', async (acceptedBy, more) => {
  const files = { 'app.yaml': RISKY, ...more }
  const { exit, report, unusedExceptions } = await gate(files, '.', { skipsFixTrials: false })
  expect(report).toMatchObject({
    risks: [],
    accepted: [{ rule: 'risk-no-pre-stop', acceptedBy }],
    runs: report.experiments.length,
  })
  expect([exit, unusedExceptions, await complaintsOfCheck(files)]).toEqual([0, [], []])
})

test('only the exceptions for risks can be unused', async () => {
  const ignores = config('ignore: [{rule: latest-tag, reason: A.}, {rule: risk-memory, reason: B.}]')
  expect(await gate({ 'app.yaml': RISKY, ...ignores })).toMatchObject({
    exit: 1,
    unusedExceptions: [{ message: expect.stringContaining('ignore[1]') }],
  })
})

test('a baseline accepts a risk until it is fixed', async () => {
  const { baseline } = await gate({ 'app.yaml': RISKY }, '. --write-baseline known.json')
  const files = { 'app.yaml': RISKY, 'known.json': baseline! }
  expect(await gate(files, '. --baseline known.json')).toMatchObject({ exit: 0, unusedExceptions: [] })
  expect(await complaintsOfCheck(files, '--baseline', 'known.json')).toEqual([])
  expect((await gate({ ...files, 'app.yaml': SAFE }, '. --baseline known.json')).unusedExceptions).toMatchObject([
    { rule: 'stale-baseline' },
  ])
})

test.each([
  ['adds a risk', SAFE, RISKY, 1],
  ['renames a workload that has a risk', RISKY, RISKY.replace('name: web', 'name: front'), 0],
  ['stops a workload', RISKY, app(PROBED, 0), 4],
  ['edits a stopped workload', app(PROBED, 0), app('ports: [{containerPort: 80}]', 0), 0],
  ['makes a workload invalid', RISKY, RISKY.replace('replicas: 2', 'replicas: two'), 4],
  ['breaks the build', RISKY, 'kind: [', 4],
  ['adds a comment', RISKY, `# Shop\n${RISKY}`, 0],
])('a change that %s', async (_, before, after, exit) => {
  const files = {
    ...overlay('old/a', before),
    ...overlay('new/a', after),
    ...overlay('old/b', RISKY),
    ...overlay('new/b', RISKY),
  }
  expect(await gate(files, 'new --base old')).toMatchObject({ exit, unchanged: expect.arrayContaining(['new/b']) })
})

test('every application counts, or the gate is inconclusive', async () => {
  const files = { ...overlay('a', SAFE), ...overlay('b', RISKY) }
  expect(await gate(files)).toMatchObject({ exit: 1, reports: [{ risks: [] }, { path: 'b' }] })
  expect(await gate(files, '.', { executor: { ...IN_ORDER, isOutOfTime: () => true } })).toMatchObject({
    exit: 4,
    unreached: ['b'],
  })
})

test('a pass names a workload without replicas, and a change that stops one must be accepted', async () => {
  const run = await gate({ 'app.yaml': `${SAFE}---\n${deployment({ name: 'idle', replicas: 0 })}` })
  expect(runStatements(run, { exit: run.exit, failingRisks: [] }, 'outage')).toMatchObject([
    { items: ['Deployment default/idle'] },
    { text: expect.stringMatching(/^Passed/) },
  ])
  const files = { ...overlay('old', SAFE), ...overlay('new', app(PROBED, 0)) }
  expect(await gate(files, 'new --base old')).toMatchObject({
    exit: 4,
    report: { untested: [{ object: 'Deployment default/web' }] },
  })
  const ignores = config('ignore: [{rule: risk-not-tested, reason: Off.}]')
  expect((await gate({ ...files, ...ignores }, 'new --base old')).exit).toBe(0)
})

test.each(['--report', '--write-baseline', '--save'])(
  'an unwritable %s fails before the input is read',
  async (flag) => {
    const path = join(folderWith({ file: '' }), 'file', 'out.json')
    await expect(runCommand(risks, 'missing', flag, path)).rejects.toThrow(`${flag}: cannot write`)
  },
)

test('shards compare several applications with their base, and every format has all of them', async () => {
  const pod = (tag: number): string =>
    `{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: web, ports: [{containerPort: 80}], image: 'example/shop:${tag}'}]}}\n---\n${service()}`
  const folder = folderWith({ ...overlay('old/a', pod(1)), ...overlay('new/a', pod(2)), ...overlay('new/b', pod(1)) })
  const at = (name: string): string => join(folder, name)
  const args = [at('new'), '--base', at('old'), '--fail-on=stuck', '--jobs=1']
  for (const index of [1, 2])
    writeFileSync(at(`${index}.log`), (await runCommand(risks, ...args, `--shard=${index}/2`)).text)
  const reports = ['r.md', 'r.sarif', 'r.html'].map(at)
  const { text } = await runCommand(merge, at('1.log'), at('2.log'), '--json', '--report', reports.join())
  const json = JSON.parse(text)
  expect(json).toMatchObject({ outcome: 'failed', risks: [] })
  expect(json.otherReports[0].risks.map(({ type }: { type: string }) => type)).toContain('bare-pod')
  for (const path of reports) expect(readFileSync(path, 'utf8')).toMatch(/Not counted.*b\/app\.yaml/s)
})

const PROBE = built.SERVER.readinessProbe
const LATE = { readinessProbe: { ...PROBE, initialDelaySeconds: 330 } }
const OWN_NODE = { topologyKey: 'kubernetes.io/hostname', labelSelector: built.selectorOf('web') }
const APART = { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [OWN_NODE] } } }
const REDIS = { image: 'redis:7', volumeMounts: [{ name: 'data', mountPath: '/data' }] }
const CLAIM = { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } }
const cache = (volume: object): string =>
  built.filesOf(
    built.deployment('cache', { replicas: 1, container: REDIS, pod: { volumes: [{ name: 'data', ...volume }] } }),
    built.object('v1', 'PersistentVolumeClaim', 'data', CLAIM),
  )['app.yaml']!
const server = (container: object, pod: object = {}): string =>
  built.filesOf(
    built.deployment('web', { container: { ...built.SERVER, livenessProbe: PROBE, ...container }, pod }),
    built.service('web'),
  )['app.yaml']!

test.each([
  ['hang-not-restarted', hangs, server({}), server({ livenessProbe: undefined })],
  ['replicas-on-one-node', crowdedNodeLosses, server({}, APART), server({})],
  ['data-not-persistent', dataLoss, cache({ persistentVolumeClaim: { claimName: 'data' } }), cache({ emptyDir: {} })],
  ['late-readiness', lateReadiness, server({}), server(LATE)],
])('%s counts only for the change that removes its safeguard', async (type, family, before, after) => {
  const files = { 'old/app.yaml': before, 'new/app.yaml': after }
  const { exit, report } = await gate(files, 'new --base old', { families: [family] })
  expect([exit, report.risks.map((risk) => risk.type)]).toEqual([1, [type]])
  expect((await gate(files, 'new', { families: [family] })).exit).not.toBe(1)
})

test.each([
  ['an anti-affinity', APART, []],
  ['a constraint', {}, [{ ...OWN_NODE, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }]],
])(
  'a rule for zones that becomes a preference adds a risk, despite %s for nodes',
  async (_title, pod, nodeConstraints) => {
    const spread = (whenUnsatisfiable: string): string => {
      const rule = { ...OWN_NODE, topologyKey: ZONE_LABEL, maxSkew: 1, matchLabelKeys: ['pod-template-hash'] }
      return server({}, { ...pod, topologySpreadConstraints: [{ ...rule, whenUnsatisfiable }, ...nodeConstraints] })
    }
    const zones = config('cluster: {nodes: [{count: 6, zones: [a, b]}]}')
    const files = { 'old/app.yaml': spread('DoNotSchedule'), 'new/app.yaml': spread('ScheduleAnyway'), ...zones }
    const { exit, report } = await gate(files, 'new --base old', { families: [crowdedZoneLosses] })
    expect([exit, report.risks.map((risk) => risk.type)]).toEqual([1, ['replicas-on-one-zone']])
    expect((await gate(files, 'new', { families: [crowdedZoneLosses] })).report.risks).toEqual([])
  },
)

test('the saved Check of a late readiness probe holds with the delay of the base', async () => {
  const files = { 'old/app.yaml': server({}), 'new/app.yaml': server(LATE) }
  const { report } = await gate(files, 'new --base old', { families: [lateReadiness], skipsFixTrials: false })
  expect(await verdictOfSavedCheck({ 'app.yaml': server(LATE) }, report.risks[0]!)).toBe('broken')
  expect(await verdictOfSavedCheck({ 'app.yaml': server({}) }, report.risks[0]!)).toBe('held')
})

test('a rollout that waits for the delays of its probes is not stuck', async () => {
  expect((await gate({ 'app.yaml': server(LATE) })).exit).toBe(0)
})

test.each([
  [[], 'it has no volume for its data'],
  [[{ metadata: { name: 'own' }, ...CLAIM }], 'its volume "own" is not mounted'],
])('the cause of lost data names no claim that the replicas share (%#)', async (volumeClaimTemplates, cause) => {
  const containers = [{ name: 'db', image: 'postgres:17', env: [{ name: 'POSTGRES_PASSWORD', value: 'example' }] }]
  const volumes = [{ name: 'shared', persistentVolumeClaim: { claimName: 'shared' } }]
  const selector = built.selectorOf('db')
  const template = { metadata: { labels: selector.matchLabels }, spec: { containers, volumes } }
  const files = built.filesOf(
    built.object('apps/v1', 'StatefulSet', 'db', { spec: { replicas: 2, selector, template, volumeClaimTemplates } }),
    built.object('v1', 'PersistentVolumeClaim', 'shared', CLAIM),
  )
  const { report } = await gate(files, '.', { families: [dataLoss] })
  expect(JSON.stringify(report.risks)).toContain(JSON.stringify(cause))
})
