import { expect, test } from 'vitest'
import { applying } from '../../../tests/diagnosis/commands.ts'
import { cluster } from '../../index.ts'
import { diagnose } from '../diagnose.ts'
import { proposalsFor } from './proposals.ts'
import { remedyFinder } from './remedy.ts'

const base = cluster({ nodes: 1, addOns: ['ingress-controller', 'kube-network-policies'] })
base.run(`kubectl create deployment web --image=nginx:1.27 --port=80; kubectl expose deployment web --port=81 --target-port=80
kubectl run client --image=busybox:1.37 -- sleep 99999; kubectl create ingress web --class=generic --rule=shop.example/*=web:81`)
base.advance('40s')

const reference = (resource, kind, name = 'web') => ({ resource, kind, namespace: 'default', name })
const request = (url) => ({ type: 'request', url, from: reference('pods', 'Pod', 'client') })
const WEB = request('http://web:81')
const INGRESS = { type: 'object', object: reference('ingresses.networking.k8s.io', 'Ingress') }

const patch = (spec) => `kubectl patch service web --type=merge -p '${JSON.stringify({ spec })}'`
const port = (fields) => patch({ ports: [{ port: 81, targetPort: 80, ...fields }] })
const route = (backend, className = 'generic') =>
  `kubectl delete ingress web; kubectl create ingress web --class=${className} --rule=shop.example/*=${backend}`
const policy = (name, spec) =>
  applying({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name },
    spec: { podSelector: {}, ...spec },
  })
const from = (matchLabels) => ({ ingress: [{ from: [{ podSelector: { matchLabels } }] }] })
const FOR_WBE = { podSelector: { matchLabels: { app: 'wbe' } } }

function worldAfter(lines) {
  const it = base.fork()
  for (const line of lines) expect(it.run(line), line).toMatchObject({ code: 0 })
  it.advance('40s')
  return it.world()
}

test.each([
  ['a misspelt selector', [patch({ selector: { app: 'wbe' } })], WEB, /"value":\{"app":"web"\}/],
  ['another key', [patch({ selector: { app: null, name: 'web' } })], WEB, /"value":\{"app":"web"\}/],
  ['a targetPort', [port({ targetPort: 8080 })], WEB, /targetPort","value":80\}/],
  ['the name of a targetPort', [port({ targetPort: 'http' })], WEB, /targetPort","value":80\}/],
  ['a protocol', [port({ protocol: 'UDP' })], WEB, /"value":"TCP"/],
  ['no replicas', ['kubectl scale deployment web --replicas=0'], WEB, /replicas","value":1/],
  ['a backend', [route('web-svc:81')], INGRESS, /name","value":"web"/],
  ['the port of a backend', [route('web:80')], INGRESS, /"value":\{"number":81\}/],
  ['a class', [route('web:81', 'nginx')], INGRESS, /"value":"generic"/],
  [
    'a policy that denies the Ingress controller',
    [policy('deny', {})],
    INGRESS,
    /"kubernetes.io\/metadata.name":"kube-system"/,
  ],
  [
    'the selector of a policy',
    [policy('deny', {}), policy('web', { ...FOR_WBE, ...from({ run: 'client' }) })],
    WEB,
    /networkpolicy\/web .*"value":\{"app":"web"\}/,
  ],
])('the tried fix for %s', (_title, lines, subject, command) => {
  const world = worldAfter(lines)
  const { verdict, commands } = remedyFinder(world, subject)(diagnose(world, subject)[0])
  expect(commands.map(({ line }) => line).join('\n')).toMatch(command)
  expect(verdict).toMatch(/cured|cause-removed/)
})

test('a rule for a port on which the Pod does not listen fails its trial', () => {
  const world = worldAfter([policy('deny', {}), port({ targetPort: 8080 })])
  const denied = diagnose(world, WEB).find((chain) =>
    chain.some(({ cause }) => cause.type === 'policy-blocks-connection'),
  )
  expect(remedyFinder(world, WEB)(denied)).toEqual({ verdict: 'failed', commands: [] })
})

test('a corrected selector may admit every Pod that its rule names', () => {
  const world = worldAfter([policy('deny', {}), policy('web', { ...FOR_WBE, ...from({}) })])
  expect(remedyFinder(world, WEB)(diagnose(world, WEB)[0]).commands[0].line).toContain('"value":{"app":"web"}')
})

const forWeb = (rule) => policy('web', { podSelector: { matchLabels: { app: 'web' } }, ingress: [rule] })
const inNamespaces = (matchLabels) => forWeb({ from: [{ namespaceSelector: { matchLabels } }] })
const FLAGGED = 'kubectl label pod client logging=true'
const CORRECTION = /"op":"(?:add|replace)","path":"\/spec\/ingress\/0\//

test.each([
  ['a label that stands for the name of the namespace', [inNamespaces({ name: 'default' })], true],
  ['the label of another namespace', [inNamespaces({ name: 'other' })], false],
  ['a misspelt peer', [forWeb(from({ run: 'cleint' }).ingress[0])], true],
  ['a misspelt key of a flag', [FLAGGED, forWeb(from({ loging: 'true' }).ingress[0])], true],
  ['another flag', [FLAGGED, forWeb(from({ access: 'true' }).ingress[0])], false],
  ['another peer', [forWeb(from({ run: 'admin' }).ingress[0])], false],
  ["the name of the Service's port", [port({ name: 'http' }), forWeb({ ports: [{ port: 'http' }] })], true],
  ['a misspelling of that name', [port({ name: 'http' }), forWeb({ ports: [{ port: 'htpp' }] })], true],
  ['the name of another port', [port({ name: 'http' }), forWeb({ ports: [{ port: 'metrics' }] })], false],
  ['the port of the Service', [forWeb({ from: [{ podSelector: {} }], ports: [{ port: 81 }] })], true],
  ['another port', [forWeb({ from: [{ podSelector: {} }], ports: [{ port: 9090 }] })], false],
])('%s is corrected only if it is a near miss', (_title, lines, isCorrected) => {
  const world = worldAfter(lines)
  const [chain] = diagnose(world, WEB)
  const { verdict, commands } = remedyFinder(world, WEB)(chain)
  expect(verdict).toMatch(/cured|cause-removed/)
  expect(CORRECTION.test(commands[0].line), commands[0].line).toBe(isCorrected)
})

test.each([
  [
    'the selector of another application that would answer',
    [`kubectl create service clusterip api --tcp=80; kubectl set selector service api app=web,tier=api`],
    request('http://api'),
  ],
  ['a backend with an unrelated name', [route('admin:81')], INGRESS],
  ['a policy for a client without labels', [policy('deny', {}), 'kubectl label pod client run-'], WEB],
])('nothing proposes %s', (_title, lines, subject) => {
  const world = worldAfter(lines)
  expect(proposalsFor(world, diagnose(world, subject)[0])).toEqual([])
})
