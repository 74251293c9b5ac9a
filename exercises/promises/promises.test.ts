import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readPromise } from './read.ts'
import { promiseVerdictOf, repairedSource, withCondition } from './task.ts'

const SAMPLE = new URL('../../docs/examples/promises/always-one-server/', import.meta.url)
const PATHS = ['promise.yaml', 'check.yaml', 'web.yaml', 'solution/web.yaml']
const FILES = Object.fromEntries(PATHS.map((path) => [path, readFileSync(new URL(path, SAMPLE), 'utf8')]))

const edited = (path, from, to) => ({ [path]: FILES[path].replace(from, to) })
const read = (changes) => readPromise('sample', { ...FILES, ...changes })
const WRITE = edited('promise.yaml', 'mode: read', 'mode: write')

test.each([
  [{ 'check.yaml': undefined }, /^check.yaml: the file does not exist/],
  [{ 'promise.yaml': 'title: [' }, /^promise.yaml: line 1: .* closing bracket/],
  [edited('promise.yaml', 'hints', 'hinst'), /^promise.yaml: unknown field "hinst".*"hints"/],
  [edited('promise.yaml', 'mode: read', 'fixed: [db.yaml]'), /"db.yaml" is not in the folder/],
  [edited('promise.yaml', 'mode: read', 'chart: { label: Shop, good: open }'), /^promise.yaml: chart: .* Give both/],
  [edited('check.yaml', 'exhaustive', 'random'), /^check.yaml: spec.faults: /],
  [edited('check.yaml', 'PodDeletion', 'PodDeleton'), /^check.yaml:7: /],
  [{ 'solution/check.yaml': '' }, /^solution\/check.yaml: the learner cannot edit/],
  [{ 'obvious/check.yaml': '' }, /^obvious\/check.yaml: the learner cannot edit/],
  [{ 'alternatives/a/db.yaml': '' }, /^alternatives\/a\/db.yaml: the learner cannot edit/],
  [{ ...WRITE, ...edited('check.yaml', 'always:', 'eventually:') }, /^check.yaml: spec.expect\[0\]/],
])('an invalid folder is explained: %#', (changes, message) => {
  expect(read(changes).problems).toEqual([expect.stringMatching(message)])
})

test('a repair changes only the editable files', () => {
  const { task } = read({ ...edited('promise.yaml', 'mode: read', 'fixed: [db.yaml]'), 'db.yaml': 'db' })
  const { files } = repairedSource(task, { 'web.yaml': 'x', 'db.yaml': 'x', 'check.yaml': 'x', 'kubefold.yaml': 'x' })
  expect(files).toEqual({ 'web.yaml': 'x', 'db.yaml': 'db', 'check.yaml': FILES['check.yaml'] })
})

test("the learner's condition stays one string", () => {
  const { task } = read(WRITE)
  const text = '!a\n  faults: "{}'
  const { files } = withCondition(repairedSource(task, {}), task.condition, text)
  expect(JSON.parse(files['check.yaml']).spec.expect).toEqual([{ always: text }])
})

test("the learner's condition is watched for as long as a guard prolongs the run", () => {
  const guards = '    - { stable: ready, within: 1m, for: 3m }\n    - never: pods.size() > 9\n'
  const { task } = read({ ...WRITE, 'check.yaml': FILES['check.yaml'] + guards })
  const { files } = withCondition(repairedSource(task, {}), task.condition, 'ready')
  expect(JSON.parse(files['check.yaml']).spec.expect).toEqual([
    { always: 'ready' },
    { stable: 'true', within: '1m', for: '3m' },
  ])
})

test('the learner sees no guard in the Check, and no Check in the mode words', () => {
  const { shownCheck } = read({ 'check.yaml': `${FILES['check.yaml']}    - never: pods.size() > 9\n` }).task
  expect(shownCheck).toContain('always:')
  expect(shownCheck).not.toContain('never:')
  expect(read(edited('promise.yaml', 'mode: read', 'mode: words')).task.shownCheck).toBeUndefined()
})

test('the task, which the page downloads, has none of the repairs that test it', () => {
  const repairs = { 'obvious/web.yaml': 'x', 'mistakes/a/web.yaml': 'x', 'alternatives/a/web.yaml': 'x' }
  expect(read(repairs).task).toEqual(read({}).task)
})

const HELD = { expectations: [{ verdict: 'held' }], findings: [], faultCoverage: { cases: [{ decided: 4, total: 4 }] } }

test.each([
  [{}, 'kept'],
  [{ expectations: [{ verdict: 'held' }, { verdict: 'broken' }] }, 'broken'],
  [{ expectations: [{ verdict: 'held' }, { verdict: 'not reached' }] }, 'inconclusive'],
  [{ findings: [{ severity: 'error' }] }, 'inconclusive'],
  [{ faultCoverage: { cases: [{ decided: 3, total: 4 }] } }, 'inconclusive'],
  [{ faultCoverage: {} }, 'inconclusive'],
])('with %j, a promise is %s', (change, verdict) => expect(promiseVerdictOf({ ...HELD, ...change })).toBe(verdict))
