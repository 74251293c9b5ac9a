/** The checks for permissions, evictions, Services, containers, choices and bystanders. */
import { expect, test } from 'vitest'
import '../parts/index.ts'
import { checkChoice, isSameAnswer, isSameList } from './answers.ts'
import { isSameCommand, isSameImage } from './containers.ts'
import { readExercise } from './exercise.ts'
import { gradeWorld } from './grade.ts'
import { formatCheckMessage } from './messages.ts'
import { beginExercise, gradingOf, typeLine } from './setup.ts'

const SCENE = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=2',
  'kubectl create deployment db --image=nginx:1.27',
  'kubectl expose deployment web --port=80',
  'kubectl create pdb web --selector=app=web --min-available=1',
  'sleep 30',
].join('; ')

function exerciseWith(check: string, head = '') {
  const exercise = readExercise(
    `id: t\nworld: { nodes: 2 }\nscene: { command: "${SCENE}" }\n${head}\ntasks: { only: { check: ${check} } }`,
  )
  if (typeof exercise === 'string') throw new Error(exercise)
  return exercise
}

const initial = beginExercise(exerciseWith('{ can: get pods, as: a }'), {})

function feedback(check: string, line: string, head = '') {
  const exercise = exerciseWith(check, head)
  const world = typeLine(initial, line)
  const { unmet } = gradeWorld(exercise, world, gradingOf(exercise, initial, world)).tasks[0]!
  return unmet ? formatCheckMessage(unmet.says, unmet.facts, 'en') : 'met'
}

const grant = (rule: string, subject = '--serviceaccount=default:ci') =>
  `kubectl create role r ${rule}; kubectl create rolebinding r --role=r ${subject}`
const READ = grant('--verb=get,list --resource=pods')

test.each([
  [READ, 'met'],
  [grant('--verb=get,list --resource=pods', '--group=system:serviceaccounts:default'), 'met'],
  [grant('--verb=get,list --resource=pods,nodes'), 'met'],
  [grant('--verb=get --resource=pods'), 'ci lacks the permission `list pods -n default`.'],
  [grant('--verb=get,list --resource=pods --resource-name=a'), 'lacks the permission `get pods'],
  [grant("--verb='*' --resource=pods"), 'The RoleBinding r grants ci `* pods -n default`'],
  [
    `${READ}; kubectl create clusterrolebinding all --clusterrole=view --group=system:authenticated`,
    'ClusterRoleBinding all',
  ],
  [
    `${READ}; kubectl create rolebinding x -n kube-system --clusterrole=admin --group=system:serviceaccounts`,
    '-n kube-system',
  ],
])('exact permissions after %s', (line, expected) =>
  expect(
    feedback('{ permissions: { serviceAccount: ci }, exactly: [{ verbs: [get, list], resources: [pods] }] }', line),
  ).toContain(expected),
)

const DRAIN = 'kubectl drain node-1 --ignore-daemonsets'

test.each([
  [DRAIN, /^met/],
  ['kubectl cordon node-1; kubectl rollout restart deployment web; sleep 30', /^met/],
  [`${DRAIN} --disable-eviction`, /deleted instead of evicted/],
  ['kubectl scale deployment web --replicas=1; sleep 5', /^met/],
  ['kubectl scale deployment web --replicas=1; sleep 5; kubectl delete pods -l app=web', /deleted instead of evicted/],
  [
    `kubectl delete pdb web; ${DRAIN}; kubectl create pdb web --selector=app=web --min-available=1`,
    /PodDisruptionBudget web/,
  ],
])('evictions after %s', (line, expected) =>
  expect(feedback('{ evicted: { resource: pods } }', line)).toMatch(expected),
)

test.each([
  ['deployments.apps', 'kubectl run other --image=missing', /^met/],
  ['services', 'kubectl run other --image=missing', /^met/],
  ['services', 'kubectl set selector service web app=none', /has no Pods/],
])('`running` reads only the Pods that %s select, after %s', (resource, line, expected) =>
  expect(feedback(`{ running: { resource: ${resource}, name: web } }`, line)).toMatch(expected),
)

const ROUTES = '{ routes: { name: web }, to: { labels: { app: web } }, port: 80, targetPort: 80 }'

test.each([
  ['kubectl label deployment db a=b', /^met/],
  ['kubectl set selector service web app=db; sleep 2', /forwards to db-/],
  ['kubectl set selector service web app=none; sleep 2', /no ready endpoints/],
  ['kubectl delete deployment db', /Deployment default\/db was deleted/],
  ['kubectl scale deployment db --replicas=0', /Scale it back to 1/],
  ['kubectl set image deployment db nginx=nginx:1.28', /image was changed/],
  ['kubectl delete deployment db; kubectl create deployment db --image=nginx:1.27', /^met/],
])('a Service and its bystanders after %s', (line, expected) =>
  expect(feedback(ROUTES, line, 'protect: true')).toMatch(expected),
)

test.each(['', 'protect: { except: [{ resource: deployments.apps, name: db }] }'])(
  'db is unprotected with %j',
  (head) => expect(feedback(ROUTES, 'kubectl delete deployment db', head)).toBe('met'),
)

test.each([
  [['/bin/echo', 'swept'], true],
  [['/bin/sh', '-ec', 'echo "swept";\n'], true],
  [['sh', '-c', 'exec echo  swept'], true],
  [['sh', '-c', 'echo', 'swept'], false],
  [['echo swept'], false],
  [['true'], false],
])('%j runs echo swept: %s', (argv, isSame) => expect(isSameCommand(argv, 'echo swept')).toBe(isSame))

test('an image may name its registry, and needs a tag only if the task names one', () => {
  expect(isSameImage('docker.io/library/busybox:1.36', 'busybox')).toBe(true)
  expect(isSameImage('busybox', 'busybox:1.36')).toBe(false)
  expect(isSameImage('evil.example/busybox', 'busybox')).toBe(false)
})

test.each([
  ['1450 bytes', '1450', true],
  ['Three Pods.', '3', true],
  ['３个', '3', true],
  ['0.5', '500m', true],
  ['1 GiB', '1024Mi', true],
  ['the Pod web', 'web', true],
  ['3 or 4', '3', false],
  ['5Mi', '5', false],
  ['1.3', '1.30', false],
  ['500M', '500m', false],
  ['128mi', '128Mi', true],
  ['""', '', false],
  ['kube-system/etcd', 'etcd', true],
])('the answer %j for %j is accepted: %s', (answer, expected, isSame) =>
  expect(isSameAnswer(answer, expected)).toBe(isSame),
)

test('the order of a list matters only if the check says so', () => {
  expect(isSameList('b, pod/a and c', 'a b c', 'unordered')).toBe(true)
  expect(isSameList('a a c', 'a b c', 'unordered')).toBe(false)
  expect(isSameList('b -> a', 'a b', 'ordered')).toBe(false)
})

test.each([
  ['the Kubernetes scheduler', undefined],
  ['API server', 'who.kube-apiserver'],
  ['not the scheduler', 'not-an-option'],
])('the choice %j', (answer, says) =>
  expect(
    checkChoice('who', { choice: 'kube-scheduler', options: ['kube-apiserver', 'kube-scheduler'] }, answer)?.says,
  ).toBe(says),
)

test.each([false, true])('an unscheduled Pod fails a reach check with not: %s', (not) => {
  const line = `kubectl run client --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"disk":"none"}}}'`
  const check = `{ reach: "web:80", from: { name: client }, not: ${not} }`
  expect(feedback(check, line)).toBe('The Pod client cannot connect to web:80.')
})

test.each([20, 21, 22, 23])('a reach check fails after %i seconds if one of three endpoints refuses', (wait) => {
  const check = '{ reach: "web:80", from: { name: client } }'
  const start = (labels) => `kubectl run client --image=busybox:1.36 -l ${labels} -- sleep 9999; sleep ${wait}`
  expect(feedback(check, start('app=other'))).toBe('met')
  expect(feedback(check, start('app=web'))).toBe('The Pod client cannot connect to web:80.')
})
