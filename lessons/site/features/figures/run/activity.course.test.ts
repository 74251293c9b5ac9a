/** The actors, records and places of the course's figures while they play. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { hashWorld } from '#engine/cluster/hash.ts'
import { nodeAreaId } from '../board-ids.ts'
import { figureFileNamed } from '../catalogue.ts'
import { playClaim } from '../claims.ts'
import type { Claim, Figure } from '../file/figure.ts'
import { readFigure } from '../file/read.ts'
import { loadFigure } from '../load.ts'
import { messagesIn } from '../messages.ts'
import type { Frame } from '../protocol.ts'
import { cardsOf } from '../view/record-cards.ts'
import { FIGURE_STRINGS } from '../view/strings.ts'
import { applyCommand, startFigure } from './commands.ts'
import { frameOf } from './frame.ts'
import { measuresOf } from './measures.ts'

const figureNamed = (name: string): Figure => loadFigure(figureFileNamed(name)).figure

const framesOf = (name: string, ...steps: Claim['steps']): readonly Frame[] =>
  playClaim(figureNamed(name), { says: '', steps }).frames

test.each(['pre-stop', 'liveness-probe', 'lost-node', 'grace-period', 'replica-sets'])(
  '%s has the same worlds and measures with and without its actors',
  (name) => {
    const figure = figureNamed(name)
    const [watched, plain] = [figure, { ...figure, show: { ...figure.show, actors: [], records: [] } }].map((one) => {
      let run = applyCommand(startFigure(one), { type: 'press', control: figure.buttons[0]!.name })
      return Array.from({ length: 60 }, () => {
        run = applyCommand(run, { type: 'tick' })
        return [hashWorld(run.history.world), measuresOf(run)]
      })
    })
    expect(watched).toEqual(plain)
  },
)

test('an input first shows its cause, and then has a moment for each step', () => {
  const { moments } = frameOf(
    applyCommand(startFigure(figureNamed('replica-sets')), { type: 'press', control: 'scale' }),
  )
  const states = moments!.map(({ activity, records }) => [
    activity!.steps.length,
    ...records.map(({ count }) => `${count!.found}/${count!.wanted}`),
  ])
  expect(states).toEqual([
    [0, '2/3', '2/2'],
    [1, '2/3', '2/3'],
    [2, '3/3', '3/3'],
  ])
})

test('an actor says only what its entry allows', () => {
  const messages = messagesIn(figureNamed('time-to-start'), framesOf('time-to-start', { press: 'release' }, 'finish'))
  expect(messages.filter((message) => message.includes('as ready'))).toHaveLength(2)
  expect(messages.filter((message) => /starts|preStop/.test(message))).toEqual([])
})

test('a claim fails if the actors say something in another order', () => {
  const steps: Claim['steps'] = [{ choose: { grace: 2 } }, 'finish', { acts: ['SIGKILL', 'SIGTERM'] }]
  expect(playClaim(figureNamed('grace-period'), { says: '', steps }).problems).toEqual([
    expect.stringContaining('no actor says "SIGTERM"'),
  ])
})

test("beside kube-proxy, the Service still leads to a Pod that has left the API's endpoints", () => {
  const late = framesOf('pre-stop', { choose: { pause: '2 seconds' } }, 'finish').filter(
    ({ activity, pods }) =>
      pods.some(({ state }) => state === 'leaving') &&
      activity!.waits.some(({ reason }) => reason.type === 'proxy-sync'),
  )
  expect(late.at(-1)!.measures.endpoints).toBe(1)
  expect(late.at(-1)!.pods.map(({ isEndpoint }) => isEndpoint)).toEqual([true, true])
})

test('a kubelet that is stopped, and a controller whose downIf holds, are not running', () => {
  expect(
    framesOf('node-conditions', { choose: { fault: 'Its kubelet' } }, { wait: 5000 }).at(-1)!.activity!.stopped,
  ).toEqual(['node-1'])
  const stoppedWith = (ccm: string): readonly string[] =>
    framesOf('deleted-instance', { choose: { ccm } }).at(-1)!.activity!.stopped
  expect([stoppedWith('Stopped'), stoppedWith('Running')]).toEqual([['cloud-controller-manager'], []])
})

test('each ReplicaSet has its version, its owner, its Pods and their colour', () => {
  const { records, pods } = framesOf('replica-sets', { press: 'release' }, 'finish').at(-1)!
  const names = pods.map(({ name }) => name).toSorted()
  expect(
    records.map((one) => [one.kind, one.version, one.owner, one.pods!.toSorted(), one.tone === pods[0]!.tone]),
  ).toEqual([
    ['Deployment', 'shop:2', undefined, names, true],
    ['ReplicaSet', 'shop:1', 'web', [], false],
    ['ReplicaSet', 'shop:2', 'web', names, true],
  ])
})

test('an EndpointSlice has its ready Pods and their port', () => {
  const { records } = framesOf('ready-endpoints', { press: 'break' }, 'finish').at(-1)!
  expect(records).toMatchObject([{ kind: 'EndpointSlice', readyPods: ['web-1'], port: 80 }])
})

test('a Pod keeps its place during a rollout, and a new one takes a place that has become free', () => {
  const figure = figureNamed('rollout-pace')
  const onBoard = { ...figure, show: { ...figure.show, board: true, rows: 2, columns: 5 } }
  const { frames } = playClaim(onBoard, { says: '', steps: [{ press: 'release' }, 'finish'] })
  const rows = frames.map(({ places }) => places[nodeAreaId('node-1')]!)
  const placed = new Set(rows.flatMap((row) => row.flatMap((name, index) => (name === null ? [] : `${name} ${index}`))))
  expect(placed.size).toBe(8)
  expect(Math.max(...rows.map(({ length }) => length))).toBeLessThan(8)
})

test('only the moment of the cause knows the step that follows', () => {
  const frames = framesOf('replica-sets', { press: 'scale' }, 'finish')
  const told = frames.flatMap(({ activity }) => (activity!.upcoming ? [activity!] : []))
  expect(told).toMatchObject([{ steps: [], upcoming: [{ action: { type: 'scale', to: 3 } }] }])
})

test('an actor stops acting once its Pod has gone', () => {
  const frames = framesOf('pre-stop', { choose: { pause: '2 seconds' } }, 'finish')
  const signalled = frames.filter(({ activity }) => activity!.steps.at(-1)?.acts[0]?.action.type === 'sigterm')
  const states = signalled.map(({ activity, pods }) => `${pods.length} Pods, acting: ${activity!.isActing}`)
  expect([...new Set(states)]).toEqual(['2 Pods, acting: true', '1 Pods, acting: false'])
})

test('after a rollback, the earlier ReplicaSet is the new one', () => {
  const agesAfter = (...steps: Claim['steps']) => framesOf('bad-release', ...steps).at(-1)!.activity!.replicaSetAges
  expect(Object.values(agesAfter())).toEqual(['only'])
  const released = agesAfter({ press: 'release' }, 'finish')
  const [first, second] = Object.keys(released)
  expect(released).toEqual({ [first!]: 'old', [second!]: 'new' })
  expect(agesAfter({ press: 'release' }, 'finish', { press: 'release' })).toEqual({ [first!]: 'new', [second!]: 'old' })
})

function figureWith(fields: object): Figure {
  const result = readFigure(JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Figure', title: 'Test', ...fields }))
  if (typeof result === 'string') throw new Error(result)
  return result.figure
}

const CREATE_WEB = 'kubectl create deployment web --image=nginx:1.27'
const AWAIT_ROLLOUT = 'kubectl rollout status deployment/web'

test('a rollback does not rename the ReplicaSets of earlier steps', () => {
  const steps = [
    'kubectl set image deployment/web nginx=nginx:1.28',
    `${AWAIT_ROLLOUT}; kubectl rollout undo deployment/web`,
  ]
  const figure = figureWith({
    prepare: [CREATE_WEB, AWAIT_ROLLOUT],
    duration: '30s',
    buttons: [{ name: 'release', label: 'Release', steps }],
    show: { actors: ['deployment-controller'] },
  })
  const { frames } = playClaim(figure, { says: '', steps: [{ press: 'release' }, 'finish'] })
  expect(messagesIn(figure, frames.slice(-1)).map((message) => message.split(': ').at(-1))).toEqual([
    'creates the new ReplicaSet',
    'shrinks the old ReplicaSet to 0',
    'grows the new ReplicaSet to 1',
    'shrinks the old ReplicaSet to 0',
  ])
})

test('only the EndpointSlice of the Service that has changed is marked as out of date', () => {
  const expose = 'kubectl expose deployment web --port=80'
  const figure = figureWith({
    prepare: [CREATE_WEB, expose, `${expose} --name=shop`, AWAIT_ROLLOUT, 'sleep 1'],
    buttons: [{ name: 'break', label: 'Break', steps: ['kubectl set selector service shop app=none'] }],
    show: { actors: ['endpointslice-controller'], records: [['endpointslices']] },
  })
  const frame = frameOf(applyCommand(startFigure(figure), { type: 'press', control: 'break' })).moments![0]!
  const props = { figure, frame, language: 'en', strings: FIGURE_STRINGS.en, translate: String } as const
  const marked = cardsOf(props, 'endpointslices').filter((card) => card?.tone === 'warning')
  expect(marked).toMatchObject([{ fullName: expect.stringMatching(/^shop-/) }])
})

test('a button can start a second command while its first one still waits', () => {
  const buttons = [{ name: 'both', label: 'Both', steps: [`${CREATE_WEB}; sleep 5`, 'kubectl get pods'] }]
  const figure = figureWith({ buttons, show: { actors: ['deployment-controller'] } })
  const { frames } = playClaim(figure, { says: '', steps: [{ press: 'both' }] })
  expect(messagesIn(figure, frames)[0]).toMatch(/^Deployment controller: /)
})
