/** `kubefold grade` on a teacher's exercise. Sessions are replayed in this process; the browser tests run the child processes. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { answerPath } from '../../engine/cluster/terminal/teaching-commands.ts'
import { listObjects } from '../../engine/etcd/store.ts'
import { buildDrill, chooseDrill, drillWorld } from '../../exercises/drills/index.ts'
import { lowerLimit } from '../../tests/helpers/limits.ts'
import { recordSession } from '../../tests/helpers/record-session.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { readExerciseFolder } from '../exercise/folder.ts'
import { initialWorld } from '../exercise/proofs.ts'
import { scaffold } from '../exercise/scaffold.ts'
import { grade } from '../subcommands/grade.ts'
import { openCatalog } from './catalog.ts'
import { gradeAll } from './gradebook.ts'
import { FACTS } from './limits.ts'
import { gradeSession } from './replay.ts'
import { csvReport, skippedLine, textReport } from './report.ts'
import { readSession } from './session.ts'
import { parseSubmission } from './submissions.ts'

const root = mkdtempSync(join(tmpdir(), 'kubefold-grade-'))
afterAll(() => rmSync(root, { recursive: true }))

const EXERCISES = join(root, 'exercises')
for (const id of ['other', 'scale']) scaffold(join(EXERCISES, id))
writeFileSync(join(EXERCISES, 'scale', 'scene', 'unlisted.txt'), 'kubectl scale deployment web --replicas=3')
const folder = readExerciseFolder(join(EXERCISES, 'scale'))
const catalog = openCatalog(undefined, [EXERCISES])

const ORIGIN = { preset: 'exercise:https://example.com/scale/', seed: 1 }
const play = (...lines) => recordSession(ORIGIN, initialWorld(folder), lines)
const SOLVED = play('kubectl scale deployment web --replicas=3')
const UNSOLVED = play('true')
const withFacts = (...facts) => ({ ...UNSOLVED, actions: facts.map((fact) => ({ ...UNSOLVED.actions[0], fact })) })
const typed = (line, terminal = 'main') => ({ type: 'line/entered', terminal, line })

const submission = (name, ...sessions) => ({
  kubefoldSubmission: 1,
  name,
  sessions: sessions.map((session) => ({ exercise: 'scale', session })),
})

const parse = (value, file = 'a.json') =>
  parseSubmission(
    file,
    Buffer.isBuffer(value) ? value : Buffer.from(typeof value === 'string' ? value : JSON.stringify(value)),
  )

const gradebook = (files, options = {}) =>
  gradeAll(new Map(files.map((file, at) => [`${at}.json`, parse(file, `${at}.json`)])), {
    catalog,
    only: [],
    refusesOutdated: false,
    graders: [async (request) => gradeSession(request)],
    ...options,
  })

test('the best session counts, a missing exercise differs from a zero, and a score in the file has no effect', async () => {
  const edited = { exercise: 'scale', score: 1, points: 1, session: { ...UNSOLVED, score: 1, done: true } }
  const book = await gradebook([
    submission('Ada', play('date'), SOLVED),
    { ...submission('王小明'), total: 2, withoutSession: ['other'], sessions: [edited] },
    submission('Bob', {}),
  ])
  expect(textReport(book)).toBe(`Name    Total (of 2)  Solved  other    scale
Ada                1       1      -        1
Bob                0       0      -  skipped
王小明             0       0      -        0

A solved exercise counts 1. "-" means that the file has no session of it.

Note: 王小明 lists as solved, but has no session of other.

Graded 3 files. Skipped 0 files and 1 session.`)
  expect(csvReport(book).split('\r\n')).toEqual([
    '\ufeff"Name","Total (of 2)","Solved","other","scale","File","Notes"',
    '"Ada",1,1,,1,"0.json",',
    expect.stringMatching(/^"Bob",0,0,,"skipped","2.json","session 1 \(scale\) was skipped: \w.*"$/),
    '"王小明",0,0,,0,"1.json","lists as solved, but has no session of other"',
    '',
  ])
  expect(book.learners[0].results.scale).toMatchObject({ points: 1, maxPoints: 1, tasks: [{ id: 'scale', met: true }] })
})

test.each([
  [
    'an API request',
    withFacts({ type: 'http/arrived', request: { method: 'GET', path: '/', headers: {} } }),
    'action 1 ("http/arrived")',
  ],
  ['image settings', withFacts(typed('true'), { type: 'images/configured', settings: { rules: [] } }), 'action 2'],
  ['a fault', withFacts({ type: 'machine/crashed', machine: 'node-1' }), 'not one that a learner can take'],
  ['input for the traffic', withFacts(typed('echo +', 'visitors')), 'not one that a learner can take'],
  ['a line that is no text', withFacts(typed({})), 'not one that a learner can take'],
  ['controllers', { ...SOLVED, controllers: ['any'] }, 'starts controllers'],
  ['another seed', { ...SOLVED, seed: 2 }, 'has the seed 2, but the exercise has 1'],
  ['another cluster', { ...SOLVED, preset: 'three-nodes' }, 'does not start from the scene of an exercise'],
  ["a lesson's cluster", { ...SOLVED, preset: 'lesson:pods/probes@2' }, 'does not start from the scene'],
  ['a later version', { ...SOLVED, version: 99 }, 'upgrade kubefold'],
  ['a long preset', { ...SOLVED, preset: `drill:${'a'.repeat(5000)}` }, '4096 characters'],
  ['no actions', { ...SOLVED, actions: null }, 'damaged'],
  ['too many actions', withFacts(...Array(10_001).fill(typed(''))), '10000 actions'],
  ['too much time', { ...SOLVED, until: 8 * 24 * 3600_000 }, '168 simulated hours'],
])('a session with %s is skipped, and the next one is graded', async (_what, session, reason) => {
  const { skipped, learners } = await gradebook([submission('Ada', session, SOLVED)])
  expect(skipped).toEqual([{ file: '0.json', exercise: 'scale', session: 1, reason: expect.stringContaining(reason) }])
  expect(learners[0].total).toBe(1)
})

test.each([
  ['true', '3', 1],
  ['true', '4', 0],
  ['kubectl get pods -w', '3', 1],
  ['ssh node-1', '3', 1],
  ['vi notes', '3', 1],
])("after `%s`, the answer %s from the page's form earns %i, despite Ctrl-C", (line, text, points) => {
  const check = { equals: { resource: 'deployments.apps', name: 'web' }, path: 'spec.replicas' }
  const tasks = [{ ...folder.exercise.tasks[0], id: 'count', mode: 'answer', check }]
  const session = withFacts(
    typed('kubectl scale deployment web --replicas=3', 'second'),
    typed(line),
    { type: 'file/saved', terminal: 'main', path: answerPath('count'), text },
    { type: 'key/pressed', terminal: 'main', press: 'interrupt' },
  )
  const scene = { key: 'question', exercise: { ...folder.exercise, tasks }, files: folder.scene }
  expect(gradeSession({ scene, recording: readSession(session) })).toMatchObject({ points })
})

test('a replay ends at the limit of facts', async () => {
  lowerLimit(FACTS, 50)
  const endless = { ...withFacts(typed('while sleep 1; do :; done')), until: 3600_000 }
  expect((await gradebook([submission('Ada', endless)])).skipped[0].reason).toContain('50 facts')
})

test('a file has a limited number of sessions of one exercise', async () => {
  const { skipped } = await gradebook([submission('Ada', ...Array(13).fill(SOLVED))])
  expect(skipped).toMatchObject([{ session: 13, reason: expect.stringContaining('12 sessions of one exercise') }])
})

test('a file that has used up its time costs no other file anything, and its own drills come last', async () => {
  const slow = () => new Promise((resolve) => setTimeout(resolve, 20, { points: 1, maxPoints: 1, tasks: [] }))
  const drills = ['drill:a', 'drill:b'].map((preset) => ({ ...SOLVED, preset }))
  const files = [submission('Ada', ...drills, SOLVED), submission('Bob', SOLVED)]
  const { learners, skipped } = await gradebook(files, { graders: [slow], fileTimeout: 10 })
  expect(learners).toMatchObject([{ total: 1, drillsSolved: 0 }, { total: 1 }])
  expect(skipped).toMatchObject([1, 2].map((session) => ({ session, reason: expect.stringContaining('--timeout') })))
})

test('a session has only the files of the scene that an embed loads', async () => {
  const session = play('eval "$(cat scene/unlisted.txt)"')
  expect(gradeWith('all files', {}, session).points).toBe(1)
  expect((await gradebook([submission('Ada', session)])).learners[0].results.scale.score).toBe(0)
})

const SHOP = 'https://shop.example.org/'
const fetched = (body) => ({ type: 'url/fetched', url: SHOP, response: { code: 200, body } })

function gradeWith(key, change, recording, extra = {}) {
  const exercise = { ...folder.exercise, protect: undefined, ...change }
  return gradeSession({ scene: { key, exercise, files: folder.scene, ...extra }, recording })
}

const taskWith = (check) => ({ tasks: [{ ...folder.exercise.tasks[0], check }] })

test("a recorded response is input of the learner's commands, and never an answer to a check or to the traffic", () => {
  const script = withFacts(fetched('kubectl scale deployment web --replicas=3'), typed(`eval "$(curl -s ${SHOP})"`))
  expect(gradeWith('script', {}, script).points).toBe(1)
  const check = taskWith({ command: `curl -s ${SHOP}`, contains: 'welcome' })
  expect(gradeWith('check', check, withFacts(fetched('welcome'))).points).toBe(0)
  const traffic = { ...taskWith({ availability: 30 }), traffic: { url: SHOP, minutes: 1, everySeconds: 10 } }
  const forged = { ...withFacts(...Array(9).fill(fetched('ok'))), until: UNSOLVED.until + 90_000 }
  expect(gradeWith('traffic', traffic, forged).points).toBe(0)
})

test('a task that is met from the start counts only together with one that needs an action', () => {
  const [task] = folder.exercise.tasks
  const exists = (id, name) => ({ ...task, id, check: { object: { resource: 'namespaces', name } } })
  const tasks = [task, exists('kept', 'default'), exists('created', 'api')]
  expect([UNSOLVED, SOLVED].map((session) => gradeWith('free', { tasks }, session).points)).toEqual([0, 2])
})

test('an exam question may have any seed, except one that meets a task by itself', () => {
  const exam = { exam: { domain: 'any', points: 4 } }
  const at = (seed) => ({ ...SOLVED, seed })
  expect(gradeWith('exam', exam, at(7), { hasAnySeed: true }).points).toBe(1)
  expect(gradeWith('exam', exam, at(0.5), { hasAnySeed: true })).toContain('has the seed 0.5')
  const { name } = listObjects(initialWorld(folder, 7).server.store, 'pods').find(
    ({ metadata }) => metadata.namespace === 'default',
  ).metadata
  const lucky = { ...exam, ...taskWith({ object: { resource: 'pods', name } }) }
  expect(gradeWith('lucky', lucky, at(7), { hasAnySeed: true })).toBe(
    'with the seed 7, a task is met without any action',
  )
})

test("a teacher's exercise must be named, and a change to it is noted", async () => {
  const file = (entry) => ({ ...submission('Ada'), sessions: [{ exercise: 'scale', session: SOLVED, ...entry }] })
  const unknown = await gradebook([file({ exercise: '__proto__' }), file({ hasManifests: true })])
  expect(unknown.exercises).toEqual(['other', 'scale'])
  expect(unknown.skipped.map(skippedLine).join('\n')).toMatch(/\(__proto__\).*--exercises\.\n.*scene\.apply/)
  expect(textReport(await gradebook([file({ scene: 'old' })]))).toContain('Ada worked on an earlier version of scale.')
  expect((await gradebook([file({ scene: 'old' })], { refusesOutdated: true })).learners[0].total).toBe(0)
  expect(await gradebook([file({ session: 1 })], { only: ['oth*'] })).toMatchObject({
    exercises: ['other'],
    skipped: [],
  })
})

test('a drill counts towards the total only if it was assigned', async () => {
  const drill = buildDrill(chooseDrill({ seed: 1, level: 1, topic: 'workloads' }))
  const fixes = drill.causes.flatMap(({ fix }) => fix)
  const session = recordSession({ preset: `drill:${drill.code}`, seed: 1 }, drillWorld(drill), fixes)
  const chosen = await gradebook([submission('Ada', session, { ...session, preset: 'drill:unknown' })])
  expect(textReport(chosen)).toMatch(/Solved +Drills solved +other +scale\nAda +0 +0 +1 /)
  expect(chosen.skipped).toMatchObject([{ session: 2, reason: expect.stringContaining('not a drill code') }])
  const assigned = await gradebook([submission('Ada', session)], { only: [drill.exercise.id] })
  expect(assigned).toMatchObject({ exercises: [drill.exercise.id], learners: [{ total: 1, drillsSolved: 0 }] })
})

test('the same name, and identical sessions of different learners, are pointed out', async () => {
  const copy = { ...SOLVED, until: SOLVED.until + 1 }
  const book = await gradebook([
    submission('Ada L', UNSOLVED),
    submission('ａda  l', UNSOLVED),
    submission('Bob', SOLVED),
    submission('Eve', copy),
  ])
  expect(book.duplicates).toEqual([
    { kind: 'name', name: 'Ada L', files: ['0.json', '1.json'] },
    { kind: 'session', exercises: ['scale'], files: ['2.json', '3.json'] },
  ])
  expect(csvReport(book)).toContain('"0.json","has the same name as 1.json"')
  expect(csvReport(book)).toContain('"2.json","has the same sessions of scale as 3.json"')
})

test('a damaged file has a row with the reason in the CSV, and no scores', async () => {
  expect(
    csvReport(await gradebook(['{"name": "Bob', submission('Ada')]))
      .split('\r\n')
      .slice(1),
  ).toEqual([
    '"Ada",0,0,,,"1.json",',
    ',,,,,"0.json","not graded: it is not valid JSON, and may be cut off. Ask for a new file from ""Hand in your solutions"""',
    '',
  ])
})

test.each([
  ['=1+1', `"'=1+1"`],
  ['+1', `"'+1"`],
  ['-1', `"'-1"`],
  ['@SUM(A1)', `"'@SUM(A1)"`],
  ['\t\r =1', `"'=1"`],
  ['＝1', `"'＝1"`],
  ['a;＝1', `"a;'＝1"`],
  ['a",=1\n=2;=3', `"a"",=1\\n=2;'=3"`],
])('the name %j stays text in a spreadsheet', async (name, cell) => {
  expect(csvReport(await gradebook([submission(name)])).split('\r\n')[1]).toBe(`${cell},0,0,,,"0.json",`)
})

test('a name stays text in the terminal', async () => {
  const report = textReport(await gradebook([submission('::error::\x1b[2J\n\u202eAda')]))
  expect(report.split('\n')[1]).toMatch(/^\\::error::\\x1b\[2J\\n\\u202eAda +0/)
})

test('a long name is shortened in the table only', async () => {
  const book = await gradebook([submission('a'.repeat(200))])
  expect(textReport(book).split('\n')[1]).toMatch(/^a{49}… +0 +0 +- +-$/)
  expect(csvReport(book)).toContain('a'.repeat(200))
})

const TEXT = JSON.stringify(submission('Zoë', SOLVED), null, 2)

test.each([
  ['', 'it is empty'],
  [TEXT.slice(0, -9), 'may be cut off'],
  ['null', 'not a kubefold submission'],
  [{ format: 'kubefold progress 1' }, 'a progress file'],
  [{ format: 'kubefold progress 2' }, 'a progress file'],
  [{ format: { toString: 1 } }, 'not a kubefold submission'],
  [{ kubefoldSubmission: 4 }, 'Upgrade kubefold'],
  [submission(' '), '"name" must be'],
  [{ ...submission('Ada'), sessions: {} }, '"sessions" must be'],
  [submission('Ada', ...Array(2001).fill(0)), '2000 sessions'],
  [Buffer.from('PK\x03\x04\0\0'), 'ZIP archive'],
  [Buffer.from(TEXT, 'latin1'), 'not encoded in UTF-8'],
])('damaged file %# has a reason', (file, reason) => expect(parse(file)).toContain(reason))

test('a deeply nested session is only damaged', () => {
  const text = JSON.stringify(submission('Ada', { nested: 0 })).replace(':0', `:${'['.repeat(1e5)}${']'.repeat(1e5)}`)
  expect(parse(text).entries[0].recording).toMatch(/damaged|unknown version/)
})

test.each(['utf8', 'utf16le'])('a file that a Windows editor saved as %s is read', (encoding) => {
  expect(parse(Buffer.from(`\ufeff${TEXT.replaceAll('\n', '\r\n')}`, encoding))).toEqual(parse(TEXT))
})

test('the command reads a folder, names what it skips, and still writes the CSV', async () => {
  const inbox = join(root, 'inbox')
  const good = join(inbox, 'ada', 'a.txt')
  const large = join(inbox, 'large.json')
  const csv = join(inbox, 'grades.csv')
  mkdirSync(join(inbox, 'ada'), { recursive: true })
  writeFileSync(good, JSON.stringify(submission('Ada')))
  for (const file of [large, csv, join(inbox, '.DS_Store')]) writeFileSync(file, '')
  truncateSync(large, 16_000_001)
  const { code, text, errors } = await runCommand(grade, inbox, good, '--exercises', EXERCISES, '--csv', csv, '--json')
  expect([code, errors]).toEqual([
    1,
    `Skipped ${large}: kubefold's limit of 16000000 bytes in a file for kubefold grade was exceeded.`,
  ])
  expect(JSON.parse(text).learners).toMatchObject([{ name: 'Ada', file: good, total: 0 }])
  expect(readFileSync(csv, 'utf8')).toContain('"Ada",0,0,,,')
  expect((await runCommand(grade, good)).code).toBe(0)
  await expect(runCommand(grade, '--csv', good, large)).rejects.toThrow('would overwrite the submission')
  await expect(runCommand(grade, good, '--only', 'nothing/*')).rejects.toThrow('no exercise has an id that matches')
  await expect(runCommand(grade, good, '--only', 'drill/1a-zzzz')).rejects.toThrow('"1a-zzzz" is unknown')
  await expect(runCommand(grade, good, '--exercises', inbox)).rejects.toThrow('not a folder with an exercise.yaml')
  await expect(runCommand(grade, join(root, 'missing'))).rejects.toThrow('it does not exist')
})

// On Windows, an ordinary user cannot create a symbolic link.
const withLinks = test.skipIf(process.platform === 'win32')

withLinks('a symbolic link in a folder is followed only if the command line names it', async () => {
  const inbox = join(root, 'linked')
  const ada = join(inbox, 'ada.json')
  const eve = join(inbox, 'eve.json')
  mkdirSync(inbox)
  writeFileSync(ada, JSON.stringify(submission('Ada')))
  symlinkSync(ada, eve)
  const { text, errors } = await runCommand(grade, inbox, '--json')
  expect(JSON.parse(text).learners).toMatchObject([{ name: 'Ada', file: ada }])
  expect(errors).toContain(`Skipped ${eve}: it is a symbolic link`)
  expect((await runCommand(grade, inbox, eve)).code).toBe(0)
})
