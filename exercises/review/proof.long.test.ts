/** The proof of a review task finds each kind of fault in one. `npm run test:course` proves the course's tasks. */
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { taskProblems } from './proof.ts'
import { parseReviewFile } from './read.ts'
import { commandNamesOf } from './task.ts'

const text = { en: 'About `kiosk`.', 'zh-cn': '关于 `kiosk`。' }
const common = { vary: { kiosk: ['counter', 'stall'] }, prompt: text, explanation: text }
const create = 'kubectl create configmap kiosk'
const action = { kind: 'do', check: { object: { resource: 'configmaps', name: 'kiosk' } }, solution: create }
const created = { answer: 'created', verb: 'create' }
const notFound = { answer: 'NotFound', exit: 1, verb: 'delete' }
const prediction = {
  kind: 'predict',
  run: 'kubectl <<verb>> configmap kiosk',
  options: ['created', 'unchanged', 'NotFound'],
  cases: [created, notFound],
}
const pod = { resource: 'pods', name: 'kiosk' }
const runPod = 'kubectl run kiosk --image=nginx'

const problemsOf = (task) =>
  taskProblems(parseReviewFile('a.yaml', JSON.stringify({ lesson: 'a/b', tasks: { c: { ...common, ...task } } }))[0], 2)

test('sound tasks have no problems', () => expect([action, prediction].flatMap(problemsOf)).toEqual([]))

test.each([
  ['solved before the learner starts', { ...action, scene: { command: create } }],
  ['the solution does not solve it', { ...action, solution: 'true' }],
  ['the solution does not solve it', { ...action, alternatives: ['true'] }],
  ['this mistake solves it', { ...action, mistakes: [create] }],
  ['messages.gone: missing', { ...action, check: { ...action.check, message: 'gone' } }],
  ['none of its words is in the prompt', { ...action, vary: { other: ['a', 'b'] } }],
  ['printed the options [created]', { ...prediction, cases: [{ ...created, answer: 'unchanged' }, notFound] }],
  ['all have the same answer', { ...prediction, cases: [notFound, { ...notFound, verb: 'get' }] }],
  ['two have the same prompt and commands', { ...prediction, cases: [created, notFound, created] }],
  [
    'a crashing Pod can meet it',
    { ...action, check: { object: pod, where: { 'status.phase': 'Running' } }, solution: runPod },
  ],
  ['printed the options [created, configmap]', { ...prediction, options: ['created', 'configmap', 'x'] }],
])('%s', (problem, task) => expect(problemsOf(task)[0]).toContain(problem))

test('a `running` check refuses a Pod that crashes at once, or after it has been ready for a while', () => {
  const mistakes = [`${runPod} -- false`, `${runPod} -- sleep 100`]
  expect(problemsOf({ ...action, check: { running: pod }, solution: runPod, mistakes })).toEqual([])
})

test('a hint names the commands of the solution without their arguments', () =>
  expect(commandNamesOf({ script: `${create}\n${runPod}\n${runPod}` })).toEqual([
    'kubectl create configmap',
    'kubectl run',
  ]))

test('an invalid file names the task and the field', () => {
  expect(() => problemsOf({ ...action, solution: undefined })).toThrow('a.yaml: tasks.c.solution')
  expect(() => problemsOf({ ...prediction, run: '<<other>>' })).toThrow('a.yaml: tasks.c.cases.0.other: missing')
  expect(() => problemsOf({ ...action, check: {} })).toThrow('a.yaml: tasks.c: check: a check must have')
})
