/** What a job reads of a source, and that whatever it reports of a result or a run has the values of Secrets masked. */
import { expect, test } from 'vitest'
import { IN_ORDER } from '#engine/check/model/executor.ts'
import { MASK } from '#engine/check/model/objects/secrets.ts'
import { noFiles, textFile } from '#engine/images/file-tree.ts'
import { setSorted } from '#engine/std/sorted.ts'
import '#engine/parts/index.ts'
import { sourceWith, webCheckYaml, webYaml } from '../fixtures.ts'
import type { SearchJob } from '../protocol.ts'
import type { SearchUpdate, ShownResult } from '../state.ts'
import { runJob } from './run-job.ts'

const PASSWORD = 'hunter2-of-the-shop'
const SECRET = `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: ${PASSWORD}}\n`
const BROKEN = webCheckYaml(`runs: 1, expect: [{always: "'${PASSWORD}' == ''"}, {always: "true"}]`)
const INVALID = webCheckYaml(`expect: [{always: "unknown('${PASSWORD}')"}], faults: {kinds: [${PASSWORD}]}`)

function updatesOf(job: SearchJob): readonly SearchUpdate[] {
  const updates: SearchUpdate[] = []
  runJob(job, { host: {}, executor: IN_ORDER, report: (update) => updates.push(update) })
  return updates
}

const resultsIn = (updates: readonly SearchUpdate[]): readonly ShownResult[] =>
  updates.flatMap((update) => (update.type === 'result' ? update.result : []))

function commandFor(...documents: readonly string[]): SearchJob {
  const files = setSorted(noFiles, '/check.yaml', textFile(documents.join('---\n')))
  return { command: { argv: ['kubefold', 'check', 'check.yaml'], directory: '/', files } }
}

/** `check` returns the user's own files. */
function expectMasked(updates: readonly SearchUpdate[]): void {
  const shown = JSON.stringify(updates.filter(({ type }) => type !== 'check'))
  expect(shown).not.toContain(PASSWORD)
  expect(JSON.stringify(resultsIn(updates))).toContain(MASK)
}

test('the findings of manifests without a Check are masked', () => {
  const web = webYaml(1).replace('nginx:1.27', `nginx:1.27", imagePullPolicy: "${PASSWORD}`)
  expectMasked(updatesOf({ source: sourceWith(web, SECRET) }))
})

test.each([
  ['a source', { source: sourceWith(BROKEN, SECRET) }],
  ['a command', commandFor(BROKEN, SECRET)],
])('the early and the final result of %s are masked', (_name, job) => {
  const updates = updatesOf(job)
  expect(resultsIn(updates).length).toBeGreaterThan(1)
  expect(resultsIn(updates).at(-1)!.outcome).toBe('broken')
  expectMasked(updates)
})

test.each([
  ['a source', { source: sourceWith(INVALID, SECRET) }],
  ['a command', commandFor(INVALID, SECRET)],
])('the errors of an invalid Check in %s are masked', (_name, job) => expectMasked(updatesOf(job)))

test('a run has masked names for the targets of its faults', () => {
  const steps = `steps: [{run: kubectl create deployment ${PASSWORD} --image=nginx:1.27}, {wait: ready}]`
  const check = webCheckYaml(`runs: 5, ${steps}, faults: {kinds: [PodDeletion]}, expect: [{always: "true"}]`)
  const runs = updatesOf({ source: sourceWith(check, SECRET) }).flatMap((update) =>
    update.type === 'run' && update.run.plan.faults.length > 0 ? update.run : [],
  )
  expect(runs[0]).toMatchObject({ maskedTargets: expect.arrayContaining([expect.stringContaining(MASK)]) })
})

const TRIVIAL = 'runs: 1, expect: [{always: "true"}]'

test('a source that names a Check runs only that one, with its own number of runs', () => {
  const source = { ...sourceWith(webCheckYaml(TRIVIAL, 'a'), webCheckYaml(TRIVIAL, 'b')), name: 'b' }
  const updates = updatesOf({ source })
  expect(updates.filter(({ type }) => type === 'check')).toEqual([{ type: 'check', source }])
  expect(resultsIn(updates)).toMatchObject([{ outcome: 'held', bound: { count: 1 } }])
})

test('without a Check, the main file and all YAML and JSON files are read, and an error in one deploys nothing', () => {
  const files = { main: 'a: b: c', 'web.yaml': webYaml(1), 'more.json': '{', 'notes.txt': 'a: b: c' }
  const [result] = resultsIn(updatesOf({ source: { files, path: 'main' } }))
  expect(result.findings.map(({ file }) => file)).toEqual(['main', 'more.json'])
  expect(result.summary).toBeUndefined()
})

test('files without manifests have neither a summary nor findings', () => {
  const [result] = resultsIn(updatesOf({ source: sourceWith('') }))
  expect([result.summary, result.findings]).toEqual([undefined, []])
})

test('a source that names a Check which it lacks has an error and no verdict', () => {
  const source = { ...sourceWith(webCheckYaml(TRIVIAL, 'a')), name: 'b' }
  expect(resultsIn(updatesOf({ source }))).toMatchObject([
    { outcome: 'inconclusive', findings: [{ role: 'obstacle' }] },
  ])
})

test('a command reports each Check, with the files that it has read', () => {
  const checks = updatesOf(commandFor(webCheckYaml(TRIVIAL))).filter(({ type }) => type === 'check')
  expect(checks).toMatchObject([{ source: { name: 'web' } }])
  expect(Object.keys(checks[0].inputs).join()).toContain('check.yaml')
})
