import { describe, expect, test } from 'vitest'
import {
  about,
  forkWith,
  fromWorkstation,
  NOTHING,
  patching,
  pod,
  request,
  SLEEPER,
  testAnswers,
  webCluster,
} from '../../../../tests/diagnosis/answers.ts'
import { manifest } from '../../../../tests/diagnosis/reports.ts'
import { diagnose } from '../../diagnose.ts'
import { sideEffectBetween } from './in-cluster.ts'

const pods = (matchLabels) => ({ podSelector: { matchLabels } })
const namespaces = (matchLabels) => ({ namespaceSelector: { matchLabels } })
const policy = (name, labels, spec) =>
  manifest('networking.k8s.io/v1', 'NetworkPolicy', name, { spec: { ...pods(labels), ...spec } })
const admitting = (...ingress) => [policy('web', { app: 'web' }, { ingress }), 2]
const DNS = { ports: [{ port: 53, protocol: 'UDP' }] }
const sending = (...egress) => [policy('box', { app: 'box' }, { policyTypes: ['Egress'], egress }), 2]
const BOX = pods({ app: 'box' })
const VISIT = request('http://web')
const FROM_SHOP = request('http://web.default', 'pod/cart -n shop')
const ADDED = expect.stringMatching(/^spec\.(?:in|e)gress\[\d\]=/)
const SERVICE_PORT = patching('service/web', {
  type: 'NodePort',
  ports: [{ name: 'http', port: 8080, targetPort: 80, nodePort: 30555 }],
})
const POLICY = about('networkpolicy/web')

testAnswers(forkWith(webCluster(), pod('cart', SLEEPER, {}, { namespace: 'shop' }), 8), [
  ['a rule that admits the client', admitting({ from: [BOX] }), VISIT, NOTHING],
  [
    'an egress rule for other Pods on any port is unrelated',
    sending(DNS, { to: [pods({ role: 'cache' })] }),
    VISIT,
    'policy-blocks-connection',
  ],
  [
    'one for other Pods on this port is a near miss',
    sending(DNS, { to: [pods({ role: 'cache' })], ports: [{ port: 80 }] }),
    VISIT,
    'policy-peer-labels-differ',
  ],
  ['so is one with a misspelt label', sending(DNS, { to: [pods({ app: 'wbe' })] }), VISIT, 'policy-peer-labels-differ'],
  [
    'an egress rule for another namespace on any port is unrelated',
    sending(DNS, { to: [namespaces({ team: 'data' })] }),
    VISIT,
    'policy-blocks-connection',
  ],
  [
    'one for another namespace on this port is a near miss',
    sending(DNS, { to: [namespaces({ team: 'data' })], ports: [{ port: 80 }] }),
    VISIT,
    'policy-namespace-labels-differ',
  ],
  [
    'so is one that names the namespace under another key',
    sending(DNS, { to: [namespaces({ name: 'default' })] }),
    VISIT,
    { missingKey: 'name' },
  ],
  [
    'and one that selects the Pod',
    sending(DNS, { to: [{ ...namespaces({ team: 'data' }), ...pods({ app: 'web' }) }] }),
    VISIT,
    { missingKey: 'team' },
  ],
  [
    'a policy without rules gets one',
    admitting(),
    VISIT,
    {
      type: 'policy-blocks-connection',
      direction: 'Ingress',
      from: 'box',
      port: '80/TCP',
      edits: [expect.stringMatching(/^spec\.ingress=.*"app":"box"/)],
    },
  ],
  [
    'a policy for the whole namespace gets a neighbour',
    [policy('deny', {}, {}), 2],
    VISIT,
    { edits: ['add NetworkPolicy/web-80-from-box'] },
  ],
  [
    'the policy that names the Pod is blamed',
    [policy('deny', {}, {}), ...admitting()],
    VISIT,
    { policy: 'web', policies: ['deny', 'web'] },
  ],
  [
    'a client outside the cluster gets no rule',
    [SERVICE_PORT, ...admitting()],
    fromWorkstation('http://node-2:30555'),
    { admission: { isFromAddress: true }, edits: [] },
  ],
  [
    'another port is not replaced',
    admitting({ from: [BOX], ports: [{ port: 443 }] }),
    VISIT,
    {
      type: 'policy-allows-other-port',
      allowed: ['443/TCP'],
      isServicePort: false,
      shows: expect.arrayContaining(['To Port: 443/TCP']),
      edits: [ADDED],
    },
  ],
  ['another protocol', admitting({ ports: [{ protocol: 'UDP' }] }), VISIT, { allowed: ['UDP'] }],
  [
    'the port of the Service is replaced by that of the Pod',
    [SERVICE_PORT, ...admitting({ from: [BOX], ports: [{ port: 8080 }] })],
    request('http://web:8080'),
    { isServicePort: true, edits: ['spec.ingress[0].ports[0].port=80', ADDED] },
  ],
  [
    'unless the rule admits everyone',
    [SERVICE_PORT, ...admitting({ ports: [{ port: 8080 }] })],
    request('http://web:8080'),
    { isServicePort: true, edits: [ADDED] },
  ],
  [
    'a range is not replaced',
    [SERVICE_PORT, ...admitting({ from: [BOX], ports: [{ port: 8080, endPort: 8090 }] })],
    request('http://web:8080'),
    { allowed: ['8080-8090/TCP'], edits: [ADDED] },
  ],
  [
    'a node port is replaced',
    [SERVICE_PORT, ...admitting({ ports: [{ port: 30555 }] })],
    request('http://web:8080'),
    { isServicePort: true, edits: ['spec.ingress[0].ports[0].port=80', ADDED] },
  ],
  [
    'unless that would open another server',
    [SERVICE_PORT, pod('admin'), policy('web', {}, { ingress: [{ ports: [{ port: 30555 }] }] }), 8],
    request('http://web:8080'),
    { edits: ['add NetworkPolicy/web-80-from-box'] },
  ],
  [
    'the name of the Service port is replaced',
    [SERVICE_PORT, ...admitting({ ports: [{ port: 'http' }] })],
    request('http://web:8080'),
    { edits: ['spec.ingress[0].ports[0].port=80', ADDED] },
  ],
  [
    'an unrelated port name is not',
    [SERVICE_PORT, ...admitting({ ports: [{ port: 'metrics' }] })],
    request('http://web:8080'),
    { edits: [ADDED] },
  ],
  [
    'a rule with another peer and another port is no near miss',
    admitting({ from: [pods({ app: 'billing' })], ports: [{ port: 443 }] }),
    VISIT,
    'policy-blocks-connection',
  ],
  [
    'a misspelt peer is corrected',
    admitting({ from: [pods({ app: 'Box' })] }),
    VISIT,
    {
      type: 'policy-peer-labels-differ',
      peer: undefined,
      edits: ['spec.ingress[0].from[0].podSelector.matchLabels={"app":"box"}', ADDED],
    },
  ],
  [
    'another peer is not',
    admitting({ from: [pods({ app: 'billing' })] }),
    VISIT,
    { type: 'policy-peer-labels-differ', edits: [ADDED] },
  ],
  [
    'the closest peer is named',
    admitting({ from: [pods({ app: 'billing' }), pods({ app: 'Box' })] }),
    VISIT,
    { peer: 'from[1]' },
  ],
  [
    'a misspelt peer is closer than another port',
    admitting({ from: [BOX], ports: [{ port: 443 }] }, { from: [pods({ app: 'Box' })] }),
    VISIT,
    'policy-peer-labels-differ',
  ],
  [
    'another port is closer than another peer',
    admitting({ from: [pods({ app: 'billing' })] }, { from: [BOX], ports: [{ port: 443 }] }),
    VISIT,
    'policy-allows-other-port',
  ],
  [
    'an address range is no near miss',
    admitting({ from: [{ ipBlock: { cidr: '192.0.2.0/24' } }] }),
    VISIT,
    'policy-blocks-connection',
  ],
  [
    'a Pod selector alone stays in its namespace',
    admitting({ from: [pods({ app: 'cart' })] }),
    FROM_SHOP,
    { type: 'policy-peer-in-other-namespace', namespace: 'shop' },
  ],
  [
    'a peer that fails both selectors is no near miss',
    admitting({ from: [pods({ app: 'billing' })] }),
    FROM_SHOP,
    'policy-blocks-connection',
  ],
  [
    'a label that the namespace lacks is replaced by its name',
    admitting({ from: [namespaces({ name: 'shop' })] }),
    FROM_SHOP,
    {
      type: 'policy-namespace-labels-differ',
      missingKey: 'name',
      edits: ['spec.ingress[0].from[0].namespaceSelector.matchLabels={"kubernetes.io/metadata.name":"shop"}', ADDED],
    },
  ],
  [
    'a label of another namespace is not',
    admitting({ from: [namespaces({ team: 'billing' })] }),
    FROM_SHOP,
    { missingKey: 'team', edits: [ADDED] },
  ],
  [
    'a peer that names the namespace is the closest',
    admitting({ from: [pods({ app: 'cart' }), namespaces({ name: 'shop' })] }),
    FROM_SHOP,
    { peer: 'from[1]' },
  ],
  [
    'a label on the Deployment is not on its Pods',
    ['kubectl label deployment web tier=front', ...sending(DNS, { to: [pods({ tier: 'front' })] })],
    VISIT,
    { type: 'policy-label-not-on-pods', at: 'Deployment/web spec.template.metadata.labels' },
  ],
  [
    'egress without DNS',
    sending({ to: [pods({ app: 'web' })] }),
    VISIT,
    {
      type: 'policy-blocks-connection',
      admission: { isDns: true },
      via: ['name-not-resolved', 'dns-server-unreachable'],
      edits: [expect.stringContaining('kube-dns')],
    },
  ],
  [
    'DNS over TCP alone',
    sending({ ports: [{ port: 53 }] }),
    VISIT,
    { type: 'policy-allows-other-port', port: '53/UDP', edits: [ADDED] },
  ],
  [
    'the rule for DNS is no near miss for other ports',
    sending(DNS),
    VISIT,
    { type: 'policy-blocks-connection', direction: 'Egress', admission: { isDns: false } },
  ],
  [
    'egress to another application is no near miss',
    sending(DNS, { to: [pods({ app: 'billing' })] }),
    VISIT,
    'policy-blocks-connection',
  ],
  [
    'unless it has the same port',
    sending(DNS, { to: [pods({ app: 'billing' })], ports: [{ port: 80 }] }),
    VISIT,
    'policy-peer-labels-differ',
  ],
  [
    'egress to another namespace is no near miss',
    sending(DNS, { to: [namespaces({ team: 'billing' })] }),
    VISIT,
    'policy-blocks-connection',
  ],
  [
    'egress to a misspelt server',
    sending(DNS, { to: [pods({ app: 'wbe' })] }),
    VISIT,
    { edits: ['spec.egress[1].to[0].podSelector.matchLabels={"app":"web"}', ADDED] },
  ],
  [
    'egress to the cluster IP and its port',
    [SERVICE_PORT, ...sending(DNS, { to: [{ ipBlock: { cidr: '10.96.0.0/12' } }], ports: [{ port: 8080 }] })],
    request('http://web:8080'),
    { isServicePort: true },
  ],
  [
    'an allowing policy with a misspelt selector',
    [policy('deny', {}, {}), policy('web', { app: 'wbe' }, { ingress: [{}] }), 2],
    VISIT,
    { type: 'policy-selector-mismatch', edits: ['spec.podSelector.matchLabels={"app":"web"}'] },
  ],
  [
    'one that would not allow the connection is not blamed',
    [policy('deny', {}, {}), policy('web', { app: 'wbe' }, {}), 2],
    VISIT,
    'policy-blocks-connection',
  ],
  [
    'without a denied connection, its selector is left to the user',
    [policy('web', { app: 'wbe' }, {})],
    POLICY,
    { type: 'policy-selector-mismatch', edits: [] },
  ],
  [
    'a policy that selects a Pod is healthy',
    admitting({ from: [namespaces({ 'kubernetes.io/metadata.name': 'shop' })] }),
    POLICY,
    NOTHING,
  ],
  [
    'a policy that selects nothing, if it is asked about',
    [policy('web', { app: 'billing' }, {})],
    POLICY,
    'policy-selects-nothing',
  ],
  [
    'in a survey it may wait for its Pods',
    [policy('web', { app: 'billing' }, {})],
    () => ({ type: 'cluster' }),
    NOTHING,
  ],
  [
    'a peer that names an unlabelled namespace',
    admitting({ from: [namespaces({ name: 'shop' })] }),
    POLICY,
    'policy-namespace-labels-differ',
  ],
  [
    'unless that namespace lacks the Pods',
    admitting({ from: [{ ...namespaces({ name: 'shop' }), ...pods({ app: 'billing' }) }] }),
    POLICY,
    NOTHING,
  ],
])

describe('the side effect of a change', () => {
  const start = forkWith(webCluster(), pod('other', SLEEPER), 5, ...admitting({ from: [pods({ app: 'Box' })] }))
  const [chain] = diagnose(start.world(), VISIT(start))
  const [misspelt] = start.get('networkpolicy', 'web').spec.ingress

  test.each([
    ['a rule for the client', admitting(misspelt, { from: [BOX] }), undefined],
    ['a rule for every Pod', admitting(misspelt, { from: [pods({})] }), 'opened'],
    ['a correction that admits all that it says', admitting({ from: [pods({})] }), undefined],
    ['a policy that isolates another Pod', [policy('other', { app: 'other' }, {})], 'closed'],
  ])('%s', (_title, steps, change) =>
    expect(sideEffectBetween(start.world(), forkWith(start, ...steps).world(), chain)?.change).toBe(change),
  )
})
