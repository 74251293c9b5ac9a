import { expect, test } from 'vitest'
import { expectSavedCheckToProve } from './fixtures.ts'
import { appOf, type Parts, risksOfType, stateRisksIn, workload } from './state-fixtures.ts'

const SERVER = { image: 'acme/etcd:1', ports: [{ containerPort: 2379 }] }
const PROBED = { ...SERVER, readinessProbe: { tcpSocket: { port: 2379 } } }
const selector = { matchLabels: { app: 'store' } }
const term = { labelSelector: selector, topologyKey: 'kubernetes.io/hostname' }
const APART = { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }
const BUDGET = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'store' },
  spec: { selector, maxUnavailable: 1 },
}

const store = ({ spec, pod = APART, container = PROBED }: Parts) =>
  workload('StatefulSet', 'store', { pod, container, spec: { replicas: 3, podManagementPolicy: 'Parallel', ...spec } })

const ON_DELETE = { updateStrategy: { type: 'OnDelete' } }

test.each([
  [[], [store({ spec: ON_DELETE }), BUDGET]],
  [['quorum-without-budget'], [store({})]],
  [['quorum-without-probe'], [store({ container: SERVER }), BUDGET]],
  [['quorum-in-one-node'], [store({ spec: ON_DELETE, pod: {} }), BUDGET]],
  [['quorum-too-few-members'], [store({ spec: { replicas: 2 } }), BUDGET]],
  [['ordered-ready'], [store({ spec: { podManagementPolicy: 'OrderedReady' } }), BUDGET]],
])('finds %j', async (types, objects) => {
  const files = appOf(...objects)
  const found = await stateRisksIn(files)
  const own = found.report.risks.map(({ type }) => type).filter((type) => /^(quorum|ordered)/.test(type))
  expect(own.toSorted()).toEqual(types)
  for (const type of types) await expectSavedCheckToProve(files, found, risksOfType(found, type)[0]!)
})

test('before v1.37, a rolling update with Parallel stops a member although another one is down', async () => {
  const config = 'apiVersion: kubefold/v1\nkind: Config\ncluster: {version: "1.36"}\n'
  const files = { ...appOf(store({}), BUDGET), 'kubefold.yaml': config }
  const found = await stateRisksIn(files)
  const [risk] = risksOfType(found, 'quorum-rolling-update')
  expect(risk).toBeDefined()
  await expectSavedCheckToProve(files, found, risk!)
})
