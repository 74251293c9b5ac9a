/** From manifests to the causes and the text of the scenarios that are named after a fault. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { inScenario, nodePools, scenarioTable, sound, webImage } from '../../../../tests/helpers/scenario-tables.ts'
import { container, daemonSet, named, service, statefulSet, webhook } from '../../rules/fixtures.ts'

const probing = (path) => ({ httpGet: { path, port: 80 } })
const NO_PROBE = { readinessProbe: undefined }
const SINGLE = sound({ replicas: 1 })

test('a hang must fail a probe of the container that hangs', () => {
  const hung = (main, ...others) => inScenario('ContainerHang', [sound({ main }), ...others])
  return expectFindings(scenarioTable('fault-hang'), [
    ['a readinessProbe', hung({}, service())],
    [
      'a tcpSocket probe',
      hung({ readinessProbe: { tcpSocket: { port: 80 } } }, service()),
      'error undetected-hang at readinessProbe:',
    ],
    ['no probe and no Service', hung(NO_PROBE), 'warning undetected-hang at image: example.com/web:1'],
    ['a livenessProbe and no Service', hung({ ...NO_PROBE, livenessProbe: probing('/') })],
    [
      'the only replica, beside another workload',
      inScenario('ContainerHang', [sound({ replicas: 1, main: NO_PROBE }), service(), sound({ name: 'api' })]),
      'error single-replica at replicas: 1',
      'error undetected-hang at image: example.com/web:1',
    ],
  ])
})

test('a restart must not need the registry', () => {
  const [main] = sound().spec.template.spec.containers
  const pulling = container({ name: 'proxy', image: 'example.com/proxy:1', imagePullPolicy: 'Always' })
  return expectFindings(scenarioTable('fault-registry'), [
    ['IfNotPresent', inScenario('RegistryOutage', [sound()])],
    [
      'Always in the second container',
      inScenario('RegistryOutage', [sound({ podSpec: { containers: [main, pulling] } }), sound({ name: 'api' })]),
      'error restart-needs-registry at imagePullPolicy: Always',
    ],
    ['Always while the registry is up', inScenario('ContainerCrash', [sound({ main: { imagePullPolicy: 'Always' } })])],
  ])
})

test('a probe must not depend on DNS, unless the image cannot run without it', () => {
  const paths = { '/deep': { calls: ['db.example.com:80'] } }
  const withoutDns = (main, rule?) =>
    inScenario('DnsOutage', [sound({ main }), service()], webImage({ paths, ...rule }))
  const db = [
    sound({ name: 'db', main: { image: 'example.com/db:1' } }),
    named('db', service({}, { selector: { app: 'db' } })),
  ]
  const needingDb = (main) => inScenario('DnsOutage', [sound({ main }), ...db], webImage({ needs: ['db:80'] }))
  return expectFindings(scenarioTable('fault-dns'), [
    ['a readinessProbe', withoutDns({ readinessProbe: probing('/deep') }), 'error depends-on-dns at template:'],
    ['a livenessProbe', withoutDns({ livenessProbe: probing('/deep') }), 'error depends-on-dns at livenessProbe:'],
    ['only the requests of users', withoutDns({})],
    ['an image with needs', needingDb({ livenessProbe: probing('/') })],
  ])
})

test('a fault is tried on the targets that matter to the workloads', () => {
  const agent = sound({ name: 'agent', replicas: undefined }, daemonSet)
  const FOUR_NODES = nodePools({ count: 4 })
  const TAINTED_SPOT_NODE = {
    labels: { 'karpenter.sh/capacity-type': 'spot' },
    taints: [{ key: 'spot', effect: 'NoSchedule' }],
  }
  const AT_REPLICAS = 'error single-replica at replicas: 1'
  return expectFindings(scenarioTable('fault-targets'), [
    ['nodes', inScenario('drain,NodeDrain,NodeCrash,KubeletCrash', [SINGLE, agent]), AT_REPLICAS],
    ['more nodes than the line names', inScenario('NodeCrash', [sound({ replicas: 4 })], nodePools({ count: 5 }))],
    ['as many as it names', inScenario('NodeCrash', [sound({ replicas: 3 })], FOUR_NODES)],
    ['pairs of nodes', inScenario('NetworkPartition', [sound()], FOUR_NODES)],
    ['controllers', inScenario('ControllerCrash', [sound({}, statefulSet)])],
    ['Pods or nodes', inScenario('NetworkDelay', [sound()])],
    ['any node, in a cluster without spot nodes', inScenario('SpotReclaim', [SINGLE], FOUR_NODES), AT_REPLICAS],
    ['a spot node without a workload', inScenario('SpotReclaim', [SINGLE], nodePools({ count: 1 }, TAINTED_SPOT_NODE))],
    [
      'a node upgrade',
      inScenario('NodeUpgrade', [sound()], nodePools({ count: 1 })),
      'error unspread-replicas at spec:',
    ],
  ])
})

test('a webhook that keeps out its own Pods is reported at its failurePolicy', () => {
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }]
  const gate = (failurePolicy) => webhook({ rules, failurePolicy })
  const [harmless] = webhook({ name: 'audit.example.com', failurePolicy: 'Ignore' }).webhooks
  const other = { ...named('audit', gate()), webhooks: [harmless] }
  const deleted = (workload, ...webhooks) => inScenario('PodDeletion', [workload, service(), ...webhooks])
  const LOCKED_OUT = ['error single-replica at replicas: 1', 'error webhook-unavailable at failurePolicy: Fail']
  return expectFindings(scenarioTable('fault-webhooks'), [
    ['a Deployment, after another configuration', deleted(SINGLE, other, gate('Fail')), ...LOCKED_OUT],
    ['a StatefulSet', deleted(sound({ replicas: 1 }, statefulSet), gate('Fail')), ...LOCKED_OUT],
    ['two replicas', deleted(sound(), gate('Fail'))],
    ['the policy Ignore', deleted(SINGLE, gate('Ignore')), 'error single-replica at replicas: 1'],
  ])
})
