/** `why`, the checker and a Check explain with the same code, so they propose the same edit for the same fault. */

import { expect, test } from 'vitest'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { diagnose } from '../../engine/diagnosis/diagnose.ts'
import { remedyFinder } from '../../engine/diagnosis/remedies/remedy.ts'
import { cluster } from '../../engine/index.ts'
import { parseYaml } from '../../engine/std/yaml.ts'
import { checkFiles } from '../helpers/check-files.ts'

const base = cluster({ nodes: 1, addOns: ['kube-network-policies'] })

const object = (apiVersion, kind, name, spec) => ({ apiVersion, kind, metadata: { name }, spec })
const selecting = (app) => ({ matchLabels: { app } })

function deployment(name, container, { labels = {}, selector = { app: name }, podSpec = {} } = {}) {
  const spec = { containers: [{ name: 'main', ...container }], terminationGracePeriodSeconds: 1, ...podSpec }
  const template = { metadata: { labels: { ...selector, ...labels } }, spec }
  return object('apps/v1', 'Deployment', name, { selector: { matchLabels: selector }, template })
}

function web(url = 'http://api:81', podSpec = {}) {
  const command = ['sh', '-c', 'while true; do wget -qO- -T 2 $API_URL; sleep 20; done']
  const container = { image: 'busybox:1.37', command, env: [{ name: 'API_URL', value: url }] }
  return deployment('web', container, { labels: { version: 'v1' }, podSpec })
}

const NGINX = { image: 'nginx:1.28', ports: [{ containerPort: 80 }] }
const service = (name = 'api') =>
  object('v1', 'Service', name, { selector: { app: 'api' }, ports: [{ port: 81, targetPort: 80 }] })
const API = [deployment('api', NGINX), service()]
const policy = (type, rules, podSelector = {}) =>
  object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', {
    podSelector,
    policyTypes: [type],
    [type.toLowerCase()]: rules,
  })
const DNS_RULE = { ports: [{ port: 53, protocol: 'UDP' }] }

const yamlOf = (objects) => objects.map((one) => JSON.stringify(one)).join('\n---\n')

const CHECK = object('kubefold/v1', 'Check', 'calls', {
  cluster: 'one-node',
  runs: 1,
  expect: [{ always: "reaches('app=web', 'api:81')" }],
})

const LINTS = ['blocked-connection', 'blocked-dns', 'unknown-service-address']

async function fixOfChecker(objects, ...flags) {
  const report = await checkFiles({ 'app.yaml': yamlOf(objects) }, 'app.yaml', ...flags)
  const rules = objects.includes(CHECK) ? ['check-broken'] : LINTS
  const finding = allFindings(report).findLast(({ rule }) => rules.includes(rule))
  // If the edit only uncovers a second denial, the Check is still broken with it, and lists it as tried.
  return finding?.fix ?? finding?.because.find((line) => line.startsWith('Tried, but'))
}

/** The edits of the fix that `why` has tried. */
function editsOfWhy(objects) {
  const it = base.fork()
  expect(it.run(`cat > app.yaml <<'END'\n${yamlOf(objects)}\nEND\nkubectl apply -f app.yaml`).code).toBe(0)
  it.advance('45s')
  const world = it.world()
  const subject = { type: 'cluster' }
  const { verdict, commands } = remedyFinder(world, subject)(diagnose(world, subject)[0])
  return { verdict, edits: commands.flatMap(({ action }) => action.edits ?? action) }
}

const yamlIn = (fix) => parseYaml(/`(\{.*?)`/.exec(fix)[1]).value

test.each([
  ['ingress to a namespace', policy('Ingress'), 'add'],
  ['ingress to the workload', policy('Ingress', [{ ports: [{ port: 81 }] }], selecting('api')), 'set'],
  ['egress from a namespace', policy('Egress', [DNS_RULE]), 'add'],
  ['egress from the workload', policy('Egress', [DNS_RULE], selecting('web')), 'set'],
  ['DNS and all other egress', policy('Egress'), 'add', true],
  ['DNS alone', policy('Egress', [{ to: [{ podSelector: selecting('api') }] }]), 'set'],
])('a policy that blocks %s', async (_title, blocking, type, hasFurtherCause = false) => {
  const objects = [web(), ...API, blocking]
  const { verdict, edits } = editsOfWhy(objects)
  expect([verdict, edits.map((edit) => edit.type)]).toEqual([hasFurtherCause ? 'cause-removed' : 'cured', [type]])
  const added = edits[0].object ?? edits[0].value
  expect(yamlIn(await fixOfChecker(objects, '--static'))).toEqual(added)
  expect(yamlIn(await fixOfChecker([...objects, CHECK]))).toEqual(added)
  expect(JSON.stringify(added)).not.toContain('version')
})

test('neither proposes a policy that would admit another workload too', async () => {
  const worker = deployment('worker', NGINX, { selector: { app: 'web', role: 'worker' } })
  const objects = [web(), ...API, worker, policy('Ingress')]
  expect(editsOfWhy(objects)).toEqual({ verdict: 'failed', edits: [] })
  expect(await fixOfChecker(objects, '--static')).toContain(
    'would also open the connection from Deployment default/worker to Deployment default/api',
  )
})

test.each([
  ['a misspelt host', [web('http://apii:81'), ...API], 'Did you mean "api"?', 'http://api:81'],
  ['the name of a workload', [web(), API[0], service('backend')], 'Did you mean "backend"?', 'http://backend:81'],
  [
    'a host without its namespace',
    [web('http://api.svc.cluster.local:81'), ...API],
    'Did you mean "api.default.svc.cluster.local"?',
    'http://api.default.svc.cluster.local:81',
  ],
  ['the targetPort in an address', [web('http://api:80'), ...API], 'Use port 81.', 'http://api:81'],
  [
    "the node's DNS server",
    [web(undefined, { dnsPolicy: 'Default' }), ...API],
    'Set dnsPolicy: ClusterFirst.',
    'ClusterFirst',
  ],
])('%s', async (_title, objects, fix, value) => {
  expect(editsOfWhy(objects)).toMatchObject({ verdict: 'cured', edits: [{ value }] })
  expect(await fixOfChecker(objects, '--static')).toContain(fix)
})
