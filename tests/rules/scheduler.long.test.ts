/** Rules of the scheduler's filters and scores, and of the changes after which it retries a Pod. */
import { describe, expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import {
  inZone,
  ON_NODE_1,
  object,
  output,
  place,
  placeAfter,
  placementOf,
  pod,
  twoZones,
  workload,
  ZONE,
} from './fixtures.ts'

const WEB = { app: 'web' }
const NODE = /^node-\d$/

const webOn = (nodeName, name = `web-${nodeName}`, shape = {}) => pod(name, { labels: WEB, nodeName, ...shape })
const required = (value) => ({ requiredDuringSchedulingIgnoredDuringExecution: value })
const preferred = (...value) => ({ preferredDuringSchedulingIgnoredDuringExecution: value })
const cpu = (amount) => ({ container: { resources: { requests: { cpu: amount } } } })

describe('topology spread constraints', () => {
  const constraint = { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule' }
  const spread = (fields = {}, shape = {}) =>
    pod('p', {
      labels: WEB,
      topologySpreadConstraints: [{ ...constraint, labelSelector: { matchLabels: WEB }, ...fields }],
      ...shape,
    })
  const SKEWED = /didn't match pod topology spread constraints/
  const IGNORE_AFFINITY = { nodeAffinityPolicy: 'Ignore' }

  test.each([
    [2, NODE],
    [3, SKEWED],
  ])('the global minimum is zero only with fewer domains than minDomains: 2 of %i', (minDomains, expected) => {
    expect(place(twoZones(), webOn('node-1'), webOn('node-2'), spread({ minDomains }))).toMatch(expected)
  })

  test.each([
    ['nodes that the Pod does not select are no domains', {}, {}, NODE],
    ['they are with nodeAffinityPolicy: Ignore', IGNORE_AFFINITY, {}, SKEWED],
    ['the skew may equal maxSkew', { ...IGNORE_AFFINITY, maxSkew: 2 }, {}, NODE],
    ['a Pod that its selector does not match adds no skew', IGNORE_AFFINITY, { labels: {} }, NODE],
    [
      'matchLabelKeys narrows the selector',
      { ...IGNORE_AFFINITY, matchLabelKeys: ['v'] },
      { labels: { ...WEB, v: '2' } },
      NODE,
    ],
  ])('%s', (_rule, fields, shape, expected) => {
    expect(place(twoZones(), webOn('node-1'), spread(fields, { ...ON_NODE_1, ...shape }))).toMatch(expected)
  })

  test.each([
    ['Ignore', SKEWED],
    ['Honor', NODE],
  ])('nodeTaintsPolicy: %s decides whether a tainted node is a domain', (nodeTaintsPolicy, expected) => {
    const cluster = twoZones()
    output(cluster, 'kubectl taint node node-2 a=b:NoSchedule')
    expect(place(cluster, webOn('node-1'), spread({ nodeTaintsPolicy }))).toMatch(expected)
  })

  test.each([
    'kubectl delete pod web-node-1',
    'kubectl label pod web-node-1 app-',
    `kubectl run more --image=nginx -l app=web --overrides='{"spec":{"nodeName":"node-2"}}'`,
    `kubectl label node node-2 ${ZONE}=a --overwrite`,
    `kubectl label node node-2 ${ZONE}-`,
    'kubectl delete node node-2',
  ])('the Pod is retried after `%s`', (line) => {
    const cluster = twoZones()
    expect(place(cluster, webOn('node-1'), spread(IGNORE_AFFINITY, ON_NODE_1))).toMatch(SKEWED)
    expect(placeAfter(cluster, line)).toBe('node-1')
  })

  test('a node needs the topology key, and the Pod is retried when one gets it', () => {
    const cluster = twoZones()
    expect(place(cluster, spread({ topologyKey: 'rack' }))).toMatch('missing required label')
    expect(placeAfter(cluster, 'kubectl label node node-2 rack=1')).toBe('node-2')
  })

  test.each([ZONE, 'kubernetes.io/hostname'])('ScheduleAnyway prefers the emptier domain of %s', (topologyKey) => {
    const busy = pod('busy', { nodeName: 'node-2', ...cpu(1) })
    const soft = spread({ topologyKey, whenUnsatisfiable: 'ScheduleAnyway' })
    expect(place(twoZones(), busy, webOn('node-1'), soft)).toBe('node-2')
  })

  test('ScheduleAnyway prefers a node with the topology key, however many Pods it has', () => {
    const cluster = twoZones()
    output(cluster, `kubectl label node node-2 ${ZONE}-`)
    expect(place(cluster, webOn('node-1'), spread({ whenUnsatisfiable: 'ScheduleAnyway' }))).toBe('node-1')
  })
})

describe('inter-Pod affinity', () => {
  const term = (fields = {}) => ({ topologyKey: ZONE, labelSelector: { matchLabels: WEB }, ...fields })
  const near = (fields) => ({ affinity: { podAffinity: required([term(fields)]) } })
  const apart = { affinity: { podAntiAffinity: required([term()]) } }
  const weighted = (kind) => ({ affinity: { [kind]: preferred({ weight: 10, podAffinityTerm: term() }) } })
  const NO_MATCH = /didn't match pod affinity rules/

  test('the first Pod of a group may satisfy its own term, and later ones must join it', () => {
    expect(place(twoZones(), pod('p', { labels: WEB, ...near() }))).toMatch(NODE)
    expect(place(twoZones(), pod('p', { labels: WEB, ...near({ topologyKey: 'rack' }) }))).toMatch(NO_MATCH)
    expect(place(twoZones(), webOn('node-2'), pod('p', { labels: WEB, ...near(), ...ON_NODE_1 }))).toMatch(NO_MATCH)
  })

  test.each([
    [{}, NO_MATCH],
    [{ namespaces: ['kube-public'] }, 'node-2'],
    [{ namespaceSelector: {} }, 'node-2'],
    [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-public' } } }, 'node-2'],
    [{ namespaceSelector: { matchLabels: { team: 'a' } } }, NO_MATCH],
  ])('a term sees another namespace only if it selects it: %j', (fields, expected) => {
    const other = webOn('node-2', 'web', { metadata: { namespace: 'kube-public' } })
    expect(place(twoZones(), other, pod('p', near(fields)))).toMatch(expected)
  })

  test('a Pod is retried when a matching Pod appears or gets its label, or its node gets the topology key', () => {
    expect(place(twoZones(), pod('p', near()), webOn('node-2'))).toBe('node-2')
    const cluster = twoZones()
    expect(place(cluster, pod('other', { nodeName: 'node-2' }), pod('p', near()))).toMatch(NO_MATCH)
    expect(placeAfter(cluster, 'kubectl label pod other app=web')).toBe('node-2')
    const racks = twoZones()
    expect(place(racks, webOn('node-2'), pod('p', near({ topologyKey: 'rack' })))).toMatch(NO_MATCH)
    expect(placeAfter(racks, 'kubectl label node node-2 rack=1')).toBe('node-2')
  })

  test.each([
    'kubectl delete pod web-node-1',
    'kubectl label pod web-node-1 app-',
    `kubectl label node node-1 ${ZONE}-`,
  ])('a Pod with anti-affinity is retried after `%s`', (line) => {
    const cluster = twoZones()
    expect(place(cluster, webOn('node-1'), webOn('node-2'), pod('p', apart))).toMatch("didn't match pod anti-affinity")
    expect(placeAfter(cluster, line)).toBe('node-1')
  })

  test.each(['kubectl delete pod guard', 'kubectl label pod p app-'])(
    'the anti-affinity of a running Pod repels new Pods until `%s`',
    (line) => {
      const cluster = twoZones()
      const guard = pod('guard', { nodeName: 'node-1', ...apart })
      expect(place(cluster, guard, pod('p', { labels: WEB, ...ON_NODE_1 }))).toMatch('existing pods anti-affinity')
      expect(placeAfter(cluster, line)).toBe('node-1')
    },
  )

  test.each([
    ['its preferred affinity', { labels: WEB }, weighted('podAffinity'), 'node-1'],
    ['its preferred anti-affinity', { labels: WEB }, weighted('podAntiAffinity'), 'node-2'],
    ['the preferred affinity of a running Pod', weighted('podAffinity'), { labels: WEB }, 'node-1'],
    ['the required affinity of a running Pod', near(), { labels: WEB }, 'node-1'],
    ['the preferred anti-affinity of a running Pod', weighted('podAntiAffinity'), { labels: WEB }, 'node-2'],
  ])('a Pod goes to the busier node because of %s', (_rule, running, shape, nodeName) => {
    const others = [pod('busy', { nodeName, ...cpu(1) }), pod('running', { nodeName: 'node-1', ...running })]
    expect(place(twoZones(), ...others, pod('p', shape))).toBe(nodeName)
  })
})

describe('node affinity', () => {
  const withTerms = (...nodeSelectorTerms) => pod('p', { affinity: { nodeAffinity: required({ nodeSelectorTerms }) } })
  const named = (operator, name) => ({ key: 'metadata.name', operator, values: [name] })
  const NO_MATCH = /didn't match Pod's node affinity/

  test.each([
    ['size', 'Gt', ['4'], NODE],
    ['size', 'Gt', ['5'], NO_MATCH],
    ['size', 'Lt', ['6'], NODE],
    ['size', 'Lt', ['5'], NO_MATCH],
    ['real', 'Gt', ['1'], NO_MATCH],
    ['size', 'NotIn', ['4'], NODE],
    ['size', 'NotIn', ['5'], NO_MATCH],
    ['other', 'NotIn', ['5'], NODE],
    ['size', 'Exists', undefined, NODE],
    ['other', 'Exists', undefined, NO_MATCH],
    ['size', 'DoesNotExist', undefined, NO_MATCH],
  ])('against size=5 and real=1.5: %s %s %j', (key, operator, values, expected) => {
    const cluster = newCluster({ nodes: [{ labels: { size: '5', real: '1.5' } }] })
    expect(place(cluster, withTerms({ matchExpressions: [{ key, operator, values }] }))).toMatch(expected)
  })

  test('an empty term matches no node, terms are ORed, and their parts are ANDed', () => {
    const [zoneA] = inZone('a').nodeSelectorTerms
    expect(place(twoZones(), withTerms({}))).toMatch(NO_MATCH)
    expect(place(twoZones(), withTerms({ matchFields: [named('In', 'gone')] }, zoneA))).toBe('node-1')
    expect(place(twoZones(), withTerms({ ...zoneA, matchFields: [named('In', 'node-2')] }))).toMatch(NO_MATCH)
    expect(place(twoZones(), withTerms({ matchFields: [named('NotIn', 'node-1')] }))).toBe('node-2')
    const both = { matchFields: [named('In', 'node-1'), named('In', 'node-2')] }
    expect(place(twoZones(), withTerms(both))).toMatch('pod affinity terms conflict')
  })

  test('the heavier preference wins over free resources', () => {
    const prefer = (zone, weight) => ({ weight, preference: inZone(zone).nodeSelectorTerms[0] })
    const affinity = { nodeAffinity: preferred(prefer('a', 10), prefer('b', 50)) }
    expect(place(twoZones(), pod('busy', { nodeName: 'node-2', ...cpu(1) }), pod('p', { affinity }))).toBe('node-2')
  })
})

describe('taints, ports and resources', () => {
  const UNTOLERATED = /untolerated taint/

  test.each([
    [{ key: 'a', value: 'b' }, NODE],
    [{ key: 'a', value: 'c' }, UNTOLERATED],
    [{ key: 'x', value: 'b' }, UNTOLERATED],
    [{ key: 'a', operator: 'Equal', value: 'b', effect: 'NoSchedule' }, NODE],
    [{ key: 'a', operator: 'Exists', effect: 'NoExecute' }, UNTOLERATED],
    [{ operator: 'Exists' }, NODE],
  ])('the taint a=b:NoSchedule and the toleration %j', (toleration, expected) => {
    const cluster = newCluster({ nodes: [{ taints: ['a=b:NoSchedule'] }] })
    expect(place(cluster, pod('p', { tolerations: [toleration] }))).toMatch(expected)
  })

  test.each([
    'kubectl taint node node-1 a-',
    `kubectl patch pod p --type=json -p '[{"op":"add","path":"/spec/tolerations/-","value":{"operator":"Exists"}}]'`,
  ])('a Pod that a taint kept out is retried after `%s`', (line) => {
    const cluster = newCluster({ nodes: [{ taints: ['a=b:NoSchedule'] }] })
    expect(place(cluster, pod('p'))).toMatch(UNTOLERATED)
    expect(placeAfter(cluster, line)).toBe('node-1')
  })

  test.each([
    [[], 'node-1'],
    [[{ key: 'a', operator: 'Exists', effect: 'NoSchedule' }], 'node-1'],
    [[{ key: 'a', operator: 'Exists', effect: 'PreferNoSchedule' }], 'node-2'],
    [[{ key: 'a', operator: 'Exists' }], 'node-2'],
  ])('PreferNoSchedule outweighs free resources unless it is tolerated: %j', (tolerations, expected) => {
    const cluster = twoZones()
    output(cluster, 'kubectl taint node node-2 a=b:PreferNoSchedule')
    expect(place(cluster, pod('busy', { nodeName: 'node-1', ...cpu(1) }), pod('p', { tolerations }))).toBe(expected)
  })

  const hostPort = (fields) => ({
    container: { ports: [{ containerPort: 80, hostPort: 80, ...fields }] },
    ...ON_NODE_1,
  })
  const IN_USE = /didn't have free ports/

  test.each([
    [{}, { hostPort: 81 }, NODE],
    [{}, { protocol: 'UDP' }, NODE],
    [{}, { hostIP: '127.0.0.1' }, IN_USE],
    [{ hostIP: '127.0.0.1' }, {}, IN_USE],
    [{ hostIP: '127.0.0.1' }, { hostIP: '127.0.0.1' }, IN_USE],
    [{ hostIP: '127.0.0.1' }, { hostIP: '127.0.0.2' }, NODE],
  ])('host ports conflict by number, protocol and address: %j and %j', (first, second, expected) => {
    const cluster = twoZones()
    expect(place(cluster, pod('first', hostPort(first)), pod('p', hostPort(second)))).toMatch(expected)
    expect(placeAfter(cluster, 'kubectl delete pod first')).toBe('node-1')
  })

  test.each(['ephemeral-storage', 'example.com/gpu'])('a request for %s may equal what is free', (name) => {
    const start = () => newCluster({ nodes: [{ resources: { 'example.com/gpu': 2 } }] })
    const all = start().get('node', 'node-1').status.allocatable[name]
    const asking = (podName, amount) => pod(podName, { container: { resources: { limits: { [name]: amount } } } })
    const cluster = start()
    expect(place(cluster, asking('p', all), asking('second', '1'))).toBe('node-1')
    expect(placementOf(cluster, 'second')).toMatch(`Insufficient ${name}`)
  })
})

describe('preemption', () => {
  const gpus = (count) => ({ container: { resources: { limits: { 'example.com/gpu': count } } } })
  const priority = (value, fields) => object('scheduling.k8s.io/v1', 'PriorityClass', `p${value}`, { value, ...fields })
  const running = (name, nodeName, value, amount, labels = {}) =>
    pod(name, { nodeName, priorityClassName: `p${value}`, labels, ...gpus(amount) })

  /** The Pods that are preempted for a Pod of priority 5 that needs 3 GPUs. */
  function victimsAmong(pods, ...others) {
    const cluster = twoZones()
    cluster.apply([1, 2, 5].map((value) => priority(value)))
    place(cluster, ...pods, ...others, pod('p', { priorityClassName: 'p5', ...gpus(3) }))
    return pods.map(({ metadata }) => metadata.name).filter((name) => !cluster.get('pod', name))
  }

  test('a Pod of equal priority is never a victim', () => {
    expect(victimsAmong([running('a', 'node-1', 5, 2), running('b', 'node-2', 5, 2)])).toEqual([])
  })

  test('as many Pods as possible are reprieved, the most important first', () => {
    const pods = [running('a', 'node-1', 1, 1), running('b', 'node-1', 2, 1), running('c', 'node-2', 5, 2)]
    expect(victimsAmong(pods)).toEqual(['a'])
  })

  test('of two Pods of equal priority, the older one is reprieved', () => {
    const pods = [running('b', 'node-1', 1, 1), running('a', 'node-1', 1, 1), running('c', 'node-2', 5, 2)]
    expect(victimsAmong(pods)).toEqual(['a'])
  })

  test('the node whose most important victim has the lowest priority is chosen', () => {
    const pods = [running('a', 'node-1', 1, 2), running('b', 'node-1', 1, 2), running('c', 'node-2', 2, 2)]
    expect(victimsAmong(pods)).toEqual(['a', 'b'])
  })

  test('then the node with fewer victims', () => {
    const pods = [running('c', 'node-2', 1, 2), running('a', 'node-1', 1, 2), running('b', 'node-1', 1, 2)]
    expect(victimsAmong(pods)).toEqual(['c'])
  })

  test.each(['node-1', 'node-2'])('then the node whose victim started last: %s', (nodeName) => {
    const other = nodeName === 'node-1' ? 'node-2' : 'node-1'
    expect(victimsAmong([running('old', other, 1, 2), running('new', nodeName, 1, 2)])).toEqual(['new'])
  })

  test.each([
    [1, ['b']],
    [0, ['a']],
  ])(
    'a PodDisruptionBudget counts before priority if it would be violated: minAvailable %i',
    (minAvailable, victims) => {
      const spec = { minAvailable, selector: { matchLabels: WEB } }
      const pods = [running('a', 'node-1', 1, 2, WEB), running('b', 'node-2', 2, 2)]
      expect(victimsAmong(pods, object('policy/v1', 'PodDisruptionBudget', 'web', { spec }), pod('idle'))).toEqual(
        victims,
      )
    },
  )

  test('preemptionPolicy: Never preempts nothing', () => {
    const waiting = pod('p', { priorityClassName: 'p5', ...ON_NODE_1, ...gpus(3) })
    const objects = [priority(1), priority(5, { preemptionPolicy: 'Never' }), running('a', 'node-1', 1, 2), waiting]
    expect(place(twoZones(), ...objects)).toMatch('not eligible due to preemptionPolicy=Never')
  })
})

test('a Pod that no node had room for is retried when a node gets more of the resource', () => {
  const cluster = newCluster({ nodes: 1 })
  const container = { resources: { limits: { 'example.com/gpu': 1 } } }
  expect(place(cluster, pod('p', { container }))).toMatch('Insufficient example.com/gpu')
  const patch = JSON.stringify({ status: { capacity: { 'example.com/gpu': '1' } } })
  output(cluster, `kubectl patch node node-1 --subresource=status -p '${patch}'`)
  cluster.advance('20s')
  expect(place(cluster)).toBe('node-1')
})

test('a new selector does not count Pods that were deleted', () => {
  const cluster = twoZones()
  cluster.apply([webOn('node-1'), webOn('node-2')])
  const avoiding = (name, labelSelector) =>
    pod(name, { affinity: { podAntiAffinity: required([{ topologyKey: ZONE, labelSelector }]) } })
  place(cluster, avoiding('p', { matchLabels: { app: 'other' } }))
  output(cluster, 'kubectl delete pod web-node-1 p')
  expect(place(cluster, avoiding('p', { matchLabels: WEB }))).toBe('node-1')
})

test('of two waiting Pods of equal priority, the one whose last attempt was earlier goes first', () => {
  const cluster = newCluster({ nodes: [{ resources: { 'example.com/gpu': 1 } }] })
  const shape = (nodeSelector) => ({ container: { resources: { limits: { 'example.com/gpu': 1 } } }, nodeSelector })
  place(cluster, pod('holder', shape()), pod('older', shape({ ready: 'true' })), pod('p', shape()))
  // The label makes the scheduler try the older Pod again, which now fails for lack of a GPU.
  placeAfter(cluster, 'kubectl label node node-1 ready=true')
  expect(placeAfter(cluster, 'kubectl delete pod holder')).toBe('node-1')
})

test.each([
  ['b', 'node-1'],
  ['c', 'untolerated taint'],
])('a toleration with the operator Equal needs the value of the taint a=b: %s', (value, expected) => {
  const cluster = twoZones()
  output(cluster, 'kubectl taint node node-1 a=b:NoSchedule')
  expect(place(cluster, pod('p', { ...ON_NODE_1, tolerations: [{ key: 'a', value }] }))).toMatch(expected)
})

test('deleted replicas do not count for a selector that is first used after their deletion', () => {
  const cluster = twoZones()
  const spreadFrom = (name, labelSelector) => {
    const constraint = {
      maxSkew: 1,
      topologyKey: ZONE,
      whenUnsatisfiable: 'DoNotSchedule',
      nodeAffinityPolicy: 'Ignore',
    }
    return pod(name, { ...ON_NODE_1, topologySpreadConstraints: [{ ...constraint, labelSelector }] })
  }
  place(
    cluster,
    workload('ReplicaSet', 'web', { replicas: 3 }, ON_NODE_1),
    spreadFrom('p', { matchLabels: { a: 'b' } }),
  )
  output(cluster, 'kubectl scale replicaset web --replicas=1 && kubectl delete pod p')
  cluster.advance('10s')
  const labelSelector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'api'] }] }
  expect(place(cluster, spreadFrom('p', labelSelector))).toBe('node-1')
})

test('a node preference still counts after one of the other nodes fills up', () => {
  const cluster = newCluster({ nodes: [{ count: 3, cpu: 4, memory: '4Gi', zones: ['a', 'b', 'c'] }] })
  const affinity = { nodeAffinity: preferred({ weight: 100, preference: inZone('a').nodeSelectorTerms[0] }) }
  cluster.apply(workload('ReplicaSet', 'web', { replicas: 3 }, { ...cpu('100m'), affinity }))
  cluster.advance('2s')
  cluster.apply(pod('full', { ...cpu('3950m'), nodeName: 'node-2' }))
  cluster.advance('2s')
  output(cluster, 'kubectl scale replicaset web --replicas=8')
  cluster.advance('2s')
  const replicas = cluster.list('pods').filter(({ metadata }) => metadata.labels?.app === 'web')
  expect(replicas.map(({ spec }) => spec.nodeName)).toEqual(Array(8).fill('node-1'))
})

test('a scheduling cycle takes one millisecond in a large cluster too', () => {
  const cluster = newCluster({ nodes: 150 })
  cluster.apply(Array.from({ length: 60 }, (_, i) => pod(`p${i}`, { labels: WEB })))
  cluster.advance(110)
  expect(
    cluster.list('pods').filter(({ metadata, spec }) => metadata.labels?.app === 'web' && spec.nodeName),
  ).toHaveLength(60)
})
