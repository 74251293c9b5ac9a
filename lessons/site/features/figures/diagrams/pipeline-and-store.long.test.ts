/** The diagrams `pipeline` and `store` follow the cluster of their figure. */
import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { readFigure } from '../file/read.ts'
import { loadPictureData } from '../picture-data.ts'
import { applyCommand, startFigure } from '../run/commands.ts'
import { inFigure } from './pipeline/data.ts'
import { view as pipeline } from './pipeline/view.tsx'
import { view as store } from './store/view.tsx'

const VIEWS = { pipeline, store }

const fileWith = (name: string, diagram: string): string => `apiVersion: kubefold/v1
kind: Figure
title: Prices
warmUp: 1s
buttons:
  - { name: add, label: Add, steps: [kubectl create configmap tea --from-literal=price=10] }
  - { name: remove, label: Remove, steps: [kubectl delete configmap tea] }
show:
  picture:
    name: ${name}
    ${name}: { values: { price: "kubectl get configmap tea -o jsonpath={.data.price}", list: "echo '1|a'; echo '2|<b>'" }, ${diagram} }
`

/** The diagram's data, after the buttons have been pressed. */
async function dataOf(name: keyof typeof VIEWS, diagram: string, ...buttons: string[]) {
  await loadPictureData(name)
  const read = readFigure(fileWith(name, diagram))
  if (typeof read === 'string') throw new Error(read)
  let run = startFigure(read.figure)
  for (const control of buttons) run = applyCommand(applyCommand(run, { type: 'press', control }), { type: 'tick' })
  return run.picture!.data
}

/** The cells of the text twin. */
async function cellsOf(name: keyof typeof VIEWS, diagram: string, ...buttons: string[]) {
  const data = await dataOf(name, diagram, ...buttons)
  const html = render(h(VIEWS[name].Text as never, { data, language: 'en' } as never))
  return [...html.matchAll(/<td>(.*?)<\/td>/g)].map(([, cell]) => cell)
}

const GATES = `gates: [{ label: A }, { label: B, only: { remove: 1 } }, { label: C }],
      requests: [{ label: Order, at: [{ when: { price: "" }, is: stop }, { is: stop }, "costs {price}"] }]`

test('a request does not reach the gates behind a closed one', async () => {
  expect(await cellsOf('pipeline', GATES)).toEqual(['A', 'Is stopped', 'C', 'Not reached'])
})

test('a gate opens when the cluster changes, and a hidden gate stops nothing', async () => {
  expect(await cellsOf('pipeline', GATES, 'add')).toEqual(['A', 'Passes', 'C', 'Passes · costs 10'])
})

test('the results tell apart two requests that stop at the same gate', async () => {
  const request = (price: number) => `{ label: B, at: [{ is: stop }], result: { when: { price: ${price} }, is: good } }`
  const data = await dataOf('pipeline', `gates: [{ label: A }], requests: [${request(10)}, ${request(20)}]`, 'add')
  expect(inFigure.measures(data)).toEqual({ passed: '0/0', results: 'good/none' })
})

test('a store gains a revision with each change, and its copy keeps the first', async () => {
  const diagram = 'label: etcd, keys: [{ label: tea, value: "{price}" }], copy: { label: Snapshot }'
  expect(await cellsOf('store', diagram, 'add', 'add', 'remove')).toEqual(['tea', 'none', '10', 'deleted', 'none'])
})

test('a command can list the revisions, and its output stays text', async () => {
  expect(await cellsOf('store', 'label: Helm, revisions: list, keys: [{ label: x }]')).toEqual(['x', 'a', '&lt;b>'])
})

test.each([
  ['pipeline', 'gates: [{ label: A }], requests: [{ label: B, at: [] }]', 'one entry for each gate'],
  ['pipeline', GATES.replace('{ price:', '{ prize:'), 'there is no "prize"'],
  ['store', 'label: etcd, keys: [{ label: tea, value: "{prize}" }]', 'there is no "prize"'],
  ['store', 'label: etcd, keys: [{ label: tea }], copy: { label: B, values: [1, 2] }', 'one value for each key'],
  ['store', 'label: etcd, keys: [{ label: tea, value: { is: god } }]', 'good'],
  ['store', 'label: etcd, revisions: history, keys: [{ label: tea }]', 'one of its "values"'],
])('a mistake in a %s is reported: %s', (name, diagram, problem) => {
  expect(readFigure(fileWith(name, diagram))).toContain(problem)
})

test('a value cannot take the name of another measure', () => {
  expect(readFigure(fileWith('pipeline', GATES).replace('list:', 'ready:'))).toContain(
    '"ready" already names a measure',
  )
})

test('the command of a value cannot ask for too many Pods', () => {
  const file = fileWith('pipeline', GATES).replace('get configmap tea', 'scale deploy web --replicas=5000')
  expect(readFigure(file)).toContain('too many Pods')
})

test('a box has the shape that its file states, whatever its label says', async () => {
  const gates = '[{ label: Pod }, { label: A, shape: kubelet, within: B, withinShape: node }]'
  const data = await dataOf('pipeline', `gates: ${gates}, requests: [{ label: C, shape: record, at: [a, b] }]`)
  const html = render(h(pipeline.Graphic as never, { data, language: 'en' } as never))
  expect(html.match(/shape-\w+/g)).toEqual(['shape-node', 'shape-actor', 'shape-record'])
})
