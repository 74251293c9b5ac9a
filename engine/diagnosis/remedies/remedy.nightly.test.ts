import { describe, expect, test } from 'vitest'
import { claim, pod, reference, usingClaim, volume } from '../../../tests/diagnosis/faulty-cluster.ts'
import { fixesIn } from '../../../tests/diagnosis/printed-fixes.ts'
import { cluster, hashWorld } from '../../index.ts'
import { diagnose } from '../diagnose.ts'
import { actionsOf, commandFor } from './commands.ts'
import { symptomSubjects } from './symptoms.ts'
import { tryProposal } from './trial.ts'
import { faultsIn } from './verdict.ts'

const base = cluster({ nodes: 2 })

/** A step is a command, which must succeed, or an object to apply. */
function clusterWith(...steps) {
  const it = base.fork()
  for (const step of steps) {
    if (typeof step === 'string') expect(it.run(step), step).toMatchObject({ code: 0 })
    else it.apply(step)
  }
  it.advance('70s')
  return it
}

const workload = (kind, container = {}, spec = {}, own = {}) => ({
  apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1',
  kind,
  metadata: { name: 'web' },
  spec: {
    ...(kind !== 'Job' && { selector: { matchLabels: { app: 'web' } } }),
    template: { metadata: { labels: { app: 'web' } }, spec: pod('web', spec, container).spec },
    ...own,
  },
})

const flat = (text) => text.replace(/\s+/g, ' ')
const probe = (port, path = '/') => ({ readinessProbe: { httpGet: { port, path } } })
const fromKey = (name, key) => ({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name, key } } }] })
const READY = 'kubectl wait --for=condition=Ready pod -l app=web --timeout=1s'

describe('the printed commands cure', () => {
  test.each([
    [
      'an image',
      [workload('Deployment', { image: 'ngnix' })],
      /^kubectl set image deployment\/web -n default main=nginx/,
    ],
    ['the image of a bare Pod, in place', [pod('web', {}, { image: 'ngnix' })], /^kubectl set image pod\/web[^|]*$/],
    ['a bare Pod, by replacing it', [pod('web', {}, probe(8080))], /"value":80.*kubectl replace --force -f -$/],
    ['a StatefulSet, with its stuck Pod', [workload('StatefulSet', probe(8080))], /; kubectl delete pod\/web-0/],
    ['a port and a path at once', [workload('Deployment', probe(8080, '/healthz'))], /"value":80.*"value":"\/"/],
    ['a unit', [workload('Deployment', { resources: { requests: { cpu: '100' } } })], /"100m"/],
    ['a cordon', ['kubectl cordon node-1 node-2', workload('Deployment')], /^kubectl uncordon node-1; /],
    ['a label key', [pod('web', { nodeSelector: { 'kubernetes.io/so': 'linux' } })], /kubernetes.io~1os/],
    ['a command in one string', [pod('web', {}, { image: 'busybox', command: ['sleep 9999'] })], /\["sleep","9999"\]/],
    [
      'a key',
      [
        'kubectl create secret generic db --from-literal=password=hunter2',
        workload('Deployment', fromKey('db', 'pasword')),
      ],
      /"value":"password"/,
    ],
    [
      'a claim, by replacing it',
      [volume('disk'), claim('data', { storageClassName: 'manaul' }), workload('Deployment', {}, usingClaim('data'))],
      /persistentvolumeclaim\/data.*"manual".*replace --force/,
    ],
    [
      'a Pod that admission refuses',
      [
        'kubectl label ns default pod-security.kubernetes.io/enforce=baseline',
        workload('Deployment', {}, { hostPID: true }),
      ],
      /"remove","path":"\/spec\/template\/spec\/hostPID"/,
    ],
  ])('%s', (_, steps, expected) => {
    const it = clusterWith(...steps)
    const { out } = it.run('why --fix')
    const [fix] = fixesIn(out)
    expect(fix?.commands.join('; '), out).toMatch(expected)
    expect(fix.claimsCure, out).toBe(true)
    expect(it.run(READY).code).toBe(1)
    for (const line of fix.commands) expect(it.run(line), line).toMatchObject({ code: 0 })
    it.advance('90s')
    expect(it.run(READY).code).toBe(0)
  })

  test('a Job, by replacing it', () => {
    const it = clusterWith(workload('Job', { image: 'bussybox', command: ['true'] }, { restartPolicy: 'Never' }))
    const [{ commands, fix }] = it.why('job/web', { tryFixes: true })
    expect(fix).toContain('deletes it and creates it again')
    for (const line of commands) it.run(line)
    expect(it.run('kubectl wait --for=condition=Complete job/web').code).toBe(0)
  })

  test('a stopped kubelet', () => {
    const it = clusterWith('ssh node-1 systemctl disable --now kubelet')
    const [{ commands }] = it.why('node/node-1', { tryFixes: true })
    expect(commands).toEqual(['ssh node-1 sudo systemctl enable --now kubelet'])
  })
})

test('a trial leaves the cluster as it was, and is made only on request', () => {
  const it = clusterWith(workload('Deployment', { image: 'ngnix' }))
  const before = hashWorld(it.world())
  expect(it.why()[0]).not.toHaveProperty('commands')
  const [{ fix, commands }] = it.why('', { tryFixes: true, language: 'zh-cn' })
  expect(fix).toContain('设为 `nginx`')
  expect(commands).toHaveLength(1)
  expect(hashWorld(it.world())).toBe(before)
})

test('a fix that reveals the next fault says so', () => {
  const it = clusterWith(workload('Deployment', { image: 'ngnix', ...probe(8080) }))
  expect(fixesIn(it.run('why --fix').out)).toMatchObject([
    { claimsCure: false, commands: [expect.stringContaining('=nginx')] },
  ])
})

test('advice without a proposal is a suggestion', () => {
  const { out } = clusterWith(workload('Deployment', fromKey('db', 'password'))).run('why --fix')
  expect(out).toMatch(/^Suggestion \(not tried\): /m)
  expect(out).not.toContain('Fix:')
})

test('a cordon is left alone while the Pod may use another node', () => {
  const ports = [{ containerPort: 80, hostPort: 80 }]
  const it = clusterWith('kubectl cordon node-2', workload('Deployment', { ports }, {}, { replicas: 2 }))
  const [answer] = it.why('', { tryFixes: true })
  expect(answer.object.name).toBe('node-2')
  expect(answer).not.toHaveProperty('commands')
})

test('a guessed value that fails does not refute the suggestion', () => {
  const exhausting = clusterWith(pod('web', {}, { resources: { requests: { memory: '9000000Gi' } } }))
  expect(exhausting.why('pod/web')[0].fix).toBeDefined()
  expect(flat(exhausting.run('why --fix').out)).toContain('Suggestion (not tried): Check the number and the unit')
})

test('an image that does not exist is not proposed for itself', () => {
  const { out } = clusterWith('kubectl run box --image=busybox:nope').run('why pod/box --fix')
  expect(flat(out)).toContain('the name is right')
  expect(flat(out)).not.toMatch(/(?:close to|Use the image|=) ?`?busybox:nope/)
})

function verdictOf(it, subject, ...steps) {
  const world = it.world()
  const [chain] = diagnose(world, subject)
  const subjects = symptomSubjects(world, subject, chain)
  return tryProposal({ world, chain, subjects, faults: faultsIn(world, world, subjects) }, steps).verdict
}

const set = (target, path, value) => ({ type: 'set', target, path, value })
const WEB = reference('Deployment', 'web')
const CONTAINER = ['spec', 'template', 'spec', 'containers', 0]
const CLUSTER = { type: 'cluster' }

describe('a trial', () => {
  const it = clusterWith(
    workload('Deployment', { image: 'ngnix' }),
    'kubectl create deployment other --image=nginx; kubectl run db --image=postgres:16 --env=POSTGRES_PASSWORD=x',
    volume('disk'),
    claim('data', { storageClassName: 'manual' }),
  )
  it.run('kubectl exec db -- psql -U postgres -c "CREATE TABLE notes (id int)"')
  const cure = set(WEB, [...CONTAINER, 'image'], 'nginx')
  const binding = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleBinding',
    metadata: { name: 'view', namespace: 'default' },
    roleRef: { kind: 'ClusterRole', name: 'view' },
    subjects: [{ kind: 'User', name: 'ada' }],
  }

  test.each([
    ['accepts the cure', [cure], 'cured'],
    ['rejects a change that does nothing', [set(WEB, ['metadata', 'labels', 'a'], 'b')], 'failed'],
    ['rejects another wrong value', [set(WEB, [...CONTAINER, 'image'], 'nginx:nope')], 'failed'],
    ['rejects a crash loop that starts well', [cure, set(WEB, [...CONTAINER, 'command'], ['sleep', '40'])], 'failed'],
    [
      'rejects damage elsewhere',
      [cure, set(reference('Deployment', 'other'), [...CONTAINER, 'image'], 'nope')],
      'failed',
    ],
    ['rejects a lost claim', [cure, { type: 'delete', target: reference('PersistentVolumeClaim', 'data') }], 'failed'],
    ['rejects a lost table', [cure, { type: 'restart', target: reference('Pod', 'db') }], 'failed'],
    ['rejects a permission that is not needed', [cure, { type: 'add', object: binding, beside: WEB }], 'failed'],
    ['proves nothing by a command that is refused', [set(WEB, ['spec', 'replicas'], -1)], 'undecided'],
  ])('%s', (_, steps, verdict) => expect(verdictOf(it, CLUSTER, ...steps)).toBe(verdict))

  test('proves nothing while an earlier fault hides the cause', () => {
    const probed = clusterWith(workload('Deployment', probe(8080)), 'sleep 10; kubectl cordon node-1 node-2')
    expect(verdictOf(probed, CLUSTER, set(WEB, [...CONTAINER, 'readinessProbe', 'httpGet', 'port'], 81))).toBe(
      'undecided',
    )
  })

  test('proves nothing by a restart whose Pods are refused', () => {
    const refused = clusterWith(
      'kubectl create deployment other --image=nginx; sleep 10; kubectl create quota none --hard=pods=0',
      'kubectl create service clusterip other --tcp=80:8080',
    )
    const cure = set(
      { ...WEB, kind: 'Service', resource: 'services', name: 'other' },
      ['spec', 'ports', 0, 'targetPort'],
      80,
    )
    expect(verdictOf(refused, CLUSTER, cure)).toBe('cured')
    expect(verdictOf(refused, CLUSTER, cure, { type: 'restart', target: reference('Deployment', 'other') })).toMatch(
      /undecided|failed/,
    )
  })

  test('proves nothing by a claim that still waits for its first Pod', () => {
    const unused = clusterWith(
      'kubectl apply -f add-ons/local-path-storage.yaml',
      claim('data', { storageClassName: 'local-pth' }),
    )
    const [answer] = unused.why('pvc/data', { tryFixes: true })
    expect(answer.fix).toContain('local-path')
    expect(answer).not.toHaveProperty('commands')
  })

  test('runs a CronJob, whose next run is far away', () => {
    const nightly = clusterWith(
      `kubectl create cronjob web --image=bussybox --schedule='0 0 1 7 *' -- true; kubectl create job now --from=cronjob/web`,
    )
    const target = { ...WEB, kind: 'CronJob', resource: 'cronjobs.batch' }
    const stuck = { type: 'delete', target: { ...WEB, kind: 'Job', resource: 'jobs.batch', name: 'now' } }
    const image = (value) => set(target, ['spec', 'jobTemplate', ...CONTAINER, 'image'], value)
    expect(verdictOf(nightly, CLUSTER, image('busybox'), stuck)).toBe('cured')
    expect(verdictOf(nightly, CLUSTER, image('busybox:nope'), stuck)).toBe('failed')
  })
})

describe('a denied request', () => {
  const ROLE = 'kubectl create sa app; kubectl create role reader --verb=list --resource=pods,secrets'
  const CAN_I = (what) => `kubectl auth can-i ${what} --as system:serviceaccount:default:app`

  test.each([
    ['in its own role', '', /^kubectl patch role\/reader/],
    ['in a new role, if others share the old one', '--user=ada', /^printf .*"Role"/],
  ])('is granted, and nothing else, %s', (_, others, expected) => {
    const it = clusterWith(
      ROLE,
      `kubectl create rolebinding reader --role=reader --serviceaccount=default:app ${others}`,
    )
    it.run(CAN_I('get pods'))
    const [{ commands }] = fixesIn(it.run('why --fix').out)
    expect(commands[0]).toMatch(expected)
    for (const line of commands) it.run(line)
    const questions = [CAN_I('get pods'), CAN_I('get secrets'), 'kubectl auth can-i get pods --as ada']
    expect(questions.map((line) => it.run(line).out.trim())).toEqual(['yes', 'no', 'no'])
  })

  const fixesFor = (subject, user) => {
    const it = clusterWith(
      ROLE,
      'kubectl create ns shop; kubectl create sa app -n shop',
      `kubectl create rolebinding reader --role=reader --serviceaccount=${subject}`,
    )
    it.run(`kubectl get pods --as ${user}`)
    return fixesIn(it.run('why --fix').out).flatMap(({ commands }) => commands)
  }

  test('is not granted to a user who only has the name of the ServiceAccount', () =>
    expect(fixesFor('default:app', 'app')).toEqual([]))

  test.each([
    ['leaves the role to a ServiceAccount that exists', 'default:app', /^printf .*"Role"/],
    ['replaces a ServiceAccount that does not exist', 'nowhere:app', /^kubectl patch rolebinding\/reader/],
  ])('%s', (_, subject, expected) => expect(fixesFor(subject, 'system:serviceaccount:shop:app')[0]).toMatch(expected))
})

describe('a command', () => {
  const it = clusterWith(
    'kubectl create configmap a --from-literal=k=v; kubectl create secret generic a --from-literal=k=v',
  )
  const lineFor = (step) => commandFor(it.world(), actionsOf([step])[0])

  test.each([`it's $(touch x) \`id\` "a" \\n !! ;`, 'two\nlines\u001b[2J\u009b\u202e', '-x'])(
    'carries %j unchanged',
    (text) => {
      const line = lineFor(set(reference('ConfigMap', 'a'), ['metadata', 'annotations', 'a.b/c'], text))
      expect(line).toMatch(/^[ -~]+$/)
      const copy = it.fork()
      expect(copy.run(line).code).toBe(0)
      expect(copy.get('configmap', 'a').metadata.annotations['a.b/c']).toBe(text)
    },
  )

  test('never has a value of a Secret', () => {
    const secret = { resource: 'secrets', kind: 'Secret', namespace: 'default', name: 'a' }
    expect(lineFor(set(secret, ['data', 'k'], 'eA=='))).toBeUndefined()
    expect(lineFor({ type: 'add', object: it.get('secret', 'a'), beside: secret })).toBeUndefined()
    expect(lineFor(set(secret, ['metadata', 'labels', 'a'], 'b'))).toBeDefined()
  })
})
