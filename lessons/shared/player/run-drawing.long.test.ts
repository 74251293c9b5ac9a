import { expect, test } from 'vitest'
import { playPlan } from '#engine/check/checks/playback/play.ts'
import { fault, ONE_READY, PLAN, STORIES, sourceOf, web } from '#engine/check/checks/playback/story/fixtures.ts'
import { measureOf } from '#engine/check/model/runs/run-measure.ts'
import '#engine/parts/index.ts'
import { layoutOf } from '../drawing/layout.ts'
import { itemsOf, shapeOfItem } from '../drawing/model.ts'
import { drawingOf, partIdOf } from './run-drawing.ts'
import { withShortNames } from './short-names.ts'

const recorded = (source) => playPlan(source, PLAN).untried
const story = (name) => STORIES.find((one) => one.name === name).source
const after = (run, expectation) => sourceOf({ steps: [{ run }], expect: [expectation] }, web())
const ANSWERS = [{ always: "answers('http://web/')" }]

/** What a reader sees in a frame. `!` marks what is red. */
function wordsOf(run, frame = run.frames.violationFrame) {
  const drawing = drawingOf(run, frame, 'en')
  return [...itemsOf(drawing), ...drawing.links]
    .filter(({ emphasis }) => emphasis !== 'hidden')
    .map(({ tone, caption, name, status, type, label }) =>
      [tone === 'bad' && '!', caption, name, status, type, label].filter(Boolean).join(' '),
    )
}

const DENY = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'deny' },
  spec: { podSelector: {} },
}
const UI = JSON.parse(JSON.stringify(web()).replaceAll('web', 'ui'))

test.each([
  [['! web A Not ready · hangs', '! The customer gets No answer', '! Service web no ready Pod'], story('hang')],
  [['node-2 drained', 'web B Evicted', '! ready Pods with app=web 0 must be at least 1'], story('drain-and-crash')],
  [['! In the container /data data lost', 'web A Ready · restarted'], story('lost-data')],
  [['! flowing port 80 is open'], story('open-connection')],
  [['! API server accepted, but must be refused'], story('not-refused')],
  [['! Deployment web replicas: 1'], story('static-rule')],
  [['! Deployment web 0 of 1 Pods updated', '! ResourceQuota small hard.pods: "1"', '! reference'], story('quota')],
  [
    ['! blocked port 80 is blocked', '! NetworkPolicy deny blocks ingress to port 80/TCP', '! reference'],
    sourceOf({ expect: [{ always: "reaches('app=ui', 'web:80')" }] }, [...web(), ...UI, DENY]),
  ],
  [
    ['! RoleBinding a ClusterRole edit', '! grant can get', '! In namespace default secrets must be denied'],
    after('kubectl create rolebinding a --clusterrole=edit --user=ann', { never: "can('user:ann', 'get', 'secrets')" }),
  ],
  [
    ['! grant in Group system:authenticated'],
    after('kubectl create rolebinding a --clusterrole=edit --group=system:authenticated', {
      never: "can('user:ann', 'get', 'secrets')",
    }),
  ],
  [
    ['! matching Pods with app=web 2 must be at most 1'],
    after('kubectl scale deploy/web --replicas=2', {
      never: "pods.labelled('app=web').filter(p, has(p.spec)).size() > 1",
    }),
  ],
  [
    ['! Service web does not exist'],
    after('kubectl delete service web', { always: "services.exists(s, s.metadata.name == 'web')" }),
  ],
  [
    ['! Pods 2 must be at most 1', '! reference'],
    after('kubectl scale deploy/web --replicas=2', { never: 'pods.size() > 1' }),
  ],
  [
    ['! blocked cut', '! web A Ready, but unreachable'],
    sourceOf({ steps: [fault('NetworkPartition', 'node-1 node-2', '9s')], expect: ANSWERS }, web()),
  ],
])('the violation shows %j, and all frames have one height', (words, source) => {
  const run = recorded(source)
  expect(wordsOf(run)).toEqual(expect.arrayContaining(words))
  const drawings = run.frames.times.map((_time, frame) => drawingOf(run, frame, 'zh-cn'))
  expect(new Set(drawings.map((drawing) => layoutOf(drawing, 640).height)).size).toBe(1)
  for (const items of drawings.map(itemsOf)) expect(new Set(items.map(({ id }) => id)).size).toBe(items.length)
})

test('of the Pods behind a Service, only the one that a fault hits fails, and it has one short name', () => {
  const run = recorded(sourceOf({ steps: [fault('ContainerCrash')], expect: ANSWERS }, web({ replicas: 3 })))
  const [{ fault: crash, label }] = run.markers
  const drawing = drawingOf(run, run.frames.violationFrame, 'en')
  const pod = itemsOf(drawing).find(({ id }) => id === partIdOf(crash.target))
  expect(pod).toMatchObject({
    name: expect.stringMatching(/^web [ABC]$/),
    fullName: pod.id,
    status: 'Ready, but crashed',
    isOutdated: true,
  })
  expect(withShortNames(label.en, run)).toBe(`${pod.name} crashes`)
  expect(drawing.links.filter(({ type }) => type === 'failing').map(({ to }) => to)).toEqual(['Service web', pod.id])
})

test.each([
  [{ never: 'pods.size() < 1' }, 'at least', 1],
  [{ always: '3 >= pods.size()' }, 'at most', 3],
  [{ always: "deployments.all(d, d.metadata.name != 'web' || d.spec.replicas > 0)" }, 'above', 0],
])('the threshold of %j is %s %d', (expectation, type, value) => {
  const { properties } = recorded(sourceOf({ expect: [expectation] }, web()))
  expect(measureOf(properties[0])).toMatchObject({ threshold: { type, value }, points: [{ value: 1 }] })
})

test('the guard of a promise is hidden until it breaks, and its story has no CEL', () => {
  const guard = { always: 'deployments.all(d, d.spec.replicas <= 1)' }
  const source = sourceOf(
    { steps: [{ run: 'kubectl scale deploy/web --replicas=2' }], expect: [...ONE_READY, guard] },
    web(),
  )
  const run = recorded({ ...source, titles: ['Open', 'Cheap'].map((en) => ({ en, 'zh-cn': en })) })
  expect(wordsOf(run, 0).join()).not.toContain('replicas')
  expect(wordsOf(run)).toContain('! Deployment web replicas: 2')
  expect(JSON.stringify(recorded(source).moments)).toContain('d.spec')
  expect(JSON.stringify([run.moments, run.cause, run.cure])).not.toContain('d.spec')
})

test.each([
  "pods.all(p, p.spec.containers.all(c, c.env.all(e, e.value == 'other')))",
  'pods.all(p, int(p.spec.containers[0].env[0].value) < 5)',
])('%s records no credential', (always) => {
  const run = recorded(
    sourceOf({ expect: [{ always }] }, web({ container: { env: [{ name: 'PASSWORD', value: '918273645546' }] } })),
  )
  expect(run.frames.parts).not.toEqual([])
  expect(JSON.stringify(run)).not.toContain('918273645546')
})

test('a Pod with the name of a node is drawn beside that node', () => {
  const [{ spec }] = web({ replicas: 2 })
  const set = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'node' }, spec }
  const run = recorded(sourceOf({ expect: ONE_READY }, [set]))
  const drawn = [...layoutOf(drawingOf(run, 0, 'en'), 640).places.values()].map(
    ({ item }) => `${item.kind} ${item.name}`,
  )
  expect(drawn).toEqual(expect.arrayContaining(['Node node-1', 'Pod node-1']))
})

const lastWordsOf = (run) => wordsOf(run, run.frames.times.length - 1)

test('a disk has its data until the fault', () => {
  expect(wordsOf(recorded(story('lost-data')), 0)).toContain('In the container /data has the data')
})

test('a rollout marks its Pods as old and new', () => {
  const run = recorded(after('kubectl rollout restart deploy/web', ONE_READY[0]))
  expect(wordsOf(run, 0)).toContain('web A Ready')
  expect(run.frames.times.flatMap((_time, frame) => wordsOf(run, frame))).toContain('web A old · Ready')
  expect(lastWordsOf(run)).toContain('web B new · Ready')
})

test('a Pod that fits no node is drawn apart from the nodes', () => {
  const steps = [{ run: 'kubectl cordon node-1 node-2; kubectl scale deploy/web --replicas=2' }]
  const run = recorded(sourceOf({ steps, expect: ONE_READY }, web()))
  expect(lastWordsOf(run)).toEqual(expect.arrayContaining(['Without a node', 'web B Pending']))
  expect(wordsOf(run, 0)).not.toContain('Without a node')
})

test('the link to a container that hangs fails', () => {
  const run = recorded(sourceOf({ steps: [fault('ContainerHang', 'app=web', '9s')], expect: ANSWERS }, web()))
  expect(drawingOf(run, run.frames.violationFrame, 'en').links.map(({ type }) => type)).toEqual(['failing', 'failing'])
})

test('the field of a Pod has a box that points at the Pod', () => {
  const run = recorded(sourceOf({ expect: [{ always: "pods.all(p, p.spec.dnsPolicy == 'None')" }] }, web()))
  expect(run.frames.parts.map(({ changes }) => changes[0].state.kind)).toContain('Field')
  expect(wordsOf(run)).toContain('! reference')
})

test('a latency that is too high marks the client and the slow server, which is the cause', () => {
  const spec = {
    images: [
      { match: 'registry.example/ui', paths: { '/': { calls: ['http://web/'] } } },
      { match: 'registry.example/web', request: { latency: '20ms' } },
    ],
    traffic: [{ name: 'users', url: 'http://ui/', rate: '5/s' }],
    steps: [{ after: '15s', image: 'registry.example/web', request: { latency: '1s' } }],
    expect: [{ always: "latency('users', 0.95, '10s') < duration('400ms')" }],
  }
  const run = recorded(sourceOf(spec, [...web(), ...UI]))
  expect(wordsOf(run)).toEqual(
    expect.arrayContaining(['! Requests of users Slow answers 5 requests/s', '! web A Ready, but slow', 'ui A Ready']),
  )
  expect(wordsOf(run, 0)).toContain('web A Ready')
  expect(run.cause.en).toMatch(/^Deployment `web` takes too long/)
  expect(JSON.stringify(run.moments)).toContain('The p95 latency')
})

test('the nodes of a zone are neighbours', () => {
  const run = recorded(
    sourceOf({ cluster: undefined, nodes: [{ count: 4, zones: ['a', 'b'] }], expect: ONE_READY }, web()),
  )
  const nodes = itemsOf(drawingOf(run, 0, 'en')).filter(({ kind }) => kind === 'Node')
  expect(nodes.map(({ caption }) => caption)).toEqual(['zone a', 'zone a', 'zone b', 'zone b'])
})

test.each([
  ['static-rule', ['Deployment']],
  ['not-refused', ['RoleBinding', 'ClusterRole']],
  ['two-drains', []],
])('in the first frame of %s, only records are cards', (name, expected) => {
  const cards = itemsOf(drawingOf(recorded(story(name)), 0, 'en')).filter((item) => shapeOfItem(item) === 'Card')
  expect(cards.map(({ kind }) => kind)).toEqual(expected)
})
