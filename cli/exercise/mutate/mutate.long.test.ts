import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { terminalOf } from '../../../engine/cluster/world.ts'
import { type Exercise, readExercise } from '../../../engine/grading/exercise.ts'
import { getSorted } from '../../../engine/std/sorted.ts'
import { parseFlags } from '../../arguments/command.ts'
import { exercise } from '../../subcommands/exercise.ts'
import { readExerciseFolder } from '../folder.ts'
import { initialWorld } from '../proofs.ts'
import { scaffold } from '../scaffold.ts'
import { mutateExercise } from './mutate.ts'
import { neighborOf } from './neighbors.ts'
import { playMutant, playReference } from './reference.ts'

const root = mkdtempSync(join(tmpdir(), 'kubefold-mutate-'))
scaffold(root)
const base = readExerciseFolder(root)
afterAll(() => rmSync(root, { recursive: true }))

/** Adds to the text and the solution, but not to the checks. */
const problemsWith = (text: string, ...commands: string[]) =>
  mutateExercise({ ...base, statement: `${base.statement} ${text}`, solution: base.solution + commands.join('\n') })
    .problems

const idsOf = (problems: readonly string[]) => problems.map((problem) => /\[(\S+)\]$/m.exec(problem)?.[1])

test('the command accepts several folders, and passes if the checks catch every mutant', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  expect(exercise.run(parseFlags(exercise, ['test', '--mutate', root, root]))).toBe(0)
  expect(log.mock.calls.flat()).toEqual(Array(2).fill(expect.stringMatching(/^PASS.* 0 survived, 2 caught/)))
  log.mockRestore()
})

test('an unchecked command and an unchecked value in a here-document are reported with their lines', () => {
  const manifest = ['apiVersion: v1', 'kind: ConfigMap', 'metadata: { name: settings }', 'data: { mode: fast }']
  expect(problemsWith('Store `fast` in a ConfigMap.', 'kubectl apply -f - <<END', ...manifest, 'END')).toEqual([
    'solution.sh:3: without this command [drop]\n  - kubectl apply -f - <<END',
    'solution.sh:7: fast2 instead of fast [value:fast]\n  - data: { mode: fast }\n  + data: { mode: fast2 }',
  ])
})

test('a scratch file and a name that the text leaves free are not reported', () => {
  expect(idsOf(problemsWith('', 'kubectl get deployment web > notes', 'kubectl create configmap web'))).toEqual([
    'drop',
  ])
})

test('a solution that leaves an extra object behind does not have the same outcome', () => {
  const commands = ['kubectl create configmap scratch', 'kubectl delete configmap scratch']
  expect(problemsWith('', ...commands)).toEqual([
    'solution.sh:4: without this command [drop]\n  - kubectl delete configmap scratch',
  ])
})

test.each([
  [true, 'Look around.', ['drop']],
  [false, 'Create a Pod.', []],
])('with compareNewPods: %s, the text "%s" does not decide whether a new Pod counts', (compareNewPods, text, ids) => {
  const { problems } = mutateExercise({
    ...base,
    exercise: readExercise(`compareNewPods: ${compareNewPods}\n${base.written['exercise.yaml']}`) as Exercise,
    statement: `${base.statement} ${text}`,
    solution: `${base.solution}kubectl run client --image=registry.k8s.io/pause:3.10`,
  })
  expect(idsOf(problems)).toEqual(ids)
})

test('further permissions, an unsafe drain and a repointed Service are reported', () => {
  const problems = problemsWith(
    '',
    'kubectl create rolebinding jane --clusterrole=view --user=jane',
    'kubectl expose deployment web --port=80',
    'kubectl drain node-2 --ignore-daemonsets; sleep 20',
  )
  expect(idsOf(problems)).toEqual(
    expect.arrayContaining(['unsafe', 'grant:jane:admin', 'grant:jane:group', 'bystander:Service/web:repoint']),
  )
})

test('a NetworkPolicy is widened in its ports, protocols, selectors and CIDRs', () => {
  const selector = { matchLabels: { app: 'web' } }
  const ipBlock = { cidr: '192.0.2.0/24', except: ['192.0.2.1/32'] }
  const from = [{ podSelector: selector, namespaceSelector: selector }, { ipBlock }]
  const spec = { podSelector: {}, ingress: [{ from, ports: [{ port: 80 }] }] }
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'in' }, spec }
  const ids = idsOf(problemsWith('', `echo '${JSON.stringify(policy)}' | kubectl apply -f -`))
  for (const id of ['end-port', 'protocol', 'extra-port', 'all'])
    expect(ids).toContain(`widen:in:ingress:0:ports:${id}`)
  for (const id of ['any-pod', 'any-namespace', 'or', 'cidr', 'except', 'extra-namespace', 'all'])
    expect(ids).toContain(`widen:in:ingress:0:from:${id}`)
})

test.each([
  ['contains: 64Mi', ['spelling:unit', 'spelling:bytes']],
  ['where: { limits.memory: 64Mi }', []],
])('a check with "%s" rejects the equal spellings %j', (expected, ids) => {
  const exercise = readExercise(
    `id: t\ntasks: { file: { check: { command: cat size.yaml, ${expected} } } }`,
  ) as Exercise
  const solution = "echo 'limits: { memory: 64Mi }' > size.yaml"
  expect(idsOf(mutateExercise({ ...base, exercise, statement: '', solution }).problems)).toEqual(ids)
})

test('an unchecked sidecar, update strategy and schedule are reported', () => {
  const ids = idsOf(
    problemsWith(
      '',
      'kubectl create deployment logs --image=busybox:1.36 --replicas=0 -- tail -n +1 -F /logs/app.log',
      `kubectl patch deployment logs --type=json -p '[{"op":"replace","path":"/spec/strategy","value":{"type":"Recreate"}}]'`,
      'kubectl create cronjob report --image=busybox:1.36 --schedule="0 6 * * *" -- date',
    ),
  )
  expect(ids).toEqual(expect.arrayContaining(['lossy:busybox', 'overlap:logs', 'weekdays:report']))
})

test('a marker allows one mutant, and is reported if it is malformed or not needed', () => {
  const marker = '# allow-mutant drop because it is optional'
  expect(problemsWith('', marker, 'kubectl create configmap notes', marker, '# allow-mutant drop', 'sleep 1')).toEqual([
    expect.stringContaining('solution.sh:5: no surviving mutant matches "drop"'),
    expect.stringContaining('solution.sh:6: invalid marker'),
  ])
})

test.each([
  ['a polling loop', 'until [ -e ready ]; do sleep 5; done'],
  ['an ssh session', 'ssh node-1 $(cat ready)'],
])('%s that a mutant leaves waiting is aborted, and the next command runs', (_, command) => {
  const reference = playReference(initialWorld(base), `echo true > ready\n${command}\necho done > /tmp/last`)
  const played = playMutant(reference, { id: 'drop', description: '', at: 0, lines: [] })
  expect((played!.now - reference.initial.now) / 60_000).toBeCloseTo(1, 0)
  expect(getSorted(terminalOf(played!, 'main').files, '/tmp/last')?.text).toBe('done\n')
})

test('a solution that does not meet the tasks is not mutated', () => {
  expect(mutateExercise({ ...base, solution: '' }).problems).toEqual([expect.stringContaining('"scale" is not met')])
})

test.each([
  ['64Mi', '128Mi'],
  ['8080', '8081'],
  ['nginx:1.27', 'nginx:1.28'],
  ['*/5 * * * *', '*/6 * * * *'],
  ['10.244.0.0/16', '10.245.0.0/16'],
  ['/etc/app.conf', '/etc/app2.conf'],
  ['Retain', 'Delete'],
])('the neighbor of %s is %s', (value, neighbor) => expect(neighborOf(value)).toBe(neighbor))
