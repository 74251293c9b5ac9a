/** What the actors of pictures say while the figures of the course play. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { type Box, type Drawing, itemsOf } from '#shared/drawing/model.ts'
import { figureFileNamed } from '../figures/catalogue.ts'
import { playClaim } from '../figures/claims.ts'
import { textIn } from '../figures/file/figure.ts'
import { loadFigure } from '../figures/load.ts'
import { loadPictureData } from '../figures/picture-data.ts'
import { castOf } from '../figures/view/figure-actors.ts'
import { FIGURE_STRINGS } from '../figures/view/strings.ts'
import { writersOf } from './applied-fields/actors.ts'
import type { AppliedFields } from './applied-fields/data.ts'
import { STRINGS as APPLIED_STRINGS } from './applied-fields/strings.ts'
import { configDrawing } from './config-values/drawing.ts'
import type { HttpRouting } from './http-route/data.ts'
import { proxyActor } from './http-route/proxy-actor.ts'
import { sceneOf } from './http-route/scene.ts'
import { STRINGS as ROUTE_STRINGS } from './http-route/strings.ts'
import type { ViewProps } from './picture.ts'
import { volumesDrawing } from './volumes/drawing.ts'

/** What the picture's view gets in each frame of a claim. */
async function propsOf<Data>(name: string, claim: number): Promise<readonly ViewProps<Data>[]> {
  const file = figureFileNamed(name)!
  const { figure, claims } = loadFigure(file, readFileSync(file, 'utf8'))
  await loadPictureData(figure.show.picture!.name)
  const language = 'en'
  const strings = FIGURE_STRINGS[language]
  return playClaim(figure, claims[claim]!).frames.flatMap((frame) => {
    const { data, options, stage } = frame.picture!
    const cast = castOf({ figure, frame, language, strings, translate: (text) => textIn(text, language) })
    if (data === undefined) return []
    return { data: data as Data, options, stage, cast, language, width: 572, setOptions: () => undefined }
  })
}

const actorsIn = (drawing: Drawing): readonly Box[] => itemsOf(drawing).filter((item) => 'actor' in item)

/** Each message once, in the order of first appearance, without generated names and remaining times. */
function messagesOf(actors: readonly Box[]): readonly string[] {
  const speaking = actors.filter(({ actor, emphasis }) => actor!.state !== 'idle' && emphasis !== 'hidden')
  const messages = speaking.map(({ name, status }) => `${name}: ${status}`)
  return [...new Set(messages.map((text) => text.replace(/…\w{5}/, '').replace(/in (\d+ s|\d+:\d\d)$/, 'in TIME')))]
}

const lineTexts = (drawing: Drawing, id: string): readonly string[] | undefined =>
  itemsOf(drawing)
    .find((item) => item.id === id)
    ?.lines?.map(({ text }) => text)

test.each([
  [
    'config-file',
    0,
    ['rewrites the volume of web at its next sync, in TIME', 'syncs web: rewrites the files in its volume'],
  ],
  ['config-variable', 0, []],
  ['config-variable', 1, ['reads the ConfigMap, and starts the container with its value']],
  [
    'missing-secret',
    0,
    ['cannot set the variables of web, retries in TIME', 'reads the Secret, and starts the container with its value'],
  ],
])('the kubelet of %s, claim %i', async (name, claim, messages) => {
  const drawings = (await propsOf<never>(name, claim)).map(configDrawing)
  expect(messagesOf(drawings.flatMap(actorsIn))).toEqual(messages.map((message) => `kubelet: ${message}`))
})

test('the countdown of the kubelet points at the file in the volume, and ends when that file changes', async () => {
  const frames = await propsOf<never>('config-file', 0)
  const waiting = frames.find(({ cast }) => cast!.context.activity.waits.length > 0)!
  const drawing = configDrawing(waiting)
  expect(itemsOf(drawing).find(({ id }) => id === drawing.links[0]!.to)!.caption).toBe('File in a volume')
  const [refresh] = frames.at(-1)!.cast!.context.activity.steps[0]!.acts
  expect(refresh!.at).toBe(waiting.cast!.context.activity.waits[0]!.until)
})

test('the kubelet counts down to its next attempt to mount a missing Secret', async () => {
  const drawings = (await propsOf<never>('missing-secret', 1)).map(configDrawing)
  expect(messagesOf(drawings.flatMap(actorsIn))).toContain('kubelet: cannot mount a volume of web, retries in TIME')
})

const RELEASE = [
  'PVC protection controller: a Pod still uses orders: holds back its deletion',
  'PVC protection controller: no Pod uses orders any more: lets it go',
  'Volume controller: its claim is gone: marks the PV Released',
]

test.each([
  ['reclaim-policy', 0, RELEASE],
  ['reclaim-policy', 1, [...RELEASE, 'Provisioner: policy is Delete: deletes the PV and its disk']],
  [
    'claim-binding',
    1,
    [
      'Volume controller: small fits best: has bound orders to it',
      'Volume controller: no free PV fits orders: lets it wait',
    ],
  ],
])('the controllers of %s, claim %i', async (name, claim, messages) => {
  const drawings = (await propsOf<never>(name, claim)).map(volumesDrawing)
  expect(messagesOf(drawings.flatMap(actorsIn))).toEqual(messages)
})

test.each([
  [0, 'too small'],
  [2, 'does not offer RWX'],
])('a free volume says why it does not suit the claim (%i)', async (claim, reason) => {
  const frames = await propsOf<never>('claim-binding', claim)
  expect(lineTexts(volumesDrawing(frames[0]!), 'volume large')).toEqual(['10Gi · RWO,RWX', ''])
  expect(lineTexts(volumesDrawing(frames.at(-1)!), 'volume small')).toEqual(['2Gi · RWO', reason])
})

const rowsOf = ({ rows }: Drawing): readonly string[] =>
  rows.map((row) => row.map(({ name }) => name.replace(/…\w{5}/, '')).join(', '))

test('each actor stands beside what it looks after', async () => {
  expect(rowsOf(volumesDrawing((await propsOf<never>('claim-binding', 0))[0]!))).toEqual([
    'web',
    'PVC orders, Volume controller',
    'PV large, PV small',
  ])
  const reclaim = volumesDrawing((await propsOf<never>('reclaim-policy', 0))[0]!)
  expect(rowsOf(reclaim)).toEqual([
    'web',
    'PVC orders, PVC protection controller',
    'PV, Volume controller',
    'Disk, Provisioner',
  ])
  expect(lineTexts(reclaim, reclaim.rows[2]![0]!.id)).toBeUndefined()
})

test('the protection controller waits, and points at the claim, only while that is terminating', async () => {
  const drawings = (await propsOf<never>('reclaim-policy', 0)).map(volumesDrawing)
  const waiting = drawings.filter(({ links }) => links.some(({ type, to }) => type === 'wait' && to === 'claim'))
  expect(new Set(waiting.map(({ rows }) => rows[1]![0]!.status))).toEqual(new Set(['Terminating']))
})

test('a terminating Pod keeps the first place, and its replacement takes the second', async () => {
  const drawings = (await propsOf<never>('claim-outlives-pod', 0)).map(volumesDrawing)
  const places = drawings.map(({ rows }) => rows[0]!.findIndex(({ status }) => status === 'Terminating'))
  expect(new Set(places)).toEqual(new Set([-1, 0]))
})

test('a disk is drawn as deleted only if a provisioner was seen to delete it', async () => {
  const last = (await propsOf<never>('reclaim-policy', 1)).at(-1)!
  const diskIn = (props: ViewProps<never>) => itemsOf(volumesDrawing(props)).find(({ kind }) => kind === 'Disk')
  expect(diskIn(last)).toMatchObject({ status: 'deleted', emphasis: undefined })
  expect(diskIn({ ...last, cast: undefined })).toMatchObject({ emphasis: 'hidden' })
})

test.each([
  ['apply-drift', 0, 'Another writer: changes replicas, team in the live object'],
  ['apply-drift', 0, 'kubectl apply: the file says 2: sets replicas to 2'],
  ['apply-drift', 1, 'kubectl apply: finds nothing to change'],
  ['last-applied', 1, 'kubectl apply: you applied sale last time, but not now: removes it'],
  ['field-owners', 0, 'autoscaler: changes replicas in the live object'],
  ['field-owners', 0, 'API server: autoscaler manages replicas: refuses your apply'],
  ['field-owners', 1, 'API server: you force it: takes replicas from autoscaler'],
  ['field-owners', 2, 'API server: your file omits replicas: leaves it to autoscaler'],
  ['update-conflict', 0, 'API server: has a newer version: refuses your copy'],
  ['update-conflict', 1, 'API server: your copy has no version: overwrites the object'],
])('%s, claim %i, shows "%s"', async (name, claim, message) => {
  const frames = await propsOf<AppliedFields>(name, claim)
  expect(messagesOf(frames.flatMap(({ data }) => writersOf(data, APPLIED_STRINGS.en)))).toContain(message)
})

test.each([
  ['gateway-header', 0, 'takes the most specific match: sends it to api-v2'],
  ['gateway-header', 1, 'one rule matches: sends it to api-v1'],
  ['gateway-namespaces', 0, "may not use the rule's Service: answers 500"],
  ['gateway-namespaces', 3, 'has accepted no rule: answers 404'],
  ['gateway-weights', 0, 'picks a Service for each request, by weight'],
  ['gateway-weights', 2, 'picks by weight: sends it to api-v2'],
])('in %s, claim %i, the proxy %s', async (name, claim, message) => {
  const { data, stage } = (await propsOf<HttpRouting>(name, claim)).findLast((props) => props.stage! > 3)!
  expect(proxyActor(sceneOf(data, stage!, ROUTE_STRINGS.en)).status).toBe(message)
})

test('the proxy says nothing of its decision before the request has reached the rules', async () => {
  const { data } = (await propsOf<HttpRouting>('gateway-header', 1))[0]!
  const messages = [0, 1, 2].map((stage) => proxyActor(sceneOf(data, stage, ROUTE_STRINGS.en)).status)
  expect(messages).toEqual(['waits for requests', ...Array(2).fill('compares the request with its rules')])
})
