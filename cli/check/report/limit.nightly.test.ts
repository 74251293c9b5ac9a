import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import '../../../engine/parts/index.ts'
import { runChecks } from '../../../engine/check/checks/run-checks.ts'
import { autoscalerYaml, serverYaml } from '../../../engine/check/checks/traffic/fixtures.ts'
import { limitLines } from '../../../engine/check/findings/checks/limit-text.ts'
import { IN_ORDER } from '../../../engine/check/model/executor.ts'
import { memoryFiles } from '../../../engine/check/model/files/file-tree.ts'
import { aReport } from '../../../engine/check/model/fixtures.ts'
import { MASK } from '../../../engine/check/model/objects/secrets.ts'
import { exitCodeOf } from '../../../engine/check/report/results/exit-code.ts'
import { reportJson } from '../../../engine/check/report/results/json.ts'
import { folderWith } from '../../../tests/ci/runner.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { runCommand } from '../../../tests/helpers/run-command.ts'
import { shardExecutor } from '../../parallel/shard-executor.ts'
import { check as checkCommand } from '../../subcommands/check.ts'
import { mergingExecutor } from '../shards.ts'
import { html } from './html/page.ts'
import { junit } from './junit.ts'
import { markdown } from './markdown.ts'
import { reportText } from './text.ts'

const PASSWORD = 'correct-horse-battery'

const FILES = {
  'web.yaml': deployment({ replicas: 3, image: 'acme/web:1' }),
  'large.yaml': deployment({ replicas: 1, image: 'acme/web:1', container: 'resources: {requests: {cpu: 1}}' }),
  'server.yaml': serverYaml('web'),
  'limited.yaml': serverYaml('web', { container: 'resources: {limits: {cpu: 100m}}' }),
  'hpa.yaml': autoscalerYaml(''),
  'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'chart/values.yaml': 'count: 3\nunused: 1\nwait: 10s\n',
  'chart/templates/web.yaml': deployment({ replicas: '{{ .Values.count }}', image: 'acme/web:1' }),
  'chart/templates/more.yaml': `{{ if gt (int .Values.count) 4 }}{{ fail "count is too high" }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {wait: {{ .Values.wait }}, seen: "{{ len (lookup "v1" "Namespace" "" "") }}"}
---
{{ if eq (int .Values.count) 1 }}
{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {password: ${PASSWORD}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: tool}, spec: {containers: [{name: a, image: 'acme/a:1'}], nodeSelector: {key: ${PASSWORD}}}}
{{ end }}`,
}

/** Each field has one line, and the first is on line 5. */
function run(fields: Readonly<Record<string, string>>, flags = {}) {
  const spec = { vary: '', manifests: '[web.yaml]', runs: '1', duration: '5s', ...fields }
  const lines = Object.entries(spec).map(([name, value]) => `  ${name}: ${value}\n`)
  const text = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec:\n${lines.join('')}`
  const files = memoryFiles({ ...FILES, 'check.yaml': text })
  const options = { paths: ['.'], seed: 1, timeout: 60_000, lints: { all: false }, page: '', ...flags }
  return runChecks(files, [{ path: 'check.yaml', text }], options)[0]
}

const replicas = (to: number) => `{replicas: deploy/web, from: 1, to: ${to}}`
const always = (condition: string) => `[{always: "${condition}"}]`
const headline = (fields) => limitLines(run(fields).limit)[0]

const SURVIVES = {
  vary: replicas(4),
  runs: '2',
  faults: '{kinds: [PodDeletion]}',
  expect: always('pods.ready().size() >= 1'),
}

describe('a Check that holds at the written value', () => {
  const check = run(SURVIVES)
  const report = aReport({ checks: [check] })

  test('passes, and reports the boundary and the counterexample beyond it', () => {
    expect([check.expectations[0].verdict, check.findings, exitCodeOf(report)]).toEqual(['held', [], 0])
    expect(reportJson(report, 0).checks[0].limit).toMatchObject({
      written: 3,
      boundary: { type: 'from', value: 2 },
      everyValueTried: true,
      failure: { value: 1, counterexample: { steps: [expect.stringContaining('PodDeletion')] } },
    })
  })

  test.each([
    ['text', () => reportText(report, { color: false })],
    ['Markdown', () => markdown(report, 0)],
    ['JUnit', () => junit(report, 0)],
    ['HTML', () => html(report, 0, { readSource: () => undefined, page: '' })],
  ])('has its limit and its coverage in %s', (_format, write) => {
    expect(write()).toMatch(/1 run sampled PodDeletion.*holds from 2 replicas on.*At 1 replica.*Reproduce it/s)
  })
})

test('a Check that is broken at the written value fails, and shows its counterexample once', () => {
  const report = aReport({ checks: [run({ vary: replicas(5), expect: always('pods.size() >= 4') })] })
  const text = reportText(report, { color: false, readSource: () => undefined })
  expect(exitCodeOf(report)).toBe(1)
  expect(text).toContain('the Check holds from 4 replicas on. The files have 3.')
  expect(text.match(/ause at |Timeline/g)).toHaveLength(1)
})

test.each([
  ['pods.size() > 0', 'holds at every value (1 to 4).'],
  ['pods.size() > 9', 'holds at no value (1 to 4).'],
  ['pods.size() != 2', 'holds at 1 and 3 to 4, but not at 2, so the result is not monotonic.'],
])('always %s %s', (condition, text) => {
  expect(headline({ vary: replicas(4), expect: always(condition) })).toContain(text)
})

test('values at which an expectation is not reached are undecided', () => {
  const { limit } = run({ vary: replicas(3), expect: '[{sometimes: pods.size() < 3}]' })
  expect(limitLines(limit)).toEqual([
    expect.stringContaining('the Check holds at 1 to 2.'),
    'Every value from 1 to 3 was tried.',
    expect.stringMatching(/^Undecided at 3: .*never true/),
    expect.stringContaining('these results are for programs that start at once'),
    'At 2 replicas, the Check also holds with every ordinary program.',
  ])
})

test('manifests that do not become ready do not hold', () => {
  const nodes = '[{count: 1, cpu: 2500m}]'
  const { limit } = run({ vary: replicas(3), manifests: '[large.yaml]', nodes, expect: always('true') })
  expect(limit.boundary).toEqual({ type: 'up-to', value: 2 })
  expect(limitLines(limit)[2]).toMatch(/at 3: the manifests do not become ready: Deployment default\/web/)
})

const STARTS = {
  vary: "{startup: 'acme/web:*', from: 1s, to: 41s}",
  images: "[{match: 'acme/web:*', startup: {from: 1s, to: 2s}}]",
  steps: '[{after: 0s, fault: PodDeletion, target: app=web}]',
  expect: `[{when: "!answers('web:80')", then: "answers('web:80')", within: 20500ms}]`,
}

test('a start-up time is sampled and then bisected', () => {
  const steps = '[{after: 0s, fault: PodDeletion, target: app=web, all: true}]'
  const { limit } = run({ ...STARTS, steps, manifests: '[server.yaml]' })
  const [last, next] = limit.trials.filter(({ value }) => [0, 1000].includes(value - limit.boundary.value))
  expect([limit.boundary.type, limit.written, last.verdict, next.verdict]).toEqual([
    'up-to',
    undefined,
    'held',
    'broken',
  ])
  expect(limit.boundary.value).toBeGreaterThanOrEqual(17_000)
  expect(limit.boundary.value).toBeLessThanOrEqual(21_000)
  expect(limitLines(limit)[1]).toMatch(/^Values tried, from 1s to 41s in steps of 1s: 1s, 6s, 11s, .*, 41s\. /)
})

test.each([
  ['shop', 100],
  ['peak', 150],
])('the rate of %s', (name, written) => {
  const { limit } = run({
    vary: `{rate: ${name}, from: 100/s, to: 1000/s}`,
    manifests: '[server.yaml]',
    traffic: "[{name: shop, url: 'http://web/', rate: 100/s}]",
    steps: '[{name: peak, after: 20s, traffic: shop, rate: 150/s}]',
    duration: '40s',
    expect: always("throughput('shop', '10s') < 625"),
  })
  expect(limitLines(limit)[0]).toContain(`holds up to 620 requests a second. The files have ${written}/s.`)
})

test.each([
  ['', [expect.stringMatching(/^a request costs web at most 0\.\dms of CPU$/)]],
  [', request: {cpu: 1ms}', undefined],
])('with the image rule {%s}, the highest rate holds under the conditions %j', (stated, onlyIf) => {
  const check = run({
    vary: '{rate: shop, from: 100/s, to: 1500/s, step: 200/s}',
    manifests: '[limited.yaml]',
    images: `[{match: acme/web, startup: 0s${stated}}]`,
    traffic: "[{name: shop, url: 'http://web/', rate: 10/s, timeout: 1s}]",
    duration: '20s',
    expect: always("errorRate('shop', '10s') < 0.01"),
  })
  const { trials, programTrials } = reportJson(aReport({ checks: [check] }), 0).checks[0].limit
  const { value } = trials.findLast(({ verdict }) => verdict === 'held')
  expect(programTrials).toEqual([{ value, verdict: 'held', onlyIf }])
  expect(limitLines(check.limit).at(-1)).toContain(onlyIf ? 'holds only if a request costs' : 'every ordinary program')
})

test('a step that changes nothing at any value leaves every value undecided', () => {
  const { limit } = run({
    vary: '{object: default/deployment/web, field: spec.minReadySeconds, from: 1, to: 2}',
    steps: '[{run: kubectl scale deployment/web --replicas=3}]',
    expect: always('ready'),
  })
  expect(limit.trials.map(({ verdict }) => verdict)).toEqual(['undecided', 'undecided'])
})

test('a field that the manifest leaves out', () => {
  const vary =
    '{object: default/deployment/web, field: spec.template.spec.terminationGracePeriodSeconds, from: 1, to: 3}'
  expect(headline({ vary, expect: always('pods.all(p, p.spec.terminationGracePeriodSeconds > 1)') })).toBe(
    'Limit of spec.template.spec.terminationGracePeriodSeconds of default/deployment/web: the Check holds from 2 on.',
  )
})

describe('a chart', () => {
  test.each(['[chart]', '[{chart: chart}]'])('listed as %s has its value varied, and may reject it', (manifests) => {
    const { limit } = run({ vary: '{value: count, from: 2, to: 5}', manifests, expect: always('pods.size() >= 2') })
    expect(limit).toMatchObject({ written: 3, boundary: { type: 'up-to', value: 4 } })
    expect(limit.trials.at(-1)).toMatchObject({ verdict: 'not ready', reason: expect.stringContaining('too high') })
  })

  test('has a duration varied', () => {
    const vary = '{value: wait, from: 30s, to: 90s, step: 30s}'
    const expectation = always("configmaps.exists(c, c.data.?wait.orValue('') in ['10s', '30s', '1m'])")
    expect(headline({ vary, manifests: '[chart]', expect: expectation })).toContain('up to 1m. The files have 10s.')
  })

  test('keeps the varied replicas when it is rendered again', () => {
    const fields = { vary: replicas(3), manifests: '[chart]', expect: always('pods.size() >= 2') }
    expect(run(fields).limit.boundary).toEqual({ type: 'from', value: 2 })
  })

  test('has no secret disclosed that it renders at another value only', () => {
    const steps = `[{run: 'if kubectl get pod tool -o jsonpath="{.spec.nodeSelector}"; then false; fi'}]`
    const vary = '{value: count, from: 1, to: 2}'
    const { limit } = run({ vary, manifests: '[chart]', steps, expect: always('true') })
    expect(limit.trials[0].verdict).toBe('step failed')
    expect(JSON.stringify(limit)).toContain(MASK)
    expect(JSON.stringify(limit)).not.toContain(PASSWORD)
  })
})

test.each([
  ['{replicas: deployment/wbe, from: 1, to: 2}', {}, /vary.replicas: the manifests have no object.*"deployment\/web"/],
  ['{replicas: service/web, from: 1, to: 2}', { manifests: '[server.yaml]' }, /has no spec.replicas/],
  [replicas(2), { manifests: '[web.yaml, hpa.yaml]' }, /HorizontalPodAutoscaler default\/web overrides/],
  ['{value: unused, from: 1, to: 2}', { manifests: '[chart]' }, /"unused" has no effect/],
  ["{value: 'a[', from: 1, to: 2}", { manifests: '[chart]' }, /vary.value: .*is not the key of a value/],
  ['{value: count, from: 1, to: 2}', {}, /lists no chart/],
  ['{startup: acme, from: 1s, to: 2s}', {}, /no image rule/],
  ['{rate: shop, from: 1/s, to: 2/s}', {}, /no source of traffic/],
  ['{object: deploy/web, field: spec.replica, from: 1, to: 2}', {}, /vary.field: .* no integer field spec.replica/],
  ['{object: deploy/web, from: 1, to: 2}', {}, /missing required field "field"/],
  ['{replicas: deploy/web, from: 3, to: 2}', {}, /vary.to: must be more than "from"/],
  ['{replicas: deploy/web, from: 1, to: 2, step: 0}', {}, /vary.step: is too small/],
  ['{replicas: deploy/web, from: 1, to: 2s}', {}, /vary.to: "2s" is not an integer/],
  ['{rate: shop, from: 1, to: 2/s}', {}, /vary.from: 1 has no unit.*1\/s/],
  ['{replicas: deploy/web, rate: shop, from: 1, to: 2}', {}, /only one number/],
  [replicas(2_000_000_000), {}, /vary.to: at this end of the range.*Narrow the range/],
  ['{from: 1, to: 2}', {}, /does not say what varies/],
])('vary: %s is an error at its line', (vary, fields, text) => {
  const { findings, limit } = run({ vary, ...fields, expect: always('true') })
  expect(findings).toMatchObject([{ rule: 'invalid-check', severity: 'error', place: { line: 5 } }])
  expect(`${findings[0].message} ${findings[0].fix}`).toMatch(text)
  expect(limit).toBeUndefined()
})

test.each([
  ['{kinds: [PodDeletion], search: exhaustive}', {}],
  ['{kinds: [PodDeletion]}', { isExhaustive: true }],
])('with the faults %s and the flags %j, each value is searched exhaustively', (faults, flags) => {
  const { limit, runs, faultCoverage } = run({ ...SURVIVES, vary: replicas(3), runs: '100', faults }, flags)
  expect([faultCoverage.search, limit.boundary]).toEqual(['exhaustive', { type: 'from', value: 2 }])
  expect(limit.trials.at(-1)).toEqual({ value: 3, verdict: 'held', runs })
})

test.each([
  ['kubectl apply -f web.yaml', replicas(3), '[web.yaml]', [1, 2]],
  ['kubectl set image deploy/web *=acme/web:2', replicas(3), '[web.yaml]', []],
  ['helm upgrade web chart --set wait=1s', '{value: count, from: 2, to: 4}', '[chart]', [2, 4]],
  ['helm upgrade web chart --set wait=1s --reuse-values', '{value: count, from: 2, to: 4}', '[chart]', []],
  ['helm upgrade web chart --reuse-values', replicas(3), '[chart]', [1, 2]],
])('the step `%s` with %s in %s replaces the values %j', (command, vary, manifests, replaced) => {
  const { limit } = run({ vary, manifests, steps: `[{run: '${command}'}]`, expect: always('true') })
  expect(limit.boundary).toEqual({ type: 'everywhere' })
  expect(limit.trials.filter(({ isReplaced }) => isReplaced).map(({ value }) => value)).toEqual(replaced)
  expect(/replaced during the run/.test(limitLines(limit).join())).toBe(replaced.length > 0)
})

test.each([
  ["[{match: 'acme/wbe:*'}]", 'acme/wbe:*', 'undecided'],
  ["[{match: 'acme/*'}, {match: 'acme/web:*'}]", 'acme/web:*', 'undecided'],
  ["[{match: 'acme/web:2'}]", 'acme/web:2', 'held'],
])('with the image rules %s, the start-up time of %s is %s', (images, match, verdict) => {
  const vary = `{startup: '${match}', from: 1s, to: 2s, step: 1s}`
  const steps = "[{after: 0s, run: 'kubectl set image deploy/web *=acme/web:2'}]"
  const { limit } = run({ vary, images, steps, expect: always('true') })
  expect(limit.trials.map((trial) => trial.verdict)).toEqual([verdict, verdict])
})

const LARGE = { vary: replicas(17), runs: '6', faults: '{kinds: [PodDeletion]}', expect: always('pods.size() >= 4') }

test('merged shards give the same limit and coverage as one process', () => {
  const fields = { ...LARGE, expect: always('pods.ready().size() <= 5') }
  const shards = [1, 2, 3].map((index) => {
    const shard = { index, count: 3 }
    const recorded = {}
    run(fields, { executor: shardExecutor(IN_ORDER, shard, recorded) })
    return { shard, result: JSON.parse(JSON.stringify(recorded)) }
  })
  const merged = run(fields, { executor: mergingExecutor(shards, false) })
  const { limit, faultCoverage } = run(fields)
  expect(limit.boundary).toEqual({ type: 'up-to', value: 5 })
  expect([merged.limit, merged.faultCoverage]).toEqual([limit, faultCoverage])
})

test('a search that runs out of time does not bisect, and says so', () => {
  const { limit } = run(LARGE, { executor: { ...IN_ORDER, isOutOfTime: () => true } })
  expect(limit.trials.map(({ value }) => value)).toEqual([1, 3, 5, 7, 9, 11, 13, 15, 17])
  expect(limitLines(limit)[1]).toContain('The time budget ended before the search did.')
})

test('a limit is reused from the result cache, until a manifest changes', async () => {
  const spec = `{manifests: [web.yaml], runs: 1, duration: 5s, vary: ${replicas(3)}, expect: ${always('pods.size() >= 2')}}`
  const root = folderWith({
    'web.yaml': FILES['web.yaml'],
    'check.yaml': `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: ${spec}\n`,
  })
  const cache = folderWith({})
  const output = async () => JSON.stringify(await runCommand(checkCommand, root, '--jobs=1', `--cache=${cache}`))
  const first = await output()
  expect(first).toContain('holds from 2 replicas on. The files have 3.')
  expect(readdirSync(join(cache, 'results-v1'))).not.toEqual([])
  expect(await output()).toBe(first)
  writeFileSync(join(root, 'web.yaml'), deployment({ replicas: 2, image: 'acme/web:1' }))
  expect(await output()).toContain('holds from 2 replicas on. The files have 2.')
})

test('a value whose runs the time budget has cut short names the budget', () => {
  const fields = { vary: replicas(2), faults: '{kinds: [PodDeletion, NodeDrain]}', runs: '9', expect: always('true') }
  const { limit } = run(fields, { executor: { ...IN_ORDER, isOutOfTime: () => true } })
  expect(limitLines(limit).slice(1)).toEqual([
    'Every value from 1 to 2 was tried, with only the runs that the time budget allowed.',
    expect.stringMatching(/^Undecided at 1 to 2.*: the time budget ended after \d runs/),
  ])
})
