/** Generates specs about one small application, and gives their verdicts and causes. */
import fc from 'fast-check'
import '../../../engine/parts/index.ts'
import { explainRun } from '../../../engine/check/checks/causes/find-cause.ts'
import { watchPast } from '../../../engine/check/checks/causes/watch.ts'
import { deployedCheckOf, workload } from '../../../engine/check/checks/exhaustive-fixtures.ts'
import { readCheckFile } from '../../../engine/check/checks/file/read-check.ts'
import { runOnce } from '../../../engine/check/checks/run/run.ts'
import { search } from '../../../engine/check/checks/search/search.ts'
import { judgeSearch } from '../../../engine/check/checks/verdicts/verdicts.ts'
import { lazyTable } from '../../../engine/std/cache.ts'

const container = { readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 5 } }

const APPLICATIONS = {
  recreate: { container, spec: { strategy: { type: 'Recreate' } } },
  rolling: { container: { ...container, lifecycle: { preStop: { sleep: { seconds: 15 } } } } },
  single: { replicas: 1 },
  stateful: { container, kind: 'StatefulSet' },
}

export const applications = fc.constantFrom(...Object.keys(APPLICATIONS))

const initialStates = lazyTable((key) => {
  const [application, name] = key.split(' ')
  const images = [{ match: 'registry.example.com/*', startup: '3s' }]
  return deployedCheckOf({ images, addOns: ['kube-network-policies'] }, workload(name, APPLICATIONS[application]))
    .initial
})

export const initialOf = (application, name = 'web') => initialStates(`${application} ${name}`)

export const WORKLOAD = '$(kubectl get deployments,statefulsets -o name)'

const ACTIONS = [
  { run: `kubectl set image ${WORKLOAD} main=ngnix` },
  { run: `kubectl set image ${WORKLOAD} main=registry.example.com/web:2` },
  { run: `kubectl scale ${WORKLOAD} --replicas=0` },
  { run: `kubectl scale ${WORKLOAD} --replicas=3` },
  { run: 'kubectl set selector service web app=other' },
  { run: 'kubectl annotate service web note=a --overwrite' },
  { fault: 'PodDeletion', target: 'app=web', all: true, mayFail: true },
  { fault: 'ContainerCrash', target: 'app=web', all: true, mayFail: true },
]

export const plans = fc
  .array(fc.tuple(fc.constantFrom(...ACTIONS), fc.constantFrom('1s', '13s', '83s')), { minLength: 1, maxLength: 3 })
  .map((steps) => steps.map(([action, after], index) => ({ ...action, after, name: `step-${index}` })))

export const COUNTS = ["pods.labelled('app=web').ready().size()", 'pods.size()', 'runningPods().size()']

const atoms = fc.oneof(
  fc.constantFrom('ready', 'rolledOut()', "answers('web:80')", 'pods.exists(p, has(p.metadata.deletionTimestamp))'),
  fc
    .tuple(fc.constantFrom(...COUNTS), fc.constantFrom('>=', '==', '<='), fc.integer({ min: 0, max: 3 }))
    .map((words) => words.join(' ')),
)

export const conditions = fc.oneof(
  atoms,
  atoms.map((atom) => `!(${atom})`),
  fc.tuple(atoms, fc.constantFrom('&&', '||'), atoms).map((words) => words.join(' ')),
)

export const deadlines = fc.constantFrom('2500ms', '27s', '100s')

export const when = (trigger, consequence, within) =>
  Object.fromEntries([
    ['when', trigger],
    ['then', consequence],
    ['within', within],
  ])

/** Each is a function that puts a condition under an operator. */
export const operators = fc
  .tuple(fc.constantFrom('always', 'never', 'sometimes', 'eventually', 'stable', 'when'), deadlines, conditions)
  .map(([form, within, trigger]) => (condition) => {
    if (form === 'when') return when(trigger, condition, within)
    if (form === 'stable') return { stable: condition, within, for: '17s' }
    return { [form]: condition, ...(form === 'eventually' && { within }) }
  })

export const expectations = fc.oneof(
  { weight: 8, arbitrary: fc.tuple(operators, conditions).map(([operator, condition]) => operator(condition)) },
  {
    weight: 1,
    arbitrary: fc.record({ steady: fc.constantFrom(...COUNTS), maxReversals: fc.nat(2) }, { noNullPrototype: true }),
  },
  { weight: 1, arbitrary: deadlines.map((within) => ({ converges: true, within, for: '17s' })) },
)

/** An application, its steps, and the point from which an expectation applies. */
export const situations = fc.tuple(applications, plans, fc.nat(4)).map(([application, steps, position]) => ({
  application,
  steps,
  start: position === 4 ? {} : { after: steps[position % steps.length].name },
}))

export function checkOf(spec) {
  const { check, errors } = readCheckFile({ apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'law' }, spec })
  if (!check) throw new Error(errors.map(({ message }) => message).join('\n'))
  return check
}

export function verdictOf({ application, steps, start }, expectation, name = 'web') {
  const check = checkOf({ steps, ...(expectation && { expect: [{ ...expectation, ...start }] }) })
  const initial = initialOf(application, name)
  const result = search({ check, initialState: () => initial, runs: 1, seed: 1 })
  const locate = () => ({ place: { file: 'law.yaml' } })
  const { expectations, findings } = judgeSearch({
    check,
    initial,
    result,
    locate,
    manifests: [],
    isVerdictsOnly: true,
  })
  if (findings.some(({ rule }) => rule === 'check-step-failed')) throw new Error(findings[0].message)
  return expectations[0].verdict
}

/** The type, the object and the field of the cause, or `held`. */
export function causeOf({ application, steps, start }, expectation) {
  const initial = initialOf(application)
  const watch = watchPast(initial)
  const { violation } = runOnce(checkOf({ steps, expect: [{ ...expectation, ...start }] }), initial, [], watch)
  if (!violation) return 'held'
  const { type, object, field = [] } = explainRun(watch, { violation }).cause
  return [type, object?.kind, object?.name, ...field].join(' ')
}
