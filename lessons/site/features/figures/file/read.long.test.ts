/** A teacher's figure is untrusted input: each mistake gets a message with its place. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { chosenObjects } from './manifest.ts'
import { type FigureWithClaims, readFigure } from './read.ts'

const FIRST_VERSION = readFileSync(new URL('./figure-v1.yaml', import.meta.url), 'utf8')

test('a file of the first version opens, and its setting changes the manifest', () => {
  const { figure } = readFigure(FIRST_VERSION) as FigureWithClaims
  expect(figure.settings[0]!.options.map(({ yaml }) => yaml)).toEqual(['replicas: 1', 'replicas: 2', 'replicas: 3'])
  expect(chosenObjects(figure, { replicas: 2 })[0]).toMatchObject({ spec: { replicas: 3 } })
})

test('manifests have the octal numbers and merge keys that kubectl reads', () => {
  const text = FIRST_VERSION.replace('{ port: 80 }', '{ <<: { port: 0120 } }')
  const { figure } = readFigure(`---\n${text}---\n`) as FigureWithClaims
  expect(figure.objects.at(-1)).toMatchObject({ spec: { ports: [{ port: 80 }] } })
})

test.each([
  ['nodes: 2', 'nodes: 5000', 'cluster.nodes'],
  ['duration: 10s', 'duration: 10', 'Write 10s for seconds'],
  ['duration: 10s', 'duration: 900h', 'at most 1h'],
  ['duration: 10s', '', 'need a "duration"'],
  ['counters:', 'countres:', 'countres'],
  [
    'Deployment/web',
    'Deployment/shop',
    'settings[0].object: there is no "Deployment/shop". Use one of: Deployment/web',
  ],
  ['slider: true', 'initial: 7', 'settings[0].initial: use one of: 1, 2, 3.'],
  ['slider: true', 'press: crash', 'settings[0].press: there is no "crash"'],
  ['measure: failed', 'measure: constructor', 'counters[0]: there is no "constructor"'],
  ['<replicas', '<desired', 'narration[0].when: there is no "desired"'],
  ['name: delete', 'name: ready', '"ready" already names a measure'],
  ['{ service: web }', '{ port: 80 }', 'clients[0]: set exactly one of'],
  ['lanes: 4', 'only: "app in"', 'show.only: "app in" is not a label selector'],
  ['title: Replicas', 'title: [', 'at line'],
  ['title: Replicas', 'title: *missing', 'invalid alias'],
  ['[1, 2, 3]', '[1, { label: a, value: &loop [*loop] }]', 'invalid alias'],
  ['[{ port: 80 }]', '&loop [*loop]', 'manifest 2: '],
  ['kind: Service', '', 'manifest 2: set "kind"'],
  ['{ service: web }', '{ service: web, takes: 1h }', 'clients[0].takes: too many'],
  ['{ service: web }', '{ service: web, rate: -1/s }', '-1/s is negative'],
  ['{ service: web }', '{ pod: app=web, rate: 1/s }', 'clients[0]: "rate" needs a "service"'],
  ['{ service: web }', '{ service: web, rate: 1/s, from: box }', 'do not apply to a client with a "rate"'],
  ['{ service: web }', '{ service: web, timeout: 1s }', '"timeout" needs a "rate"'],
  ['slider: true', 'rateOf: client', 'settings[0].rateOf: there is no client "client" with a "rate"'],
  ['[1, 2, 3]', '[1, -2], rateOf: client', 'settings[0].options: each value must be a number of requests'],
  ['measure: failed', 'measure: client.p99', 'there is no "client.p99"'],
  ['name: delete', 'name: start', '"start" names the time before'],
  ['nodes: 2', 'nodes: 2, preset: cloud', 'Remove "nodes"'],
  ['lanes: 4', 'members: roles', 'show.members'],
  ['lanes: 4', 'components: [etcd]', 'show.components: the control plane has no nodes'],
  ['lanes: 4', 'workers: false', 'show.workers: no node is left'],
  ['[1, 2, 3]', '[1, { label: a, object: Job/web }]', 'settings[0].options: there is no "Job/web"'],
  ['[1, 2, 3]', '[1, { label: a, object: Service/web }]', 'Add "restart: true"'],
  ['lanes: 4', 'volume: /data/file', 'show.volume: the volume is drawn beside the containers'],
  [/clients: .*([\s\S]*)lanes: 4/, '$1selector: true', 'show.selector: the figure draws no Service'],
  ['lanes: 4', 'groups: [{ label: a, pods: a=b }], components: [etcd]', 'show.groups: the groups replace the nodes'],
  ['lanes: 4', 'groups: [{ label: a, pods: "a in (" }]', 'show.groups[0].pods: "a in (" is not a label selector'],
  ['lanes: 4', 'colorBy: cpu', 'show.colorBy'],
  [
    'spec:\n',
    'spec:\n  replicas: 2000000\n',
    'line 22: Deployment/web sets replicas to 2000000, which is too many Pods',
  ],
  ['spec:\n', 'spec:\n  jobTemplate: { spec: { parallelism: 2001 } }\n', 'line 22: Deployment/web sets parallelism'],
  ['[1, 2, 3]', '[1, 2000000]', 'line 8: an option sets replicas to 2000000'],
  ['.replicas, options: [1, 2, 3]', ', options: [1, { label: a, value: { minReplicas: 5000 } }]', 'sets minReplicas'],
  ['delete pod $POD', 'scale deploy web --replicas 5000', 'line 10: a command sets --replicas to 5000'],
  ['delete pod $POD', 'autoscale deploy web --min=5000', 'a command sets --min to 5000'],
  ['kubectl delete pod $POD', `'kubectl patch job a -p ''{"spec":{"parallelism":9999}}'''`, 'sets parallelism to 9999'],
])('%s → %s', (right, wrong, message) => {
  expect(readFigure(FIRST_VERSION.replace(right, wrong))).toContain(message)
})

test.each([
  ['[1, 2, 3]', '[1, 2000]'],
  ['spec:\n', 'spec:\n  jobTemplate: { spec: { completions: 100000 } }\n'],
  ['delete pod $POD', 'autoscale deploy web --max=100000'],
])('%s → %s opens', (written, large) => {
  expect(readFigure(FIRST_VERSION.replace(written, large))).toHaveProperty('figure')
})
