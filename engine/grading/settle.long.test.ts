import { expect, test } from 'vitest'
import '../parts/index.ts'
import { act } from '../cluster/run.ts'
import { type Exercise, readExercise } from './exercise.ts'
import { settleAndGrade } from './settle.ts'
import { beginExercise, typeLine } from './setup.ts'

const EXERCISE = readExercise(`
id: test/settle
level: exam
exam: { domain: workloads, points: 1 }
world: { nodes: 1 }
tasks:
  ready:
    check: { object: { resource: pods, name: web }, where: { "status.conditions[type=Ready].status": "True" } }
`) as Exercise

const INITIAL = beginExercise(EXERCISE, {})
const RUN = 'kubectl run web --image=nginx:1.27'
const shell = (script: string) => `kubectl run web --image=busybox:1.36 -- sh -c '${script}'`

/** Leaves the question the moment the last line is entered. */
function isSolvedBy(...lines: string[]): boolean {
  const before = lines.slice(0, -1).reduce(typeLine, INITIAL)
  const left = act(before, { type: 'line/entered', terminal: 'main', line: lines.at(-1)! })
  return settleAndGrade(EXERCISE, INITIAL, left).done
}

test.each([
  ['a command that has just been entered', [RUN]],
  ['a command that is still running', [`sleep 240; ${RUN}`]],
  ['an open ssh session', [RUN, 'ssh node-1']],
  ['a watch', [RUN, 'kubectl get pods -w']],
  ['an endless loop', [RUN, 'while true; do kubectl get pods; done']],
  ['a Pod that finishes later', [`kubectl run web --image=busybox:1.36 --restart=Never -- sleep 150`]],
  [
    'a kubelet that has just been started',
    ['ssh node-1 systemctl stop kubelet', RUN, 'sleep 90', 'ssh node-1 systemctl start kubelet'],
  ],
  [
    'a crash loop at its longest back-off',
    [
      shell('wget -q -T 1 -O /dev/null http://db && sleep 1d'),
      'sleep 660',
      'kubectl run db --image=nginx:1.27 --port=80 --expose',
    ],
  ],
])('a right answer earns its points with %s', (_, lines) => expect(isSolvedBy(...lines)).toBe(true))

test.each([
  ['nothing', ['true']],
  ['a crash loop', [shell('sleep 5; exit 1')]],
  ['damage that takes time to show', [RUN, 'sleep 20', 'ssh node-1 systemctl stop kubelet']],
  ['a running command that undoes the work', [RUN, 'sleep 200; kubectl delete pod web']],
])('%s earns no points', (_, lines) => expect(isSolvedBy(...lines)).toBe(false))

/** Each Pod sleeps for its number of seconds, and has a task that is met when it has finished. */
function areFinished(sleeps: readonly number[]): boolean {
  const tasks = sleeps.map((sleep) => ({
    ...EXERCISE.tasks[0]!,
    id: `job-${sleep}`,
    check: { object: { resource: 'pods', name: `job-${sleep}` }, where: { 'status.phase': 'Succeeded' } },
  }))
  const world = sleeps
    .map((sleep) => `kubectl run job-${sleep} --image=busybox:1.36 --restart=Never -- sleep ${sleep}`)
    .reduce(typeLine, INITIAL)
  return settleAndGrade({ ...EXERCISE, tasks }, INITIAL, world).done
}

test('a task that is first met while another is being confirmed earns its points', () =>
  expect(areFinished([100, 195])).toBe(true))

test('grading outlasts a ConfigMap update and the longest back-off (395 s), and then ends', () =>
  expect([areFinished([395]), areFinished([540])]).toEqual([true, false]))

test('a task that is met late and without a write to the API earns its points', () => {
  const tasks = [{ ...EXERCISE.tasks[0]!, check: { command: 'kubectl logs web', contains: 'finished' } }]
  const isMetAfter = (sleep: number) =>
    settleAndGrade({ ...EXERCISE, tasks }, INITIAL, typeLine(INITIAL, shell(`sleep ${sleep}; echo finished; sleep 1d`)))
      .done
  expect([100, 420, 540].map(isMetAfter)).toEqual([true, true, false])
})
