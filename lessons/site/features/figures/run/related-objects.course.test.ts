/** The data, disks and other objects that the course's figures draw. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { figureFileNamed } from '../catalogue.ts'
import { loadFigure } from '../load.ts'
import type { Command } from '../protocol.ts'
import { applyCommand, startFigure } from './commands.ts'
import { frameOf } from './frame.ts'

function framesOf(name: string, inputs: readonly Command[], ticks: number, show: object = {}) {
  const { figure } = loadFigure(figureFileNamed(name))
  let run = inputs.reduce(applyCommand, startFigure({ ...figure, show: { ...figure.show, ...show } }))
  return Array.from({ length: ticks }, () => {
    run = applyCommand(run, { type: 'tick' })
    return frameOf(run)
  })
}

test('only the Pod that wrote a file shows its content, and the wires to the others fail', () => {
  const { pods } = framesOf('split-data', [{ type: 'choose', control: 'replicas', option: 1 }], 48).at(-1)!
  expect(pods.map(({ details }) => details)).toEqual([[{ content: 'order 42' }], [{ content: '' }], [{ content: '' }]])
  expect(pods.map(({ failure }) => failure)).toEqual([undefined, 'HTTP 404', 'HTTP 404'])
})

test('a wire follows the port of the Service at once, and not the last request on it', () => {
  const selected: Command = { type: 'choose', control: 'selector', option: 1 }
  const failures = (inputs: readonly Command[]) =>
    framesOf('broken-service', inputs, 1)[0]!.pods.map(({ failure }) => failure)
  expect(failures([])).toEqual([undefined, undefined])
  expect(failures([selected])).toEqual(['refused', 'refused'])
  expect(failures([selected, { type: 'choose', control: 'targetPort', option: 1 }])).toEqual([undefined, undefined])
})

test('the content of a file can decide the colour', () => {
  const colorBy = loadFigure(figureFileNamed('split-data')).figure.show.pods[0]
  const { pods } = framesOf('split-data', [{ type: 'choose', control: 'replicas', option: 1 }], 24, { colorBy }).at(-1)!
  expect(pods[0]!.tone).not.toBe(pods[1]!.tone)
})

test('a group has at most eight objects, and shows a map as JSON', () => {
  const events = { resource: 'events', namespace: 'default', label: 'Event', labels: {}, path: 'involvedObject' }
  const frames = framesOf('split-data', [{ type: 'choose', control: 'replicas', option: 1 }], 24, { objects: [events] })
  const texts = frames.at(-1)!.objects![0]!.map(({ text }) => text)
  expect(texts).toEqual(Array(8).fill(expect.stringContaining('"kind":')))
})

test('a claim keeps its place and its data while its Pod is replaced', () => {
  const inputs = [{ type: 'choose', control: 'storage', option: 1 }] as const
  const frames = framesOf('stable-identity', inputs, 48)
  expect(frames.map(({ pods }) => pods[1]?.state)).toEqual(expect.arrayContaining(['leaving', 'starting', 'ready']))
  for (const { objects } of frames)
    expect(objects).toMatchObject([
      [
        { name: 'data-db-0', content: '', usedBy: ['db-0'] },
        { name: 'data-db-1', content: 'order 42' },
      ],
    ])
})

test.each([
  [0, ['web']],
  [1, ['web', 'shipper']],
])('a volume is wired to the containers that mount it (option %i)', (option, mountedBy) => {
  const inputs = [{ type: 'choose', control: 'mount', option }] as const
  expect(framesOf('shared-volume', inputs, 8).at(-1)!.pods[0]!.volume).toEqual({
    name: 'logs',
    content: 'order 1',
    mountedBy,
  })
})

test('of Pods that start together, the one that waits for a node has the last letter', () => {
  const { pods } = framesOf('scheduled-once', [], 1)[0]!
  expect(pods.filter(({ node }) => node === '').map(({ shortName }) => shortName)).toEqual(['web D'])
})

test('a Lease names the host of its holder, without the UUID', () => {
  expect(framesOf('scheduler-lease', [], 1)[0]!.objects![0]).toMatchObject([{ text: 'control-plane-1_…' }])
})

test('a Pod is in the group whose selector matches it', () => {
  const { pods } = framesOf('blue-green', [], 1)[0]!
  expect(pods.map(({ name, group }) => `${name.split('-')[0]} ${group}`).toSorted()).toEqual([
    ...Array(3).fill('blue 0'),
    ...Array(3).fill('green 1'),
  ])
})

test('a program that has yet to listen shows how much of its start-up has passed', () => {
  const details = framesOf('startup-probe', [{ type: 'choose', control: 'probe', option: 1 }], 60).map(
    ({ pods }) => pods[0]!.details[0],
  )
  const loading = details.filter((detail) => typeof detail === 'object')
  expect(loading.length).toBeGreaterThan(20)
  expect(loading.at(-1)).toEqual({ elapsed: expect.closeTo(19_600, -3), startup: 20_000 })
  expect(details.at(-1)).toBe('80')
})

test.each([
  ['the right port', [{ port: 80 }], [{}], undefined],
  [
    'UDP on another port',
    [
      { name: 'a', port: 80, targetPort: 81, protocol: 'UDP' },
      { name: 'b', port: 80 },
    ],
    [{}],
    undefined,
  ],
  ['a port that the Service lacks', [{ port: 8080, targetPort: 80 }], [{}], 'timeout'],
  ['a name that no container has', [{ port: 80, targetPort: 'nothing' }], [{}], 'refused'],
  ['one good client of two', [{ port: 80 }], [{ path: '/nothing' }, { path: '/' }], undefined],
  ['only a bad client', [{ port: 80 }], [{ path: '/nothing' }], 'HTTP 404'],
  ['a client that is gone', [{ port: 80 }], [{ from: 'nobody' }], undefined],
])('the wires of a Service with %s', (_case, ports, clients, expected) => {
  const { figure } = loadFigure(figureFileNamed('broken-service'))
  const objects = figure.objects.map((one) =>
    one.kind === 'Service' ? { ...one, spec: { selector: { app: 'web' }, ports } } : one,
  )
  const changed = {
    ...figure,
    objects,
    settings: [],
    narration: [],
    clients: clients.map((one) => ({ ...figure.clients[0]!, ...one })),
  }
  expect(frameOf(startFigure(changed)).pods.map(({ failure }) => failure)).toEqual([expected, expected])
})
