import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { checkYaml } from '#engine/check/checks/fixtures.ts'
import { haveInputsChanged } from '#engine/check/terminal/input-digests.ts'
import { runSearchCommand } from '#engine/check/terminal/search-command.ts'
import { hashWorld } from '#engine/cluster/hash.ts'
import { openShared, sharedFrom } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { isValidFact } from '#engine/library/facts.ts'
import { readSession } from '../../../../cli/grade/session.ts'
import { deployment } from '../../../../tests/helpers/check-fixtures.ts'
import { frameOf, initialSentState } from './frames.ts'
import { advance, applyAction, beginSession, enter, press, terminalIn, undo } from './session.ts'

const WORLD = presetWorld('one-node', 1)
const FILES = {
  'app/check.yaml': checkYaml('manifests: [web.yaml], duration: 1s, expect: [{always: "pods.size() == 2"}]'),
  'app/web.yaml': deployment({ replicas: 2, image: 'nginx:1.27' }),
  'one.yaml': deployment({ replicas: 1, image: 'nginx:1.27' }),
}
const LOCAL = Object.entries(FILES).reduce(
  (session, [name, text]) =>
    applyAction(session, { type: 'file/saved', terminal: 'main', path: `/home/learner/${name}`, text }),
  beginSession('one-node', 1, WORLD),
)
const HOSTED = { ...LOCAL, helpSettings: { hostsSearches: true } }

const frame = (session) => frameOf(session, initialSentState(0))[0]
const output = (session) =>
  frame(session)
    .printed.pieces.map(({ text }) => text)
    .join('')

function search(session, onResult = () => {}) {
  const { terminal, task, argv, directory } = frame(session).search
  const { files } = terminalIn(session.history.world, 'main')
  const result = runSearchCommand({ argv, directory, files }, { optionsFor: () => ({}), onResult })
  return applyAction(session, { type: 'search/ended', terminal, task, ...result })
}

test.each([
  ['cd app; kubefold check check.yaml | cat', /1 held.*exit 0/s],
  ['kubefold check app/check.yaml --each one.yaml,app/web.yaml', /one.yaml +broken.*web.yaml +held.*exit 1/s],
  ['kubefold check app/check.yaml --mutate', /Passed: each expectation can fail.*exit 0/s],
  ['kubefold check app --mutate --find-fixes', /cannot be combined with --find-fixes.*exit 2/s],
  [
    '(cat app/check.yaml; echo; echo kind: Check) > c.yaml; cp one.yaml web.yaml; kubefold check c.yaml',
    /1 broken.*duplicate key.*exit 1/s,
  ],
  ['kubefold check missing.yaml', /no file or folder.*exit 2/s],
])('the host gives the same output for: %s', (command, expected) => {
  const lines = [`${command}; echo exit $?`]
  const printed = output(search(enter(HOSTED, lines)))
  expect(printed).toMatch(expected)
  expect(printed).toBe(output(enter(LOCAL, lines)))
})

test.each([
  ['kubefold check app', true],
  ['kubefold check app 2> errors.txt', true],
  ['kubefold check app > report.txt', false],
  ['kubefold check app | cat', false],
  ['{ kubefold check app; } > report.txt', false],
  ['report=$(kubefold check app)', false],
])('the page learns whether "%s" prints to the terminal', (command, expected) => {
  expect(frame(enter(HOSTED, [command])).search.printsToTerminal).toBe(expected)
})

test('the page gets only the files that the Check reads', () => {
  const sources = []
  search(enter(HOSTED, ['cd app; kubefold check check.yaml']), (source) => sources.push(source))
  expect(sources.map(({ path, files }) => [path, Object.keys(files)])).toEqual([
    ['app/check.yaml', ['app/check.yaml', 'app/web.yaml']],
  ])
})

test.each([
  ['app/check.yaml', 'echo >> app/web.yaml', 'touch app/new.yaml new.yaml'],
  ['app/check.yaml --each one.yaml', 'echo >> one.yaml', 'echo >> app/web.yaml'],
  ['app/check.yaml --each app', 'touch app/new.yaml', 'touch new.yaml'],
])('the result of "%s" is out of date after "%s", but not after "%s"', (args, ...commands) => {
  const filesOf = (session) => terminalIn(session.history.world, 'main').files
  const argv = `kubefold check --runs 1 ${args}`.split(' ')
  const inputs = {}
  runSearchCommand({ argv, directory: '/home/learner', files: filesOf(LOCAL) }, undefined, inputs)
  expect(commands.map((command) => haveInputsChanged(filesOf(enter(LOCAL, [command])), inputs))).toEqual([true, false])
})

test('the command waits while time passes, until Ctrl-C, and a late result prints nothing', () => {
  const waiting = advance(enter(HOSTED, ['kubefold check app']), WORLD.now + 5000, () => false)
  expect(frame(waiting)).toMatchObject({ busy: true, search: { argv: ['kubefold', 'check', 'app'] } })
  const stopped = press(waiting, 'interrupt')
  expect(frame(stopped)).toMatchObject({ busy: false, search: undefined })
  const late = applyAction(stopped, { type: 'search/ended', terminal: 'main', task: 0, out: 'late', err: '', code: 0 })
  expect(output(late)).toBe(output(stopped))
})

test('searches in the background and in the second terminal take turns', () => {
  const both = enter(enter(HOSTED, ['kubefold check a'], 'second'), ['kubefold check b &'])
  expect(frame(both)).toMatchObject({ busy: false, search: { terminal: 'second' } })
  expect(frame(search(both)).search.terminal).toBe('main')
  expect(frame(search(search(both))).search).toBeUndefined()
})

test('a replay and a submission use the recorded result, and undo takes back the whole command', () => {
  const fact = { type: 'search/ended', terminal: 'main', task: 0, out: 'recorded\n', err: '', code: 1 }
  const entered = enter(
    advance(HOSTED, WORLD.now + 1000, () => false),
    ['kubefold check app'],
  )
  const ended = advance(applyAction(entered, fact), WORLD.now + 2000, () => false)
  const replayed = openShared(readSession(sharedFrom(ended.history)), WORLD, isValidFact)
  expect(output(ended)).toContain('recorded')
  expect(hashWorld(replayed.world)).toBe(hashWorld(ended.history.world))
  expect(undo(ended).history.actions).toEqual(HOSTED.history.actions)
})
