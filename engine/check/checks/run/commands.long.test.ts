import { expect, test } from 'vitest'
import { alwaysYaml, runTrafficCheck } from '../traffic/fixtures.ts'
import { conclusiveViolation } from './failure.ts'
import '../../../parts/index.ts'
import { checkWith, HOLDS, snapshotWith } from '../fixtures.ts'
import { JOB_FAILED } from './command-output.ts'
import { failedJob, finishedCommandProblem, lineFor } from './commands.ts'
import { runOnce } from './run.ts'

const step = (run: string, index = 0) => ({ run, path: ['spec', 'steps', String(index)] })
const DELETE = step('kubectl delete pods -l app=web')
const NONE = 'No resources found'

test('only background jobs report their own exit codes', () => {
  expect(lineFor(step('date && ls; date & wait'))).toBe(
    'set -e; date && ls; { date || echo "step 1: background job failed with exit code $?" >&2; } & wait',
  )
  expect(lineFor({ ...step('date &'), mayFail: true })).toBe('set +e; date &')
})

test('a failed background job belongs to the step that started it', () => {
  const steps = [step('date'), step('false &', 1)]
  expect(failedJob(steps, ['oops', `step 2: ${JOB_FAILED} 3`]).cause).toMatchObject({
    stepNumber: 2,
    exitCode: 3,
    output: ['oops'],
  })
  expect(failedJob(steps, [`step 9: ${JOB_FAILED} 3`])).toBeUndefined()
})

test.each([
  ['fails', 'failed', DELETE, 1, '', false],
  ['may fail', undefined, { ...DELETE, mayFail: true }, 1, '', false],
  ['only prints the words of a notice', 'failed', DELETE, 1, 'it is not modelled', false],
  ['deletes nothing', 'no match', DELETE, 0, NONE, true],
  ['deletes a Pod', undefined, DELETE, 0, 'pod "web" deleted', false],
  ['lists nothing', undefined, step('kubectl get pods -l app=web'), 0, NONE, false],
])('a command that %s has the problem %s', (_, kind, command, code, output, hasEmptySelection) => {
  expect(finishedCommandProblem(command, code, [output], hasEmptySelection)?.kind).toBe(kind)
})

test('the output of a step has no typed lines, blank lines or job notices', () => {
  const check = checkWith(
    `${HOLDS}, duration: 1s, steps: [{run: echo earlier}, {run: "true & echo; echo oops; false"}]`,
  )
  expect(runOnce(check, snapshotWith(), []).problems).toMatchObject([{ cause: { output: ['oops'] } }])
})

test.each([
  ['drain -l pool=typo', true],
  ['version; kubectl cordon -lpool=typo &', true],
  ['uncordon --selector=pool=typo', true],
  ['label nodes -l pool=typo a=b', true],
  ['taint nodes -l pool=typo a=b:NoSchedule', true],
  ['set env deploy -l app=typo A=b', true],
  ['rollout restart deploy -l app=typo', true],
  ['delete pods -l app=typo >/dev/null', true],
  ['cordon -l pool=typo; false || true', true],
  ['delete pods --field-selector status.phase=Failed', false],
  ['delete pods -l app=typo --ignore-not-found', true],
  ['delete pods -l app=old --ignore-not-found >/dev/null', false],
  ['label pods -l app=old a- 2>&1 || true', false],
  ['scale deploy -l app=old --replicas=0 || echo none', false],
  ['cluster-info -n default', false],
  ['set env deploy -l app=old --list', false],
  ['rollout history deploy -l app=old', false],
  ['delete secrets,pods,jobs -l app=web', false],
  ['drain node-1 --ignore-daemonsets', false],
  ['label pods -l app=web a=b; kubectl get pods -l app=typo', false],
  ['wait --for=delete pods -l app=typo', false],
])('kubectl %s has nothing to change: %s', (command, isEmpty) => {
  const { verdicts, text } = runTrafficCheck({ steps: `[{run: 'kubectl ${command}'}]`, expect: alwaysYaml('true') })
  expect(verdicts, text).toEqual([isEmpty ? 'undecided' : 'held'])
  expect(text.includes('matched nothing'), text).toBe(isEmpty)
})

test('a selector may match nothing after a step that the search has injected', () => {
  const check = checkWith(`${HOLDS}, steps: [{run: "${DELETE.run}"}]`)
  expect(runOnce(check, snapshotWith(), []).problems).toMatchObject([{ kind: 'no match' }])
  expect(
    runOnce(check, { ...snapshotWith(), images: { rules: [] } }, [{ at: 0, image: 'web', startup: 1000 }]).problems,
  ).toEqual([])
})

test('a step is not blamed for the selector of an earlier background job', () => {
  const job = "{run: 'sleep 50 && kubectl label pods -l app=old a- &', mayFail: true}"
  const problemsWith = (run: string) =>
    runOnce(checkWith(`${HOLDS}, steps: [${job}, {run: '${run}'}]`), snapshotWith(), []).problems
  expect(problemsWith('sleep 90')).toEqual([])
  expect(problemsWith(DELETE.run)).toMatchObject([{ kind: 'no match' }])
})

test.each([
  ['sort --debug 2>/dev/null', 'unmodelled', false],
  ['sort --debug 2>/dev/null || true', 'skipped', true],
  ['echo this is not modelled', undefined, true],
])('`%s` has the problem %s, and a later violation counts: %s', (line, kind, counts) => {
  const expectation = `expect: [{always: "!configmaps.exists(c, c.metadata.name == 'bad')"}]`
  const check = checkWith(
    `${expectation}, duration: 5s, steps: [{run: "${line}"}, {run: kubectl create configmap bad}]`,
  )
  const run = runOnce(check, snapshotWith(), [])
  expect([run.problems[0]?.kind, conclusiveViolation(run) !== undefined]).toEqual([kind, counts])
})
