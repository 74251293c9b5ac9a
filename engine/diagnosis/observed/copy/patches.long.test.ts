import { expect, test } from 'vitest'
import { object } from '../../../../tests/diagnosis/observed-objects.ts'
import {
  claim,
  examined,
  misspelt,
  misspeltSpec,
  NO_MATCH,
  SSD_NODE,
  server,
  service,
  usingClaim,
} from '../../../../tests/diagnosis/real-faults.ts'
import {
  clusterObject,
  misconfigured,
  namespace,
  node,
  pod,
  podSpec,
  READY,
  unschedulable,
  workload,
} from '../../../../tests/diagnosis/real-workloads.ts'
import '../../../parts/index.ts'
import { patchesTriedOnCopies } from './patches.ts'
import { patchesText } from './texts.ts'

function patchesFor(objects, flags = [], unread = []) {
  const { world, candidates } = examined(objects, unread)
  expect(candidates).not.toEqual([])
  return [...patchesTriedOnCopies(world, candidates, flags).values()]
}

const commandsFor = (objects, flags = []) => patchesFor(objects, flags).flatMap(({ commands }) => commands)

const requesting = (cpu) => ({ resources: { requests: { cpu } } })
const fromKey = (key) => ({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key } } }] })
const SECRET = object('v1', 'Secret', 'db', 900, { data: { password: btoa('hunter2-x9') } })
const ingress = (name) =>
  object('networking.k8s.io/v1', 'Ingress', 'shop', 900, {
    spec: { defaultBackend: { service: { name, port: { number: 80 } } } },
    status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } },
  })

const oldAndNew = (kind) =>
  workload(kind, [
    { spec: podSpec(), pods: [READY] },
    { spec: misspeltSpec(), pods: [NO_MATCH] },
  ])

test('a patch is a command for the cluster that was read', () => {
  expect(commandsFor([SSD_NODE, ...misspelt()], ['--context', "ann's"])).toEqual([
    `kubectl --context 'ann'\\''s' patch deployment/web -n shop --type=json -p '[{"op":"replace","path":"/spec/template/spec/nodeSelector/disk","value":"ssd"}]'`,
  ])
})

test.each([
  ['a selector', [...server(), service('wbe')], /service\/web .*"app":"web"/],
  ['the name of a target port', [...server(), service('web', 'main')], /targetPort","value":8080/],
  ['the backend of an Ingress', [...server(), service('web'), ingress('web-svc')], /ingress\/shop .*"value":"web"/],
  ['a rollout that is stuck halfway', [SSD_NODE, ...oldAndNew('Deployment')], /"ssd"/],
  [
    'a StatefulSet, with its stuck Pod',
    [SSD_NODE, ...oldAndNew('StatefulSet')],
    /"ssd".*; kubectl delete pod\/web-1 -n shop$/,
  ],
  ['a Pod that has never started', [SSD_NODE, pod('web', misspeltSpec(), NO_MATCH)], /"ssd".*replace --force/],
  ['a workload with a bound claim', [SSD_NODE, ...claim(), ...misspelt({}, usingClaim())], /"ssd"/],
  [
    'a workload for ARM nodes',
    [
      node('node-1', { disk: 'ssd', 'kubernetes.io/arch': 'arm64' }),
      ...misspelt({}, { nodeSelector: { disk: 'sdd', 'kubernetes.io/arch': 'arm64' } }),
    ],
    /"ssd"/,
  ],
  [
    'a CPU request',
    [
      SSD_NODE,
      ...workload('Deployment', [{ spec: podSpec(requesting('100')), pods: [unschedulable('Insufficient cpu')] }]),
    ],
    /"100m"/,
  ],
  [
    'a cordon',
    [
      node('node-1', {}, { unschedulable: true }),
      ...workload('Deployment', [{ spec: podSpec(), pods: [unschedulable('node(s) were unschedulable')] }]),
    ],
    /^kubectl uncordon node-1$/,
  ],
  [
    'the key of a Secret',
    [
      SSD_NODE,
      SECRET,
      ...workload('Deployment', [
        { spec: podSpec(fromKey('pasword')), pods: [misconfigured("couldn't find key pasword in Secret shop/db")] },
      ]),
    ],
    /"value":"password"/,
  ],
])('%s is cured', (_title, objects, expected) => {
  expect(commandsFor(objects).join('; ')).toMatch(expected)
})

const other = (spec) => pod('other', spec, READY, { namespace: 'ops' })
const REPELLING = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { labelSelector: { matchLabels: { app: 'web' } }, namespaces: ['shop'], topologyKey: 'kubernetes.io/hostname' },
      ],
    },
  },
}
const FULL_QUOTA = object('v1', 'ResourceQuota', 'pods', 900, {
  spec: { hard: { pods: '5' } },
  status: { used: { pods: '5' } },
})
const ELSEWHERE = {
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'zone', operator: 'Exists' }] }] } },
}

test.each([
  [
    'the Pods of another namespace fill the node',
    [SSD_NODE, other(podSpec(requesting('1500m'))), ...misspelt(requesting('1'))],
  ],
  [
    'the node has a taint',
    [
      node('node-1', { disk: 'ssd' }, { taints: [{ key: 'gpu', effect: 'NoSchedule' }] }),
      ...workload('Deployment', [
        { spec: misspeltSpec(), pods: [unschedulable('node(s) had untolerated taint {gpu: }')] },
      ]),
    ],
  ],
  ['a Pod there repels the new one', [SSD_NODE, namespace('ops'), other(podSpec({}, REPELLING)), ...misspelt()]],
  ['a Secret is missing too', [SSD_NODE, ...misspelt(fromKey('password'))]],
  ['the quota is used up', [SSD_NODE, FULL_QUOTA, ...misspelt()]],
  [
    'the volume is in another zone',
    [SSD_NODE, ...claim('Bound', ['ReadWriteOnce'], 'data', ELSEWHERE), ...misspelt({}, usingClaim())],
  ],
  [
    'Pod Security would refuse the new Pod',
    [SSD_NODE, namespace('shop', { 'pod-security.kubernetes.io/enforce': 'restricted' }), ...misspelt()],
  ],
  [
    'the real node lacks a label that a simulated one has',
    [SSD_NODE, ...misspelt({}, { nodeSelector: { disk: 'sdd', 'kubernetes.io/os': 'linux' } })],
  ],
])('there is no patch if %s', (_title, objects) => {
  expect(patchesFor(objects)).toEqual([])
})

test('there is no patch if the Pods of other namespaces were not read', () => {
  const { candidates } = examined([SSD_NODE, ...misspelt()])
  expect(patchesTriedOnCopies(examined([SSD_NODE, ...misspelt()], ['pods']).world, candidates, []).size).toBe(0)
})

test('there is no patch if the cause does not appear in the copy', () => {
  const { candidates } = examined([SSD_NODE, ...misspelt()])
  const { world } = examined([SSD_NODE, node('node-2', { disk: 'sdd' }), ...misspelt()])
  expect(patchesTriedOnCopies(world, candidates, []).size).toBe(0)
})

test('a PriorityClass is copied', () => {
  const urgent = clusterObject('scheduling.k8s.io/v1', 'PriorityClass', 'urgent', { value: 1000 })
  expect(commandsFor([SSD_NODE, urgent, ...misspelt({}, { priorityClassName: 'urgent' })])).toHaveLength(1)
})

test('an object that Argo CD manages gets no command', () => {
  const managed = service('wbe', 8080, { labels: { 'argocd.argoproj.io/instance': 'tea' } })
  expect(patchesFor([...server(), managed])).toMatchObject([{ manager: { tool: 'argocd' }, commands: [] }])
})

test.each(['en', 'zh-cn'])(
  'in %s, an object of a Helm release gets the command, and a note about the chart',
  (language) => {
    const patches = patchesFor([
      ...server(),
      service('wbe', 8080, { annotations: { 'meta.helm.sh/release-name': 'tea' } }),
    ])
    const text = patchesText(patches, { language, width: 400 })
    expect(text).toMatch(/`spec.selector`.*Helm release `tea`/)
    expect(text).toContain('kubectl patch service/')
  },
)

test('a Pod that has run is not deleted for the sake of a patch', () => {
  const status = { ...misconfigured("couldn't find key pasword in Secret shop/db"), phase: 'Running' }
  expect(patchesFor([SSD_NODE, SECRET, pod('web', podSpec(fromKey('pasword')), status)])).toEqual([])
})

test('there is no patch if its command would have a character that a terminal does not print', () => {
  expect(patchesFor([...server(), service('wbe')], ['--context', 'prod\u001b[2J'])).toEqual([])
})

test('a patch may remove a field', () => {
  const objects = misspelt({}, { nodeSelector: { dsik: 'ssd' } })
  expect(commandsFor([SSD_NODE, ...objects])).toEqual([expect.stringMatching(/"remove".*dsik.*"add".*disk/)])
})

test('a toleration has the value of the taint', () => {
  const reserved = node('node-1', { pool: 'gpu' }, { taints: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }] })
  const pods = [unschedulable('node(s) had untolerated taint {gpu: yes}')]
  const objects = workload('Deployment', [{ spec: podSpec({}, { nodeSelector: { pool: 'gpu' } }), pods }])
  expect(commandsFor([reserved, node('node-2'), ...objects])).toEqual([expect.stringContaining('"value":"yes"')])
})

test('the port in a rule of an Ingress is cured', () => {
  const backend = { service: { name: 'web', port: { number: 8080 } } }
  const spec = { rules: [{ http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }] }
  const objects = [...server(), service('web'), { ...ingress('web'), spec }]
  expect(commandsFor(objects)).toEqual([expect.stringContaining('{"number":80}')])
})

test('a patch of an item of a list applies only while that item is still at its index', () => {
  const [command] = commandsFor([...server(), service('web', 'main')])
  const path = '/spec/ports/0/targetPort'
  expect(JSON.parse(command.split("'")[1])).toEqual([
    { op: 'test', path, value: 'main' },
    { op: 'replace', path, value: 8080 },
  ])
})

test.each([
  ['spec.unschedulable', /drained/],
  ['spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution', /fail together/],
  ['spec.strategy.rollingUpdate.maxUnavailable', /outage/],
  ['spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.0.topologyKey', /`\.\nThe copy/],
])('the text says what a patch of %s gives up, if anything', (field, expected) => {
  const target = { resource: 'deployments.apps', kind: 'Deployment', namespace: 'shop', name: 'web' }
  const actions = [{ type: 'patch', target, edits: [{ type: 'set', target, path: field.split('.') }] }]
  expect(patchesText([{ target, actions, commands: [] }], { language: 'en', width: 400 })).toMatch(expected)
})
