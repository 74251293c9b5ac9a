/** Dumps in the forms in which people and tools save them. */
import { describe, expect, test } from 'vitest'
import { samplePod } from '../../../../tests/helpers/sample-dump.ts'
import { formatYaml, YAML_LIMIT } from '../../../std/yaml.ts'
import { observationOfDump } from './dump.ts'

const read = (files) =>
  observationOfDump(
    Object.entries(files).map(([path, text]) => ({ path, text })),
    true,
  )
const namesIn = ({ objects }) => objects.map(({ object }) => object.metadata.name)
const json = (value) => `${JSON.stringify(value, null, 4)}\n`
const list = (items, kind = 'List', apiVersion = 'v1') => ({
  apiVersion,
  items,
  kind,
  metadata: { resourceVersion: '' },
})
const withoutKind = ({ apiVersion, kind, ...rest }) => rest
const withMetadata = (object, more) => ({ ...object, metadata: { ...object.metadata, ...more } })

const CART = samplePod('cart', 'a "quoted" text with } and ] and \\')
const TILL = samplePod('till')
const NODE = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-a', resourceVersion: '3' } }
const UNTYPED = { metadata: { name: 'cluster', resourceVersion: '5' }, spec: { audit: {} } }
const PODS = list([CART, TILL])
const NODES = list([NODE])
const PODS_OF_SHOP = { resource: 'pods', namespace: 'shop' }

describe.each([
  ['JSON', json],
  ['JSON on one line', (value) => `${JSON.stringify(value)}\n`],
  ['JSON without indentation', (value) => json(value).replace(/^ +/gm, '')],
  ['YAML', formatYaml],
  ['YAML with indented lists', (value) => formatYaml(value, { indentsLists: true })],
])('two lists in %s', (_format, print) => {
  const pods = print(PODS)
  const nodes = print(NODES)
  test.each([
    ['appended', pods + nodes],
    ['with separators', `---\n${pods}---\n${nodes}...\n`],
    ['with prompts', `me@box:~$ kubectl get pods\n${pods}[root@box ~]# kubectl get nodes\n${nodes}$ `],
    [
      'with messages',
      `Warning: deprecated\nerror: no such type\n${pods}bash: jq: command not found\n${nodes}Cluster info dumped\n`,
    ],
    ['in Markdown', `Here it is:\n\n- first\n\n\`\`\`\n${pods}\`\`\`\n\n\`\`\`\n${nodes}\`\`\``],
    ['indented as a whole', (pods + nodes).replace(/^(?=.)/gm, '    ')],
    ['from Windows', `${pods}\uFEFF${nodes}`.replaceAll('\n', '\r\n')],
    ['in colour', `\x1b[1;32m${pods}\x1b[0m${nodes}`],
    ['without the last line break', pods + nodes.trimEnd()],
  ])('%s', (_name, text) => {
    const dump = read({ 'dump.txt': text })
    expect(dump.objects).toEqual(read({ 'dump.json': json(list([CART, TILL, NODE])) }).objects)
    expect(dump).toMatchObject({
      answered: [PODS_OF_SHOP, { resource: 'nodes' }],
      unreadable: [],
      skipped: { foreign: [] },
    })
  })
})

test.each([
  ['single objects in YAML', formatYaml(CART) + formatYaml(TILL)],
  ['JSON without a line break between', JSON.stringify(CART) + JSON.stringify(TILL)],
  ['YAML and then JSON', formatYaml(CART) + json(TILL)],
  ['a bare array', json([CART, TILL])],
  ['a bare array after a prompt', `$ jq .items\n${json([CART, TILL])}`],
  ['a bare sequence', formatYaml([CART, TILL])],
  ['a bare sequence and an object', formatYaml([CART]) + formatYaml(TILL)],
  ['KYAML', `---\n${json(CART)}---\n${json(TILL)}`.replace(/"(\w+)":/g, '$1:')],
])('%s: the objects are read, but others may exist', (_name, text) => {
  const dump = read({ 'dump.txt': text })
  expect([namesIn(dump), dump.answered, dump.unreadable]).toEqual([['cart', 'till'], [], []])
})

const KIND_FIRST = `apiVersion: v1\nkind: List\nitems:\n${formatYaml([CART, TILL])}`

test.each([
  ['its kind before its items', KIND_FIRST],
  ['its kind first and no last line break', KIND_FIRST.trimEnd()],
  ['a prompt after its items', `${KIND_FIRST}$ `],
  ['a comment with a colon', KIND_FIRST.replace('kind: List', 'kind: List # from: prod')],
  ['dashes on lines of their own', KIND_FIRST.replace(/^- /gm, '-\n  ')],
  [
    'one indented dash on a line of its own',
    KIND_FIRST.replace(/(?<=\n- .*)\n- /s, '\n-\n  ').replace(/^(?=[- ])/gm, '  '),
  ],
])('a YAML list with %s is whole', (_name, text) => {
  const dump = read({ 'a.yaml': text })
  expect([namesIn(dump), dump.answered, dump.unreadable]).toEqual([['cart', 'till'], [PODS_OF_SHOP], []])
})

test('an item may refer to an anchor in another', () => {
  const item = (name, status) => `- {apiVersion: v1, kind: Node, metadata: {name: ${name}}, status: ${status}}\n`
  const text = `apiVersion: v1\nitems:\n${item('a', '&up {phase: Running}')}${item('b', '*up')}kind: List\n`
  expect(read({ 'a.yaml': text })).toMatchObject({
    objects: [{}, { object: { status: { phase: 'Running' } } }],
    unreadable: [],
  })
})

test('YAML that redaction has made invalid is read, but other repeated keys are damage', () => {
  const engine = (address) =>
    `- apiVersion: example.com/v1\n  kind: Engine\n  metadata:\n    name: a\n  status:\n    ip: ${address}\n    tcp://${address}: 1\n    tcp://${address}: 2\n`
  expect(read({ 'a.yaml': engine('***HIDDEN***') }).objects).toMatchObject([{ object: { status: { ip: 'REDACTED' } } }])
  expect(() => read({ 'a.yaml': engine('10.0.0.1') })).toThrow('is not valid YAML')
})

test('the limit on the length of YAML holds for an item, and not for its list', () => {
  const node = (name, length) =>
    `- apiVersion: v1\n  kind: Node\n  metadata:\n    name: ${name}\n  status: {}\n  x: ${'x'.repeat(length)}\n`
  const text = `apiVersion: v1\nitems:\n${node('a', YAML_LIMIT / 2)}${node('b', YAML_LIMIT / 2)}${node('c', YAML_LIMIT)}kind: List\n`
  const dump = read({ 'a.yaml': text })
  expect([namesIn(dump), dump.answered, dump.unreadable.length]).toEqual([['a', 'b'], [], 1])
})

describe('the path of a file', () => {
  const BARE = withoutKind(CART)
  test.each([
    ['b/cluster-resources/pods/shop.json', [BARE]],
    ['pods.json', { metadata: {}, items: [BARE] }],
    ['any.json', list([BARE], 'PodList')],
  ])('items without a kind are Pods in %s', (path, value) =>
    expect(read({ [path]: json(value) })).toMatchObject({ objects: [{ resource: 'pods' }], answered: [PODS_OF_SHOP] }),
  )

  test('the kind of an item outranks that of its file', () =>
    expect(read({ 'pods.json': json([NODE]) }).objects).toMatchObject([{ resource: 'nodes' }]))

  test('the selfLink of an item shows that its version was removed', () => {
    const old = {
      metadata: { name: 'entry', selfLink: '/apis/extensions/v1beta1/namespaces/shop/ingresses/entry' },
      spec: {},
    }
    const dump = read({ 'a.json': json(NODE), 'b/cluster-resources/ingress/shop.json': json([old]) })
    expect(dump).toMatchObject({
      objects: [{}],
      answered: [],
      unreadable: [],
      skipped: { damages: [{ isOutdated: true }] },
    })
  })

  test.each([
    ['b/cluster-resources/pvcs/shop.json', 'PersistentVolumeClaimList', 'v1', ['persistentvolumeclaims']],
    ['m/namespaces/shop/apps/deployments.yaml', 'DeploymentList', 'apps/v1', ['deployments.apps']],
    ['b/yamls/namespaced/shop/apps/v1/daemonsets.yaml', 'DaemonSetList', 'apps/v1', ['daemonsets.apps']],
    ['shop/replication-controllers.json', 'ReplicationControllerList', 'v1', ['replicationcontrollers']],
    ['b/cluster-resources/cronjobs/shop.json', 'CronJobList', 'batch/v1beta1', []],
    ['shop/services.json', 'PodList', 'v1', []],
  ])('what the empty list in %s proves', (path, kind, apiVersion, resources) =>
    expect(read({ 'a.json': json(NODE), [path]: formatYaml(list([], kind, apiVersion)) })).toMatchObject({
      answered: resources.map((resource) => ({ resource, namespace: 'shop' })),
      skipped: { foreign: [] },
    }),
  )

  test("only in Rancher's bundles does the string null stand for no value", () => {
    const pod = { ...CART, status: { conditions: [{ type: 'Ready', status: 'True', lastProbeTime: 'null' }] } }
    expect(namesIn(read({ 'b/yamls/namespaced/shop/v1/pods.yaml': formatYaml(list([pod])) }))).toEqual(['cart'])
    expect(() => read({ 'pods.yaml': formatYaml(list([pod])) })).toThrow('wrong type')
  })
})

test.each([
  ['9', '10', 'second'],
  ['10', '9', 'first'],
  ['7', '7', 'second'],
])('of two copies with the resourceVersions %s and %s, the %s counts', (first, second, uid) => {
  const copy = (resourceVersion, uid) => json(withMetadata(CART, { resourceVersion, uid }))
  const { objects } = read({ 'a.json': copy(first, 'first'), 'b.json': copy(second, 'second') })
  expect(objects).toMatchObject([{ object: { metadata: { uid } } }])
})

test.each([
  ['version.yaml', 'apiVersion: troubleshoot.sh/v1beta2\nkind: SupportBundle\nspec:\n  versionNumber: 1\n'],
  ['groups.json', json([{ name: 'apps' }])],
  ['cart.json', json({ items: [{ price: 1 }] })],
  [
    'discovery.yaml',
    formatYaml(list([{ metadata: {}, versions: [] }], 'APIGroupDiscoveryList', 'apidiscovery.k8s.io/v2')),
  ],
  ['config/apiserver.json', json(UNTYPED)],
  ['config/all.json', json({ items: [UNTYPED] })],
  ['broken.json', '{"alerts": ['],
  ['broken.yaml', 'steps:\n- [\n'],
  ['static-pod.yaml', formatYaml({ ...TILL, metadata: { name: 'etcd', creationTimestamp: null }, status: {} })],
])('%s is foreign, and costs nothing', (path, text) => {
  const dump = read({ 'a.json': json(PODS), [path]: text })
  expect([namesIn(dump), dump.unreadable, dump.skipped.foreign]).toEqual([['cart', 'till'], [], [path]])
})

test.each([
  ['a Pod without a name', list([{ metadata: {} }], 'PodList')],
  [
    'a stored custom resource without a name',
    list([{ metadata: { resourceVersion: '5' } }], 'TreeList', 'example.com/v1'),
  ],
  ['an object that has only lost its kind', { ...UNTYPED, apiVersion: 'apps/v1' }],
  ['a value without a type among objects', list([TILL, UNTYPED])],
])('%s is damage, and not foreign', (_name, value) =>
  expect(read({ 'a.json': json(NODES), 'b.json': json(value) })).toMatchObject({
    answered: [{ resource: 'nodes' }],
    unreadable: [{ resource: 'files', name: 'b.json' }],
  }),
)

describe('the shape of an object without a kind', () => {
  const POD = withoutKind(CART)
  const WORKER = { ...withoutKind(NODE), status: { nodeInfo: { kubeletVersion: 'v1.32.2' } } }
  test.each([
    ['systemPods.yaml', { items: [POD], metadata: { resourceVersion: '9' } }, 'pods'],
    ['workers.yaml', { items: [WORKER], metadata: { resourceVersion: '9' } }, 'nodes'],
    ['all.yaml', list([POD]), 'pods'],
    ['services.yaml', [POD], 'pods'],
    ['config/pod/shop/cart.yaml', POD, 'pods'],
  ])('tells the kind in %s, and proves nothing missing', (path, value, resource) =>
    expect(read({ [path]: formatYaml(value) })).toMatchObject({
      objects: [{ resource }],
      answered: [],
      unreadable: [],
    }),
  )

  test.each([
    ['no phase of a Pod', { ...POD, status: { phase: 'Completed' } }],
    ['only containers', { ...POD, spec: { containers: POD.spec.containers } }],
    ['no containers', { ...POD, spec: { nodeName: 'node-a' } }],
    ['no version of a kubelet', { ...WORKER, status: { nodeInfo: {} } }],
  ])('tells nothing if it has %s', (_name, item) =>
    expect(read({ 'a.json': json(NODES), 'b.json': json({ items: [item] }) }).skipped.foreign).toEqual(['b.json']),
  )
})

describe('what is damaged', () => {
  const cutInTill = (text) => text.slice(0, text.indexOf('uid-till'))
  const kindFirst = { kind: 'PodList', apiVersion: 'v1', items: [CART, TILL].map(withoutKind) }
  test.each([
    ['JSON that is cut off', cutInTill(json(PODS))],
    ['a typed list that is cut off', cutInTill(json(kindFirst))],
    ['an array that is cut off', cutInTill(json([CART, TILL]))],
    ['JSON with an invalid item', json(PODS).replace('"uid-till"', 'HIDDEN')],
    ['YAML that is cut off', formatYaml(PODS).split('    phase: Pending').slice(0, 2).join('    phase: Pending')],
    ['YAML with its kind first that is cut off within quotes', `${cutInTill(KIND_FIRST)}"uid`],
    ['YAML with an invalid item', formatYaml(PODS).replace('uid-till', '[')],
    [
      'YAML with a foreign line in it',
      formatYaml(kindFirst, { keepOrder: true }).replace('uid-till\n', 'uid-till\n--More--\n'),
    ],
    ['a list with an item without a name', json(list([CART, { kind: 'Pod' }]))],
  ])('of %s, the whole items are read, and the list is not complete', (_name, text) => {
    const dump = read({ 'a.txt': text })
    expect([namesIn(dump), dump.answered]).toEqual([['cart'], []])
    expect(dump.unreadable).toEqual([{ resource: 'files', name: 'a.txt' }])
  })

  test('the list after one that is cut off is read', () =>
    expect(read({ 'a.txt': `${cutInTill(json(PODS))}\n${json(NODES)}` }).answered).toEqual([{ resource: 'nodes' }]))

  test.each([
    ['within an item', formatYaml(PODS).replace('uid-cart\n', 'uid-cart\n--More--\n')],
    ['between two items', KIND_FIRST.replace(/(?<=\n- .*)\n- /s, '\n--More--\n- ')],
  ])('the items after a foreign line %s are no complete list', (_name, text) =>
    expect(read({ 'pods.yaml': text })).toMatchObject({ answered: [], unreadable: [{ resource: 'files' }] }),
  )

  test.each([
    ['JSON', json],
    ['YAML', formatYaml],
  ])('the values of a Secret that is cut off in %s are masked, but not plain words', (_format, print) => {
    const data = { key: btoa('first-Xy7-value'), mode: 'CrashLoopBackOff' }
    const text = print(list([{ apiVersion: 'v1', data, kind: 'Secret' }]))
    const pod = samplePod('cart', 'tried first-Xy7-value before CrashLoopBackOff')
    const dump = read({ 'a.json': json(pod), 'b.txt': text.slice(0, text.indexOf('Secret')) })
    expect(JSON.stringify(dump)).toContain('tried *** before CrashLoopBackOff')
  })

  test('a very long word in damaged data is searched in linear time', () =>
    expect(namesIn(read({ 'a.json': json(CART), 'b.json': `{"data": ${'a'.repeat(1_000_000)}` }))).toEqual(['cart']))

  test('an invalid object leaves only its own list incomplete', () =>
    expect(read({ 'a.json': json(list([CART, { ...TILL, spec: 1 }, NODE])) })).toMatchObject({
      answered: [{ resource: 'nodes' }],
      unreadable: [{ ...PODS_OF_SHOP, name: 'till' }],
    }))

  test('the values of an invalid Secret and of an older copy are masked', () => {
    const secret = (name, resourceVersion, data) => ({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name, resourceVersion },
      data,
    })
    const items = [
      secret('old', '1', { key: btoa('first-Xy7-value') }),
      secret('old', '2', {}),
      secret('invalid', '1', { key: btoa('second-Xy7-value'), other: '<redacted>' }),
      samplePod('cart', 'tried first-Xy7-value and second-Xy7-value'),
    ]
    expect(JSON.stringify(read({ 'a.json': json(list(items)) }))).toContain('tried *** and ***')
  })
})

test.each([
  ['', 'it is empty'],
  ['<!DOCTYPE html>', 'web page'],
  ['NAME   READY   STATUS\ncart   0/1     Error\n', 'tables'],
  ['Name:   cart\nNamespace:   shop\n', 'kubectl describe'],
  ['error: You must be logged in to the server\n', 'error message'],
  [json(list([])), 'lists are empty'],
  [json({ ...CART, status: { phase: 1 } }), 'wrong type: status.phase'],
  [json(withMetadata(CART, { creationTimestamp: '2024-03-01 10:00' })), 'wrong type: a time'],
  [json([UNTYPED]), 'lacks its apiVersion, its kind'],
  [json(UNTYPED), 'lacks its apiVersion, its kind'],
])('the refusal of %j names the cause and the fix', (text, cause) =>
  expect(() => read({ 'a.txt': text })).toThrow(new RegExp(`^a\\.txt.*${cause}.*Write the dump again`)),
)

test('a dump that has only logs is refused', () =>
  expect(() => read({ 'shop/cart/logs.txt': 'starting' })).toThrow('Logs, tables'))

test('an indented first line leaves the indentation of the objects alone', () =>
  expect(namesIn(read({ 'a.txt': `  $ kubectl get pods -o yaml\n${formatYaml(PODS)}` }))).toEqual(['cart', 'till']))

test("an object of Rancher's bundles that is nested without end is refused", () => {
  const text = `{"apiVersion":"example.com/v1","kind":"Tree","metadata":{"name":"a"},"status":${'['.repeat(50_000)}${']'.repeat(50_000)}}`
  expect(() => read({ 'yamls/cluster/trees.json': text })).toThrow('nested too deeply')
})

describe('logs', () => {
  const logsOf = (files, pod = CART) => read({ 'a.json': json(pod), ...files }).logs
  const status = { name: 'app', state: { running: {} }, lastState: { terminated: { exitCode: 1 } } }
  const RESTARTED = { ...CART, status: { containerStatuses: [status] } }
  const TIME = '2024-03-01T10:00:00.123456789Z '

  test.each([
    ['m/namespaces/shop/pods/cart/app/app/logs/', 'current.log', 'previous.log', TIME],
    ['b/cluster-resources/pods/logs/shop/cart/', 'app.log', 'app-previous.log', ''],
    ['kind-worker/pods/shop_cart_1234/app/', '10.log', '9.log', `${TIME}stderr F `],
  ])('in %s, the log is that of the run that ended', (folder, current, previous, prefix) => {
    const files = { [folder + previous]: `${prefix}before\n`, [folder + current]: `${prefix}one\n${prefix}two\n` }
    expect(logsOf(files)).toEqual({ 'shop/cart/app': 'one\ntwo' })
    expect(logsOf({ [folder + current]: 'only\n' }, RESTARTED)).toEqual({ 'shop/cart/app': 'only' })
    expect(logsOf(files, RESTARTED)).toEqual({ 'shop/cart/app': 'before' })
    expect(logsOf({ ...files, [folder + current]: '' })).toEqual({ 'shop/cart/app': 'before' })
  })

  test.each([
    ['Request log error: the server rejected our request', []],
    ['unable to retrieve container logs for containerd://1', []],
    ['starting\nError from server: denied', ['starting\nError from server: denied']],
  ])('a failed request is no log: %j', (log, expected) => {
    const logs = logsOf({ 'logs.txt': `==== START logs for container app of pod shop/cart ====\n${log}\n` })
    expect(Object.values(logs)).toEqual(expected)
  })
})
