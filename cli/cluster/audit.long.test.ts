/** `--audit`, from Checks and a cluster or a dump to the verdicts. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { loadAudit } from '../../engine/check/audit.ts'
import { snapshotText } from '../../engine/check/load/snapshot/file.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import '../../engine/parts/index.ts'
import { dumpText, worldOfDump } from '../../tests/diagnosis/dumps.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { check } from '../subcommands/check.ts'
import { auditCluster } from './audit-cluster.ts'
import { deploymentOf, fakeClient, OPTIONS, objectOf, snapshotFor, treeOf } from './fixtures.ts'

const checkOf = (expectations, spec = {}) => ({
  apiVersion: 'kubefold/v1',
  kind: 'Check',
  metadata: { name: 'rules' },
  spec: { expect: expectations, ...spec },
})

const podOf = (id, container = {}, isReady = true) =>
  objectOf(
    'Pod',
    id,
    {
      spec: { nodeName: 'a', containers: [{ name: 'main', image: 'app:1', ...container }] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }] },
    },
    { labels: { app: 'web' } },
  )

const running = (id, available) => ({
  ...deploymentOf(id),
  status: { replicas: 1, updatedReplicas: 1, availableReplicas: available },
})

const NAMESPACES = ['shop', 'billing'].map((name) => objectOf('Namespace', name))
const PINNED = { always: "pods.all(p, p.spec.containers.all(c, !c.image.endsWith(':latest')))" }
const GOOD = podOf('shop/good')
const LATEST = podOf('billing/bad', { image: 'app:latest' })

const onCluster = (documents, objects, cluster = {}, requests = []) =>
  auditCluster(
    fakeClient({ objects: [...NAMESPACES, ...objects], ...cluster }, requests),
    'prod',
    treeOf({ 'rules.yaml': documents }),
    OPTIONS,
  )

function onDump(documents, objects) {
  const { judge, report } = loadAudit(treeOf({ 'rules.yaml': documents }), OPTIONS)
  return report(judge(worldOfDump(objects)), { name: 'the dump' })
}

function resultsOf(report) {
  expect(allFindings(report).filter(({ rule }) => !rule.startsWith('check-'))).toEqual([])
  return report.checks[0].expectations
}

const live = async (expectation, objects, cluster = {}) =>
  resultsOf(await onCluster([checkOf([expectation])], objects, cluster))[0]
const dumped = (expectation, objects) => resultsOf(onDump([checkOf([expectation])], objects))[0]
const undecided = (reason) => ({ verdict: 'undecided', reason: expect.stringContaining(reason) })

describe('on a cluster', () => {
  test('it reads only what the conditions need, and names each violator', async () => {
    const requests = []
    const report = await onCluster([checkOf([PINNED])], [GOOD, LATEST], {}, requests)
    expect(resultsOf(report)).toMatchObject([{ verdict: 'broken', violations: [{ title: 'Pod billing/bad' }] }])
    expect(requests).toEqual(['/api/v1/pods?limit=500'])
    expect(await live(PINNED, [GOOD])).toEqual({ says: expect.any(String), verdict: 'held', reason: undefined })
  })

  test('an object is not blamed for lacking an optional field', async () => {
    const check = checkOf([{ never: 'pods.exists(p, p.spec.hostNetwork == true)' }])
    const [unevaluated] = allFindings(await onCluster([check], [GOOD]))
    expect(unevaluated).toMatchObject({
      message: expect.stringContaining('cannot be evaluated'),
      fix: expect.stringContaining('has()'),
    })
    const onHost = { ...LATEST, spec: { ...LATEST.spec, hostNetwork: true } }
    const report = await onCluster([check], [GOOD, onHost])
    expect(resultsOf(report)).toMatchObject([{ verdict: 'broken', violations: [{ title: 'Pod billing/bad' }] }])
    expect(allFindings(report)[0].fix).toContain('Correct the objects')
  })

  test('a name that matches nothing is no pass', async () => {
    expect(await live({ always: "pods.labelled('app=wbe').all(p, ready(p))" }, [GOOD])).toMatchObject({
      verdict: 'not reached',
    })
    expect(await live(PINNED, [])).toMatchObject({ verdict: 'not reached' })
  })

  test.each([
    [{ sometimes: 'pods.size() == 1' }, { verdict: 'held' }],
    [{ sometimes: 'pods.size() == 2' }, undecided('false now')],
    [{ eventually: 'pods.size() == 1' }, { verdict: 'held' }],
    [{ eventually: 'pods.size() == 2' }, undecided('false now')],
    [{ stable: 'pods.size() == 1' }, undecided('period of time')],
    [JSON.parse('{"when": "pods.size() == 1", "then": "pods.size() == 1"}'), undecided('period of time')],
    [{ steady: 'pods.size()' }, undecided('period of time')],
    [{ always: "answers('web.shop:80')" }, undecided('answers()')],
    [{ never: "reaches('app=web', 'web.shop:80')" }, undecided('reaches()')],
    [{ always: 'runningPods().size() == 0' }, undecided('runningPods()')],
    [{ never: "lostData('deployment/web', 'main', '/data')" }, undecided('lostData()')],
    [{ always: 'pods.all(p, !has(p.metadata.managedFields))' }, undecided('managedFields')],
    [{ never: { kind: 'Pod', metadata: { namespace: 'shop' }, status: { phase: 'Running' } } }, { verdict: 'broken' }],
    [{ always: 'secrets.size() == 0' }, undecided('never requests')],
  ])('%j', async (expectation, result) => expect(await live(expectation, [GOOD])).toMatchObject(result))

  test('a violation points out a selector that matches nothing, and no other', async () => {
    const reportOn = async (selector) =>
      JSON.stringify(
        allFindings(await onCluster([checkOf([{ always: `pods.labelled('${selector}').size() >= 2` }])], [GOOD])),
      )
    expect(await reportOn('app=wbe')).toContain('never matched')
    expect(await reportOn('app=web')).not.toContain('never matched')
  })

  test('an invalid Check is reported, and nothing is judged', async () => {
    const report = await onCluster([checkOf([{ always: 'pods.size( ==' }])], [GOOD])
    expect(report.checks[0].expectations).toEqual([])
    expect(allFindings(report)).toMatchObject([{ severity: 'error' }])
  })

  test('what follows a step or a fault is undecided', async () => {
    const steps = [{ name: 'scale', run: 'kubectl get pods' }]
    const expectations = [PINNED, { ...PINNED, after: 'scale' }, { eventually: 'pods.size() == 1' }]
    const results = resultsOf(await onCluster([checkOf(expectations, { steps })], [GOOD]))
    expect(results).toMatchObject([{ verdict: 'held' }, undecided('steps'), undecided('steps')])
  })

  test('a denied list is undecided, also where CEL would absorb an error', async () => {
    const expectation = { always: "objects('services').size() == 0 || pods.size() == 1" }
    expect(await live(expectation, [GOOD], { denied: /services/ })).toMatchObject(undecided('no permission'))
  })

  test('with the rights to one namespace, a pass names it', async () => {
    const cluster = { namespace: 'shop', denied: /v1\/pods/ }
    const reason = 'this covers only pods in the namespace shop'
    expect(await live(PINNED, [GOOD, LATEST], cluster)).toMatchObject({ verdict: 'held', reason })
  })

  test('`ready` is about the objects of the manifests', async () => {
    const documents = [checkOf([{ always: 'ready' }]), deploymentOf('web')]
    const judged = async (objects) => resultsOf(await onCluster(documents, objects, { namespace: 'shop' }))[0]
    expect(await judged([running('shop/web', 1), running('shop/other', 0)])).toMatchObject({ verdict: 'held' })
    expect(await judged([running('shop/web', 0)])).toMatchObject({ violations: [{ title: 'Deployment shop/web' }] })
    expect(await judged([])).toMatchObject({ verdict: 'broken' })
  })

  test('one unready object breaks `ready`, even if another may not be read', async () => {
    const documents = [checkOf([{ always: 'ready' }]), deploymentOf('api'), deploymentOf('web')]
    const cluster = { namespace: 'shop', denied: /deployments(\?|\/api)/ }
    expect(resultsOf(await onCluster(documents, [running('shop/web', 0)], cluster))).toMatchObject([
      { verdict: 'broken' },
    ])
  })

  test('a manifest without a kind is reported, and leaves only `ready` undecided', async () => {
    const documents = [checkOf([{ always: 'ready' }, PINNED]), { apiVersion: 'v1', metadata: { name: 'web' } }]
    const report = await onCluster(documents, [GOOD])
    expect(report.checks[0].expectations).toMatchObject([undecided('manifests'), { verdict: 'held' }])
    expect(allFindings(report).filter(({ rule }) => rule === 'invalid-manifest')).toHaveLength(1)
  })

  test('a custom resource is read through its definition', async () => {
    const names = { kind: 'Cactus', plural: 'cacti' }
    const versions = [{ name: 'v1', served: true, storage: true }]
    const spec = { group: 'example.com', names, scope: 'Namespaced', versions }
    const cactus = { apiVersion: 'example.com/v1', ...objectOf('Cactus', 'shop/c', { spec: { size: 3 } }) }
    const objects = [objectOf('CustomResourceDefinition', 'cacti.example.com', { spec }), cactus]
    const expectation = { always: "objects('cacti.example.com').all(c, c.spec.size < 3)" }
    expect(await live(expectation, objects)).toMatchObject({ violations: [{ title: 'Cactus shop/c' }] })
  })
})

describe('a value that may be a credential', () => {
  const PASSWORD = 'correct-horse-battery'
  const secret = objectOf('Secret', 'shop/db', { data: { login: btoa(PASSWORD) } })
  const healthy = podOf('shop/web', { env: [{ name: 'DB_LOGIN', value: `app/${PASSWORD}` }], args: [PASSWORD] })
  const ofEach = (body) => ({ always: `pods.all(p, p.spec.containers.all(c, ${body}))` })
  const containers = [{ name: 'main', env: [{ name: 'DB_LOGIN', value: 'none' }] }]

  test.each([
    ofEach("c.env.all(e, e.value == '')"),
    ofEach("c.env.all(e, e.value.split('/')[1].upperAscii() == '')"),
    ofEach("c.env.all(e, e.name + '=' + e.value == '')"),
    ofEach("c.env.all(e, {'a': true}[e.value])"),
    ofEach("c.args.all(a, a.startsWith('-'))"),
    ofEach('c.args == []'),
    { always: { kind: 'Pod', spec: { containers } } },
  ])('is not quoted for %j, although its Secret was not read', async (expectation) => {
    const report = await onCluster([checkOf([expectation])], [secret, healthy])
    expect(resultsOf(report)).toMatchObject([{ verdict: 'broken' }])
    expect(JSON.stringify(report)).not.toMatch(/horse/i)
    expect(JSON.stringify(onDump([checkOf([expectation])], [healthy]))).not.toMatch(/horse/i)
  })

  test('does not hide the other fields', async () => {
    const report = await onCluster([checkOf([ofEach("c.image.split(':')[0] == 'web'")])], [healthy])
    expect(allFindings(report)[0].because.join()).toContain('is "app"')
  })
})

describe('RBAC', () => {
  const ban = { never: "can('serviceaccount:shop/web', 'get', 'secrets')" }
  const account = objectOf('ServiceAccount', 'shop/web', {}, { resourceVersion: '1' })
  const role = objectOf('Role', 'shop/reader', { rules: [{ apiGroups: [''], resources: ['secrets'], verbs: ['get'] }] })
  const binding = objectOf('RoleBinding', 'shop/reader', {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' },
    subjects: [{ kind: 'ServiceAccount', name: 'web', namespace: 'shop' }],
  })

  test('is decided from the roles and bindings', async () => {
    expect(await live(ban, [account, role])).toMatchObject({ verdict: 'held' })
    expect(await live(ban, [account, role, binding])).toMatchObject({
      violations: [{ title: 'RoleBinding shop/reader' }],
    })
  })

  test('is read with one list for each kind', async () => {
    const requests = []
    await onCluster([checkOf([ban])], [account, role, binding], {}, requests)
    expect(
      requests
        .filter((path) => path.includes('rbac'))
        .map((path) => path.split('/v1/')[1])
        .sort(),
    ).toEqual(['clusterrolebindings', 'clusterroles', 'rolebindings', 'roles'].map((name) => `${name}?limit=500`))
  })

  test('a grant that is seen counts, but its absence needs all bindings', async () => {
    expect(dumped(ban, [account, role, binding])).toMatchObject({ verdict: 'broken' })
    expect(dumped(ban, [account, binding])).toMatchObject({ verdict: 'undecided' })
    const report = await onCluster([checkOf([ban, ban])], [account, role], { denied: /clusterrolebindings/ })
    expect(resultsOf(report)).toMatchObject([undecided('no permission'), undecided('no permission')])
  })
})

describe('on a dump', () => {
  test('a violation counts, and a pass names its namespaces', () => {
    expect(dumped(PINNED, [GOOD, LATEST])).toMatchObject({ verdict: 'broken' })
    expect(dumped(PINNED, [GOOD])).toMatchObject({
      verdict: 'held',
      reason: 'this covers only pods in the namespace shop',
    })
  })

  test('a name that matches nothing in its namespaces is not reached', () =>
    expect(dumped({ always: "pods.labelled('app=wbe').all(p, ready(p))" }, [GOOD])).toMatchObject({
      verdict: 'not reached',
    }))

  test('a kind that it lacks is no pass, and hides no violation', () => {
    const expectation = { forEach: 'workload', always: 'ready(object)' }
    expect(dumped(expectation, [running('shop/web', 1)])).toMatchObject(undecided('statefulsets'))
    expect(dumped(expectation, [running('shop/web', 0)])).toMatchObject({ verdict: 'broken' })
  })

  test('an absence counts only in a namespace where the dump shows the kind', () => {
    const isNamesake = 's.metadata.name == d.metadata.name && s.metadata.namespace == d.metadata.namespace'
    const expectation = { always: `deployments.all(d, services.exists(s, ${isNamesake}))` }
    const service = (id) => objectOf('Service', id, { spec: {} })
    expect(dumped(expectation, [running('shop/web', 1), service('shop/db')])).toMatchObject({ verdict: 'broken' })
    expect(dumped(expectation, [running('shop/web', 1), service('billing/db')])).toMatchObject(
      undecided('services in the namespace shop'),
    )
  })

  const SHORT = [GOOD, podOf('shop/down', {}, false), running('shop/web', 1)]
  const inShop = "p.metadata.namespace == 'shop'"

  test.each([
    { always: "pods.labelled('app=web').ready().size() >= 2" },
    { always: "pods.labelled('app=db').ready().size() >= 2" },
    { never: "pods.labelled('app=web').size() < 3" },
    { always: `pods.labelled('app=web').filter(p, ${inShop} || ready(p)).size() >= 3` },
    { always: `pods.labelled('app=web').filter(p, !(${inShop})).size() >= 1` },
    { always: "deployments.all(d, pods.exists(p, p.metadata.name == 'db'))" },
    { always: `pods.map(p, ${inShop}).size() >= 3` },
    { always: { kind: 'Pod', status: { phase: 'Succeeded' } } },
  ])('a shortage that another namespace could fill is undecided: %j', async (expectation) => {
    expect(dumped(expectation, SHORT)).toMatchObject(undecided('pods'))
    expect(await live(expectation, SHORT, { namespace: 'shop', denied: /v1\/pods/ })).toMatchObject(undecided('pods'))
    expect(await live(expectation, SHORT)).toMatchObject({ verdict: 'broken' })
  })

  test.each([
    { always: `pods.filter(p, ${inShop}).labelled('app=web').ready().size() >= 2` },
    { always: 'deployments.all(d, pods.labelled(d).ready().size() >= 2)' },
    { forEach: 'deployments', always: 'pods.labelled(object).ready().size() >= 2' },
    { always: 'deployments.all(d, pods.all(p, ready(p)))' },
    { always: 'deployments.all(d, pods.size() <= 1)' },
    { always: 'pods.size() == 1' },
    { always: 'deployments.all(d, !(pods.size() > 1))' },
    { always: { kind: 'Pod', metadata: { namespace: 'shop' }, status: { phase: 'Succeeded' } } },
  ])('what no other namespace could change is broken: %j', (expectation) =>
    expect(dumped(expectation, SHORT)).toMatchObject({ verdict: 'broken' }),
  )

  test.each([
    "pods.labelled('app=web').filter(p, p.metadata.namespace == 'NAME').size() >= 2",
    "pods.labelled('app=web').filter(p, 'NAME' == p.metadata.namespace).size() >= 2",
    "pods.all(p, pods.exists(q, q.metadata.namespace in ['NAME'] && q.metadata.name == 'db'))",
  ])('an absence in a namespace that %s names counts only if the dump has it', (condition) => {
    const inNamespace = (name) => dumped({ always: condition.replace('NAME', name) }, [GOOD])
    expect(inNamespace('shop')).toMatchObject({ verdict: 'broken' })
    expect(inNamespace('billing')).toMatchObject(undecided('pods in the namespace billing'))
  })

  test('a masked value in one object does not hide a violation in another', () => {
    const withValue = (id, value) => podOf(id, { env: [{ name: 'A', value }] })
    const objects = [secret, withValue('shop/masked', 'correct-horse-battery'), withValue('shop/plain', 'b')]
    const always = "pods.all(p, p.spec.containers.all(c, c.env.all(e, e.value == 'a')))"
    expect(dumped({ always }, objects)).toMatchObject({ violations: [{ title: 'Pod shop/plain' }] })
  })

  test('a comparison with a masked value of another object is no violation', () => {
    const login = objectOf('Secret', 'shop/login', { data: { owner: btoa('good') } })
    const always =
      "pods.all(p, secrets.exists(s, s.metadata.namespace == p.metadata.namespace && s.data.owner == 'Z29vZA=='))"
    expect(dumped({ always }, [GOOD, login])).toMatchObject(undecided('data.owner'))
  })

  const secret = objectOf('Secret', 'shop/login', { data: { password: btoa('correct-horse-battery') } })
  const leaking = podOf('shop/web', {
    env: [{ name: 'A', value: 'correct-horse-battery' }],
    args: ['correct-horse-battery'],
  })

  test.each([
    ["secrets.all(s, s.data.password != 'YQ==')", 'undecided'],
    ["secrets.all(s, s.data['password'] == 'YQ==')", 'undecided'],
    ['secrets.all(s, s.data.all(key, s.data[key].size() > 8))', 'undecided'],
    ["secrets.all(s, s.?data.orValue({}) != {'password': 'YQ=='})", 'undecided'],
    ['secrets.all(s, !has(s.metadata.annotations))', 'undecided'],
    ['pods.all(p, !has(p.metadata.annotations))', 'held'],
    ["secrets.all(s, 'password' in s.data && has(s.data.password))", 'held'],
    ["pods.all(p, p.spec.containers.all(c, c.env.all(e, e.value != 'x')))", 'undecided'],
    ["pods.all(p, p.spec.containers.all(c, c.env.all(e, e.name != 'B')))", 'held'],
    ['pods.all(p, p.spec.containers.all(c, c.env.all(e, !has(e.value))))', 'broken'],
    ["pods.all(p, p.spec.containers.all(c, !('x' in c.args)))", 'undecided'],
    ["pods.all(p, p.spec.containers.all(c, !('x' in c.env.map(e, e.value))))", 'undecided'],
    ["pods.all(p, p.spec.containers.all(c, c.args.all(a, a != 'x')))", 'undecided'],
  ])('with masked values, %s is %s', (always, verdict) =>
    expect(dumped({ always }, [secret, leaking])).toMatchObject({ verdict }),
  )
})

describe('the command', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-audit-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  function file(name, text) {
    writeFileSync(join(folder, name), text)
    return join(folder, name)
  }
  const rules = file('rules.yaml', JSON.stringify(checkOf([PINNED])))
  const dump = file('dump.json', dumpText([GOOD, LATEST]))

  test('names the violators, and says what was not run', async () => {
    const { code, text } = await runCommand(check, rules, '--audit', '--snapshot', dump)
    expect(code).toBe(1)
    expect(text).toContain('Pod billing/bad')
    expect(text).toContain('steps and faults were not run')
  })

  test.each([
    [[], '--audit needs a cluster'],
    [['--snapshot', dump, '--runs', '3'], '--audit cannot be combined with --runs'],
    [['--snapshot', dump, '--context', 'prod'], 'both describe the cluster'],
  ])('refuses %j', (flags, message) => expect(runCommand(check, rules, '--audit', ...flags)).rejects.toThrow(message))

  test('refuses a snapshot, and an input without a Check', async () => {
    const manifests = [deploymentOf('web')]
    const snapshot = file('cluster.json', snapshotText(await snapshotFor({ 'a.yaml': manifests }, { objects: [] }), ''))
    await expect(runCommand(check, rules, '--audit', '--snapshot', snapshot)).rejects.toThrow('has no status')
    const app = file('app.yaml', JSON.stringify(manifests[0]))
    await expect(runCommand(check, app, '--audit', '--snapshot', dump)).rejects.toThrow('there is none')
  })
})
