/** The run of a known mistake shows its failure at the time that the trial reports. */
import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { stateAt } from '#engine/check/model/runs/run-frames.ts'
import { HARMFUL_STEPS } from '#exercises/project/messages.ts'
import type { ShopFiles, StageId, TrialId } from '#exercises/project/stages.ts'
import { runTrials } from '#exercises/project/trials/run.ts'
import { Player } from '#shared/player/player.ts'
import { propertyStateAt } from '#shared/player/run.ts'
import { filesAfter } from '../../../../../tests/course/project-files.ts'
import { withReplay } from './derive.ts'
import type { Replay } from './replay.ts'

function changed(stage: StageId, name: string, from: string, to: string): ShopFiles {
  const files = filesAfter(stage)
  expect(files[name]).toContain(from)
  return { ...files, [name]: files[name].replace(from, to) }
}

function sceneAt({ run: { frames, properties }, visits }: Replay, frame: number) {
  const present = (tracks) =>
    tracks.filter((track) => stateAt(track, frame)).map((track) => ({ name: track.label, ...stateAt(track, frame) }))
  const values = properties.flatMap((property) => propertyStateAt(property, frame).values)
  return {
    at: frames.times[frame],
    pods: present(frames.pods),
    nodes: present(frames.nodes),
    backends: present(frames.links).filter(({ from, type }) => from === 'Service web' && type !== 'idle'),
    latencyBound: values.find(({ label }) => label.en === 'p99 latency')?.threshold.value,
    customers: propertyStateAt(properties[1], frame).type,
    values: Object.fromEntries(values.map(({ label, number }) => [label.en, number])),
    visit: visits[frame],
  }
}

const READY = 'ready `web` Pods'

const podsOf = ({ pods }, prefix: string) => pods.filter(({ name }) => name.startsWith(prefix))

const notesOf = (scene, prefix: string) => podsOf(scene, prefix).map(({ note }) => note?.en)

/** Also checks what holds for every run. */
function replayed(files: ShopFiles, trial: TrialId) {
  const { failure, replay } = structuredClone(withReplay([...runTrials(files, [trial])].at(-1)))
  const { run } = replay
  const scenes = run.frames.times.map((_, frame) => sceneAt(replay, frame))
  const scene = scenes[run.frames.violationFrame]
  const violation = run.moments.find(({ type }) => type === 'violation')
  const marked = violation.subjects.filter(({ kind }) => kind === 'Pod').map(({ key }) => key)
  expect(scene.pods.map(({ name }) => name)).toEqual(expect.arrayContaining(marked))
  expect(run.markers.length).toBeGreaterThan(0)
  expect(propertyStateAt(run.properties[0], violation.frame).type).toBe('broken')
  expect(render(h(Player, { run, language: 'zh-cn' }))).not.toMatch(/undefined|NaN|Infinity/)
  const harm = failure.timeline?.find(({ says }) => HARMFUL_STEPS.includes(says))
  if (harm) expect(scene.at).toBe(harm.at)
  return { failure, run, scenes, scene, harm, marked }
}

test.each<[TrialId, string]>([
  ['rollout', 'terminating'],
  ['broken-release', 'ready'],
])('in the trial %s, requests fail at the Pod that it names', (trial, type) => {
  const { scenes, scene, harm, marked } = replayed(filesAfter('compose'), trial)
  expect(marked).toEqual([harm.values.pod])
  const failsAtPod = ({ backends }) => backends.some(({ to, type }) => to === harm.values.pod && type === 'failing')
  expect(scenes.find(failsAtPod).at).toBe(harm.at)
  expect(scene.visit.outcome).not.toBe('shop')
  expect(podsOf(scene, marked[0])).toMatchObject([{ type }])
})

test('a drain without a budget leaves the Service without a ready Pod', () => {
  const { scenes, scene, harm, marked } = replayed(filesAfter('releases'), 'drain')
  expect(scenes[0].values[READY]).toBe(2)
  expect(scenes.findLast(({ at }) => at < harm.at).backends).toHaveLength(2)
  expect(scene.values[READY]).toBe(0)
  expect(scene.customers).toBe('broken')
  expect(marked).toEqual([])
})

test('a drain without a budget refuses customers if the old Pods stop before a new one is ready', () => {
  // kube-proxy uses terminating Pods while none is ready, so a long preStop pause can bridge the gap.
  const { scenes } = replayed(changed('releases', 'web.yaml', 'seconds: 5', 'seconds: 2'), 'drain')
  expect(scenes.some(({ values, visit }) => values[READY] === 0 && visit.outcome === 'refused')).toBe(true)
})

test('a blocked drain marks the Pod that stays', () => {
  const { failure, scene, harm, marked } = replayed(
    changed('drain', 'budget.yaml', 'Unavailable: 1', 'Unavailable: 0'),
    'drain',
  )
  expect(scene.at).toBe(harm.at)
  expect(marked).toEqual([failure.values.pod])
})

test('a lost zone takes all web Pods at once', () => {
  const { scenes, scene, harm } = replayed(filesAfter('drain'), 'lost-zone')
  expect(scene.at).toBe(harm.at)
  expect(scene.nodes).toHaveLength(4)
  const down = scene.nodes.filter(({ isDown }) => isDown)
  expect(scenes[0].visit.outcome).toBe('shop')
  expect(down[0].zone).toBeDefined()
  expect(down.map(({ zone }) => zone)).toEqual(Array(3).fill(down[0].zone))
  expect(podsOf(scene, 'web').map(({ node }) => down.some(({ name }) => name === node))).toEqual([true, true])
  expect(scene.visit.outcome).not.toBe('shop')
})

test.each<TrialId>(['neighbour', 'stray-pod'])('the intruder of the trial %s reaches the database', (trial) => {
  const { run, scene, harm, marked } = replayed(filesAfter('zones'), trial)
  const [intruder] = run.moments.find(({ type }) => type === 'step').subjects
  expect(stateAt(run.frames.links.at(-1), run.frames.violationFrame)).toMatchObject({
    from: intruder.key,
    to: marked[0],
  })
  expect(podsOf(scene, intruder.key)).toHaveLength(1)
  expect(scene.pods.filter(({ name }) => name !== intruder.key)).toHaveLength(3)
  expect(marked).toEqual([harm.values.pod])
})

test('the order is in the old database Pod, and not in the new one', () => {
  const { scenes, scene, harm } = replayed(filesAfter('neighbours'), 'database-restart')
  expect(scene.at).toBe(harm.at)
  expect(notesOf(scenes[0], 'db')).toEqual(['has the order'])
  expect(notesOf(scene, 'db')).toEqual(['no order'])
})

test('two database Pods share a node', () => {
  const files = changed('data', 'db.yaml', 'type: Recreate', 'type: RollingUpdate')
  const { failure, scene, marked } = replayed(files, 'database-restart')
  const nodes = marked.map((name) => podsOf(scene, name)[0].node)
  expect(scene.at).toBe(failure.timeline.at(-1).at)
  expect(nodes).toEqual([nodes[0], nodes[0]])
})

test.each([
  ['no database', filesAfter(undefined), 'database-error'],
  ['a wrong host', changed('compose', 'web.yaml', 'value: db', 'value: mysql'), 'database-error'],
  ['a misspelt image', changed('compose', 'web.yaml', 'wordpress:', 'wordpres:'), 'refused'],
])('a shop with %s does not open', (_mistake, files, outcome) => {
  const { scenes, scene } = replayed(files, 'opens')
  expect(scenes[0].pods).toEqual([])
  expect(scene.pods.length).toBeGreaterThan(0)
  expect(scene.customers).toBe('broken')
  expect(scene.visit.outcome).toBe(outcome)
})

test('a sale shows the figures of its narration, the bound that they break, and the Pods at their CPU limit', () => {
  const { scenes, scene, harm } = replayed(filesAfter('data'), 'sale')
  const [before] = scenes
  expect(before.values).toMatchObject({ [READY]: 2, errors: 0 })
  expect(scene.values['pages a second']).toBeGreaterThan(before.values['pages a second'])
  expect(scene.values).toMatchObject({
    'pages a second': harm.values.rate,
    'p99 latency': harm.values.seconds,
  })
  expect(scene.latencyBound).toBe(1)
  expect(scene.customers).toBe('broken')
  expect(notesOf(before, 'web')).toEqual(Array(2).fill('CPU 100/1000m'))
  expect(notesOf(scene, 'web')).toEqual(Array(2).fill('CPU 1000/1000m'))
})

test('Pods that wait for a node are shown with what the autoscaler wants, and with the other team’s Pod', () => {
  const { scene } = replayed(changed('sale', 'web.yaml', 'ScheduleAnyway', 'DoNotSchedule'), 'sale')
  const [, wanted] = Object.entries(scene.values).find(([label]) => label.startsWith('HPA wants'))
  expect(wanted).toBeGreaterThan(scene.values[READY])
  expect(notesOf(scene, '')).toContain('requests 3000m')
})

test('a Pod’s card says that it hangs, was restarted or is slow', () => {
  expect(podsOf(replayed(filesAfter('data'), 'hung-pod').scene, 'web').map(({ status }) => status)).toContain('hung')
  const { scene } = replayed(changed('sale', 'web.yaml', '/readme.html', '/'), 'slow-database')
  expect(podsOf(scene, 'web').map(({ restarts }) => restarts)).toContain(1)
  expect(notesOf(scene, 'db')).toEqual(['2 s a query'])
  expect(scene.latencyBound).toBe(3)
})

test('a failure before the one that is reported is narrated too', () => {
  const { run, scenes, harm } = replayed(filesAfter('compose'), 'broken-release')
  const told = run.moments.find(({ sentence }) => sentence.en.includes('has stopped'))
  expect(scenes[told.frame].at).toBe(scenes.find(({ customers }) => customers === 'broken').at)
  expect(harm.says).toBe('not-listening')
})

test('a sale that the shop survives is replayed without a failure', () => {
  const { run } = withReplay([...runTrials(filesAfter('sale'), ['sale'])].at(-1)).replay
  const html = render(h(Player, { run, language: 'en' }))
  expect(html).toMatch(/serves 300 pages a second with 10 Pods. The worst p99 latency of the sale was 0\.\d seconds/)
  expect(html).not.toMatch(/undefined|NaN/)
  expect(run.moments.filter(({ type }) => type === 'fault' || type === 'violation')).toEqual([])
  expect(run.properties.map(({ verdict }) => verdict)).toEqual(['held', 'held'])
})
