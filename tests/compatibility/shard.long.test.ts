/** Shards of every released format can be merged. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { mergingExecutor } from '../../cli/check/shards.ts'
import { shardsIn } from '../../cli/merge/shard-file.ts'
import { merge } from '../../cli/subcommands/merge.ts'
import { BATCH_IDS } from '../../engine/check/model/executor.ts'
import { runCommand } from '../helpers/run-command.ts'

const fixture = (name: string) => readFileSync(new URL(`./testdata/${name}`, import.meta.url), 'utf8')

/** Merges a fixture in a folder with the files that its shards read. */
async function mergeFixture(name: string, files: Record<string, string>, ...flags: string[]) {
  const start = process.cwd()
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-shards-'))
  onTestFinished(() => {
    process.chdir(start)
    rmSync(folder, { recursive: true })
  })
  process.chdir(folder)
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, content)
  }
  writeFileSync('shards.log', fixture(name))
  const { code, text } = await runCommand(merge, 'shards.log', '--json', ...flags)
  return { code, ...JSON.parse(text) }
}

const APPLICATION = { 'app.yaml': fixture('baseline-1-input.yaml') }

const CHART = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'chart/values.yaml': 'tls: false\n',
  'chart/templates/service.yaml': `apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  ports:
  - {name: http, port: 80}
  {{- if .Values.tls }}
  - {name: http, port: 443}
  {{- end }}
`,
}

test('shards of format 1', async () => {
  const { code, findings, applications } = await mergeFixture('shards-1.jsonl', APPLICATION, '--report', 'report.html')
  expect(code).toBe(1)
  expect(findings.map(({ ruleName }) => ruleName)).toEqual(expect.arrayContaining(['invalid-manifest', 'latest-tag']))
  expect(applications).toMatchObject([{ name: 'app.yaml' }])
  expect(readFileSync('report.html', 'utf8')).toContain('latest-tag')
})

test('shards of format 2 keep the remedies for skipped scenarios, and the outcomes of --search-values', async () => {
  const { code, coverage, searches, findings } = await mergeFixture('shards-2.jsonl', { ...APPLICATION, ...CHART })
  expect(code).toBe(1)
  expect(coverage.leftOut).toMatchObject([
    { reason: 'the cluster has only one node', remedy: 'use --nodes, or cluster.nodes in kubefold.yaml' },
    { reason: 'the cluster has only one zone', remedy: 'list more in cluster.nodes[].zones in kubefold.yaml' },
  ])
  expect(searches).toMatchObject([{ name: 'chart', runs: 4, candidates: 3, branchesReached: 2 }])
  expect(findings.flatMap(({ trigger }) => trigger?.flags ?? [])).toEqual(['--set tls=true'])
})

test('shards of format 3 keep their plan, which is complete', async () => {
  const settings = (mode: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {mode: ${mode}}\n`
  const files = { 'old/app.yaml': settings('old'), 'new/app.yaml': settings('new') }
  const { code, applications } = await mergeFixture('shards-3.jsonl', files)
  expect(code).toBe(0)
  expect(applications).toMatchObject([{ name: 'new', change: { status: 'changed', isIncomplete: false } }])
  expect(applications[0].change.plan.objects).toMatchObject([
    { action: 'update', fields: [{ path: 'data.mode', before: 'old', after: 'new' }] },
  ])
})

test.each([4, 5])('shards of format %i keep the names of their rules', async (format) => {
  const names = ['app.yaml', 'lost.yaml', 'check.yaml']
  const files = Object.fromEntries(names.map((name) => [name, fixture(`shards-4-${name}`)]))
  const { code, findings } = await mergeFixture(`shards-${format}.jsonl`, files)
  expect(code).toBe(1)
  expect(findings.map(({ ruleName, rule, lint }) => ({ ruleName, rule, lint }))).toEqual([
    { ruleName: 'missing-object', rule: 'missing-object' },
    { ruleName: 'scenario-drain', rule: 'scenario/drain' },
    { ruleName: 'password-in-env', rule: 'password-in-env', lint: 'written-password' },
    { ruleName: 'latest-tag', lint: 'latest-tag' },
    { ruleName: 'check-broken', rule: 'check/broken' },
  ])
})

test('a finding of format 4 gets a masked cause in place of its diagnosis', () => {
  const { shards } = shardsIn(fixture('shards-4.jsonl'), 'shards.log')
  const migrated = JSON.stringify(shards)
  expect(migrated).not.toContain('"diagnosis"')
  expect(migrated).toContain('"cause":{"type":"missing-object","isMasked":true}')
  expect(migrated).toContain('"cause":{"type":"latest-tag","isMasked":true}')
})

test('shards of format 6 keep the outcomes of --search-values', async () => {
  const { code, findings } = await mergeFixture('shards-6.jsonl', CHART)
  expect(code).toBe(1)
  expect(findings.flatMap(({ trigger }) => trigger?.flags ?? [])).toEqual(['--set tls=true'])
})

test('shards of format 7 keep a finding that is advice', async () => {
  const files = { 'app.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, name: a}\n' }
  const { findings } = await mergeFixture('shards-7.jsonl', files)
  expect(findings).toMatchObject([{ ruleName: 'duplicate-key', severity: 'warning' }])
  expect(findings[0]).not.toHaveProperty('isAdvice')
})

test.each([
  { format: 5, hasTimeBudget: false, count: 7, recomputed: 7 },
  { format: 5, hasTimeBudget: true, count: Number.POSITIVE_INFINITY, recomputed: 4 },
  { format: 6, hasTimeBudget: false, count: 4, recomputed: 0 },
])('$recomputed candidates of format $format are tried again', ({ format, hasTimeBudget, count, recomputed }) => {
  const { shards } = shardsIn(fixture('shards-6.jsonl').replaceAll('Shard":6', `Shard":${format}`), 'shards.log')
  const batch = { id: BATCH_IDS.firstChart, count, compute: () => 'recomputed' }
  const results = [...mergingExecutor(shards, hasTimeBudget).results(batch)]
  expect(results.filter(([, result]) => result === 'recomputed')).toHaveLength(recomputed)
})

test('shards of format 8 keep the cause, the harm and the log file of a failure', async () => {
  const { code, failures } = await mergeFixture('shards-8.jsonl', {})
  expect(code).toBe(1)
  expect(failures).toMatchObject([
    { cause: expect.stringMatching(/^no-fault/), harm: 'crash', logFile: expect.stringMatching(/fault-free\.log$/) },
  ])
})

test('shards of format 9 mark the points that passed only in a shared run', async () => {
  const { code, points } = await mergeFixture('shards-9.jsonl', {})
  expect(code).toBe(0)
  expect(points.filter(({ onlyInSharedRun }) => onlyInSharedRun)).toHaveLength(6)
})

test.each([
  { name: 'shards-9-check.jsonl', verdict: 'not ready', leftOut: ['Deployment default/api'] },
  { name: 'shards-10.jsonl', verdict: 'ready', leftOut: [] },
])(
  '$name gives the verdict of a Check, and only what it saw behind an accepted error',
  async ({ name, verdict, leftOut }) => {
    const { code, checks, objects, coverage } = await mergeFixture(name, {
      'a/api.yaml': fixture('shards-10-application.yaml'),
      'c/check.yaml': fixture('shards-10-check.yaml'),
      'kubefold.yaml': 'ignore: [{rule: missing-object, reason: created by the pipeline}]\n',
    })
    expect(code).toBe(0)
    expect(checks).toMatchObject([{ runs: 8, expectations: [{ verdict: 'held' }] }])
    expect(objects).toMatchObject([{ object: 'Deployment default/api', verdict }])
    expect(coverage.leftOut.flatMap(({ names }) => names)).toEqual(leftOut)
  },
)

test('shards of format 11 keep the worst that the traffic of a Check saw', async () => {
  const { code, checks } = await mergeFixture('shards-11.jsonl', { 'check.yaml': fixture('shards-11-check.yaml') })
  expect(code).toBe(0)
  expect(checks[0].traffic).toMatchObject([{ name: 'shop', sent: 600, failed: 19.292, failures: { seconds: 1.93 } }])
})

test('shards of format 12 keep the moments of a random search, and an exhaustive one with other cases is repeated', async () => {
  const { code, checks } = await mergeFixture('shards-12.jsonl', { 'check.yaml': fixture('shards-12-check.yaml') })
  expect(code).toBe(0)
  expect(checks.map(({ faultCoverage }) => faultCoverage)).toMatchObject([
    {
      cases: [
        { faults: 1, decided: 20, total: 20, runs: 14 },
        { faults: 2, decided: 40, total: 40, runs: 26 },
      ],
    },
    { search: 'random', kinds: [{ momentsSeconds: [0, 18.394] }] },
  ])
})

test.each([
  { name: 'shards-12-doubts.jsonl', questions: [] },
  { name: 'shards-13.jsonl', questions: ['Does your cluster have ConfigMap default/db?'] },
  { name: 'shards-14.jsonl', questions: ['Does your cluster have ConfigMap default/db?'] },
])('$name keeps a warning that depends on the cluster', async ({ name, questions }) => {
  const merged = await mergeFixture(name, { 'app.yaml': fixture('shards-13-app.yaml') })
  expect(merged.code).toBe(0)
  expect(merged.findings).toMatchObject([{ ruleName: 'missing-object', severity: 'warning' }])
  expect(merged.findings[0]).not.toHaveProperty('isUnconfirmed')
  expect(merged.questions.map(({ text }) => text)).toEqual(questions)
})

test('shards of format 15 may come from `kubefold risks`', async () => {
  const service = 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: 80}]}\n'
  expect(await mergeFixture('shards-15.jsonl', { 'app.yaml': service })).toMatchObject({ code: 4, risks: [] })
})

test('shards of format 16 keep the verdict for each value of a step, and get a player', async () => {
  const files = { 'check.yaml': fixture('shards-16-check.yaml') }
  const { checks } = await mergeFixture('shards-16.jsonl', files, '--report', 'report.html')
  expect(checks[0].expectations[0].values.map(({ verdict }) => verdict)).toEqual(['held', 'broken'])
  expect(readFileSync('report.html', 'utf8')).toContain('<div data-island="run"')
})

test.each(['shards-16-risks.jsonl', 'shards-17.jsonl'])(
  'the experiments of %s are repeated, and get a player',
  async (name) => {
    const { experiments, table } = await mergeFixture(
      name,
      { 'app.yaml': fixture('shards-17-app.yaml') },
      '--report',
      'report.html',
    )
    const message = 'kubectl rollout restart deployment/web'
    expect(experiments.flatMap(({ timeline }) => timeline)).toContainEqual({ atSeconds: expect.any(Number), message })
    expect(table[0].cells.drain.verdict).toBe('harmed')
    const page = readFileSync('report.html', 'utf8')
    expect(page).toContain(message)
    expect(page).toContain('"markers":[{')
  },
)

test.each([18, 19, 21])('shards of format %i keep the risks and the results of each workload', async (format) => {
  const { code, risks, table } = await mergeFixture(`shards-${format}.jsonl`, {
    'app.yaml': fixture('shards-18-app.yaml'),
  })
  expect([code, risks[0].type, table[0].workload]).toEqual([1, 'bare-pod', 'Pod default/web'])
})

test('shards of format 20 keep the root cause of a finding', async () => {
  const { findings } = await mergeFixture('shards-20.jsonl', { 'app.yaml': fixture('baseline-4-input.yaml') })
  expect(findings).toMatchObject([{ rootCause: { type: 'probe-wrong-port', object: 'Pod default/web' } }])
})

test('shards of format 20 no longer claim that an assumed load was survived', async () => {
  const { table } = await mergeFixture('shards-20-risks.jsonl', { 'app.yaml': fixture('shards-20-app.yaml') })
  expect(table[0].cells.load).toMatchObject({ verdict: 'not-tested', reason: expect.stringContaining('real load') })
})

test('the limit in shards of format 21 is tried with every ordinary program', async () => {
  const { checks } = await mergeFixture('shards-21-limit.jsonl', { 'check.yaml': fixture('shards-21-check.yaml') })
  expect(checks[0].limit.programTrials).toContainEqual({ value: 20, verdict: 'held', onlyIf: ['web starts at once'] })
})

test('shards of format 22 keep the Config from making a guess an error', async () => {
  const { code, findings } = await mergeFixture('shards-22.jsonl', {
    'app.yaml': fixture('shards-22-app.yaml'),
    'kubefold.yaml': 'severity: {unknown-service-address: error}\n',
  })
  expect(code).toBe(0)
  expect(findings).toContainEqual(expect.objectContaining({ ruleName: 'unknown-service-address', severity: 'warning' }))
})
