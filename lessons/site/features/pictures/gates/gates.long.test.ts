/** The picture of a request passing the API server's gates. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { hashWorld } from '#engine/cluster/hash.ts'
import { advanceHistory, beginHistory, type History } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { typeCommand } from '../../figures/run/terminals.ts'
import type { PictureOptions } from '../picture.ts'
import { pictureData } from './data.ts'

function after(...lines: readonly string[]): History {
  let history = beginHistory('two-nodes', 1, presetWorld('two-nodes', 1)!)
  for (const line of lines) {
    const typed = typeCommand(history, line, 60_000).history
    history = advanceHistory(typed, typed.world.now + 2000)
  }
  return history
}

const draw = (history: History, options: PictureOptions = {}) =>
  structuredClone(pictureData(history.world, history, options)).data!

const verdicts = (history: History, command: string) =>
  draw(history, { command })
    .gates.map(({ verdict }) => verdict)
    .join(' ')

const RUN = 'kubectl run web --image=nginx:1.27'
const QUOTA = 'kubectl create quota few --hard=pods=1'
const RESTRICT = 'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted'
const UNKNOWN_FIELD = `echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"dta":{}}' | kubectl create -f -`

test.each([
  [[], `${RUN} --as=jane`, 'authorization', 403, ''],
  [[], UNKNOWN_FIELD, 'decoding', 400, ''],
  [[], `${RUN} -n missing`, 'mutating', 404, 'NamespaceLifecycle'],
  [[], 'kubectl create deployment Web --image=nginx:1.27', 'validation', 422, ''],
  [[RESTRICT], RUN, 'validating', 403, 'PodSecurity'],
  [[QUOTA, 'kubectl run first --image=nginx:1.27'], RUN, 'validating', 403, 'ResourceQuota'],
  [[RUN], RUN, 'storage', 409, ''],
  [[], 'kubectl get pod missing', 'storage', 404, ''],
])('after %j, %s stops at %s with the message that kubectl prints', (setup, command, phase, code, plugin) => {
  const history = after(...setup)
  const data = draw(history, { command })
  expect(data).toMatchObject({ code, plugin })
  expect(data.gates.filter(({ verdict }) => verdict === 'rejected').map((gate) => gate.phase)).toEqual([phase])
  expect(data.message).not.toBe('')
  expect(typeCommand(history, command, 60_000).output).toContain(data.message)
})

test('an unknown token stops at authentication', () => {
  const history = after('kubectl config set-credentials stranger --token=wrong')
  expect(verdicts(history, 'kubectl get pods --user=stranger')).toBe(
    'rejected unreached unreached unreached unreached unreached',
  )
})

test('a write passes every gate, and a read skips admission and validation', () => {
  expect(verdicts(after(), RUN)).toBe('passed passed changed passed passed passed')
  expect(verdicts(after(), 'kubectl get pods')).toBe('passed passed skipped skipped skipped passed')
})

test.each([
  ['kubectl auth can-i get pods', 'unchanged', false],
  ['kubectl create token default', 'unchanged', false],
  [`kubectl patch deployment web -p '{}'`, 'unchanged', true],
  ['kubectl scale deployment web --replicas=2', 'written', true],
  ['kubectl delete deployment web', 'written', true],
  ['kubectl delete deployment web --dry-run=server', 'dryRun', true],
])('the effect of %s on etcd is %s', (command, effect, showsEtcd) => {
  const data = draw(after('kubectl create deployment web --image=nginx:1.27'), { command })
  expect([data.effect, data.gates.some(({ phase }) => phase === 'storage')]).toEqual([effect, showsEtcd])
})

test('a gate names the binding that allows the request, and the fields that a plugin has set', () => {
  const { gates } = draw(after('kubectl create rolebinding jane --clusterrole=edit --user=jane'), {
    command: `${RUN} --as=jane`,
  })
  expect(gates[1]!.findings).toEqual([{ type: 'grant', binding: 'RoleBinding jane', role: 'ClusterRole edit' }])
  expect(gates[2]!.findings).toContainEqual({
    type: 'changes',
    plugin: 'ServiceAccount',
    changes: expect.arrayContaining([{ field: 'serviceAccountName', value: 'default' }]),
  })
})

test('the gates after a mutating policy are still followed', () => {
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['CREATE'] }]
  const mutation = {
    patchType: 'ApplyConfiguration',
    applyConfiguration: { expression: 'Object{metadata: Object.metadata{labels: {"team": "shop"}}}' },
  }
  const create = (kind: string, spec: object) =>
    `echo '${JSON.stringify({ apiVersion: 'admissionregistration.k8s.io/v1', kind, metadata: { name: 'team' }, spec })}' | kubectl create -f -`
  const history = after(
    create('MutatingAdmissionPolicy', {
      matchConstraints: { resourceRules: rules },
      reinvocationPolicy: 'Never',
      mutations: [mutation],
    }),
    create('MutatingAdmissionPolicyBinding', { policyName: 'team' }),
  )
  expect(verdicts(history, 'kubectl create configmap a')).toBe('passed passed changed passed passed passed')
})

test('without a command it replays the last one, with the requests of controllers', () => {
  const history = after(QUOTA, 'kubectl create deployment web --image=nginx:1.27 --replicas=2')
  const hash = hashWorld(history.world)
  expect(draw(history)).toMatchObject({ action: 'create deployments', code: 201 })
  expect(draw(history, { resource: 'pods' })).toMatchObject({
    user: 'system:serviceaccount:kube-system:replicaset-controller',
    plugin: 'ResourceQuota',
  })
  expect(hashWorld(history.world)).toBe(hash)
})

test('a command without a request draws nothing', () => {
  expect(draw(after('echo hello'))).toBeUndefined()
})

test('the option `gates` draws plugins with their objects, unless the request stops elsewhere', () => {
  const history = after('kubectl create quota cpu --hard=requests.cpu=600m')
  const options = { gates: 'LimitRanger,ResourceQuota', fields: 'spec.serviceAccountName' }
  const { gates, sent } = draw(history, { ...options, command: RUN })
  expect(gates).toMatchObject([
    { plugin: 'LimitRanger', verdict: 'passed', cards: [{ kind: 'LimitRange', name: '' }] },
    { plugin: 'ResourceQuota', verdict: 'rejected', cards: [{ name: 'cpu', quota: { hard: 600, used: 0 } }] },
    { phase: 'storage', verdict: 'unreached' },
  ])
  expect(sent!.fields).toEqual([{ field: 'serviceAccountName', sent: undefined, admitted: 'default' }])
  const forbidden = draw(history, { ...options, command: `${RUN} --as=jane` })
  expect(forbidden.gates[1]).toMatchObject({ phase: 'authorization', verdict: 'rejected' })
})

test('the option `gates` refuses a name that no request can pass, and draws etcd once', () => {
  const history = after()
  expect(() => draw(history, { command: RUN, gates: 'constructor' })).toThrow('cannot list "constructor"')
  const { gates } = draw(history, { command: RUN, gates: 'storage, validating,validating' })
  expect(gates.map(({ phase }) => phase)).toEqual(['validating', 'storage'])
})

test('authorization consults ClusterRoleBindings too', () => {
  const history = after('kubectl create clusterrolebinding viewers --clusterrole=view --user=jane')
  const { gates } = draw(history, { command: 'kubectl get pods --as=jane', gates: 'authorization' })
  expect(gates[0]).toMatchObject({ verdict: 'passed', cards: [{ kind: 'ClusterRoleBinding', name: 'viewers' }] })
})

test('the CPU of a sent Pod is counted as a quota counts it, with its init containers', () => {
  const init = { name: 'init', image: 'busybox', resources: { requests: { cpu: '300m' } } }
  const command = `${RUN} --overrides='${JSON.stringify({ spec: { initContainers: [init] } })}'`
  expect(draw(after(), { command, gates: 'ResourceQuota', fields: '' }).sent!.cpu).toBe(300)
})
