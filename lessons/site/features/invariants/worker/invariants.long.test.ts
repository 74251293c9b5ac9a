/** The learner's invariants are judged after every fact, and become Checks that run. */
import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { playPlan } from '#engine/check/checks/playback/play.ts'
import { openShared, sharedFrom } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { allPods, terminalOf } from '#engine/cluster/world.ts'
import { lazy } from '#engine/std/cache.ts'
import { advance, applyAction, beginSession, enter, newSession, undo } from '../../../session/worker/session.ts'
import { GUARANTEE_NOTES } from '../guarantee-notes.ts'
import { APPLY_FIX } from '../model.ts'
import * as queries from '../queries.ts'
import { ownObjectsOf } from './own-objects.ts'
import { createWatch } from './watch.ts'

const READY = "pods.labelled('app=web').ready().size() >= 2"
const SET = { invariants: [{ text: READY, title: 'Two are ready' }], kinds: ['PodDeletion'], maxFaults: 2 }

const never = () => false
const after = (session, ...lines: string[]) => advance(enter(session, lines), session.history.world.now + 30_000, never)
const initial = lazy(() => presetWorld('laptop', 1))
const running = lazy(() =>
  after(
    beginSession('laptop', 1, initial()),
    'kubectl create deployment web --image=nginx:1.27 --replicas=2',
    'kubectl expose deployment web --port=80',
    'kubectl create secret generic db --from-literal=password=hunter2-hunter2',
  ),
)
const watched = (text: string) => [{ text, since: running().history.world.now }]
const statusOf = (session, text: string, watch = createWatch()) => watch(session, watched(text), 'en', never)[0]

test('a violation between two requests counts, also after a reload and in slices, and an undo removes it', () => {
  const text = 'deployments.all(d, d.spec.replicas >= 2)'
  const watch = createWatch()
  expect(statusOf(running(), text, watch).type).toBe('holds')
  const dipped = after(running(), 'kubectl scale deploy web --replicas=1; kubectl scale deploy web --replicas=2')
  const status = statusOf(dipped, text, watch)
  expect(status).toMatchObject({ type: 'recovered', breachCount: 1 })
  expect(status.breaches[0].until - status.breaches[0].from).toBeLessThan(120)

  const reloaded = newSession(openShared(sharedFrom(dipped.history), initial()))
  const sliced = createWatch()
  expect(sliced(reloaded, watched(text), 'en', () => true)[0].type).toBe('replaying')
  expect(statusOf(reloaded, text, sliced)).toEqual(status)
  expect(statusOf(after(undo(dipped), 'true'), text, watch)).toMatchObject({ type: 'holds', breachCount: 0 })
})

test('a broken invariant has its measured value', () => {
  const status = statusOf(after(running(), 'kubectl scale deploy web --replicas=1'), READY)
  expect(status).toMatchObject({ type: 'broken', values: [{ number: 1 }], breaches: [{ values: [{ number: 1 }] }] })
})

test.each([
  ["pods.labelled('app=wbe').size() <= 2", 'unmatched', 'app=web'],
  ['pods.size() == 3', 'not-yet', '"number":2'],
  ['pods.size(', 'invalid', 'incomplete'],
  ["errorRate('shop', '1m') < 0.1", 'undecided', 'shop'],
  ["secrets.all(s, {'a': 1}[string(s.data.password)] == 1)", 'not-yet', 'no such key'],
])('%s gets no tick', (text, type, shown) => {
  const status = statusOf(running(), text)
  expect(status.type).toBe(type)
  expect(JSON.stringify(status)).toContain(shown)
  expect(JSON.stringify(status)).not.toMatch(/hunter2|aHVudGVy/)
})

test('each example holds in the cluster that it was made from', () => {
  const { examples } = queries.suggestions(running())
  expect(examples.map(({ text }) => statusOf(running(), text).type)).toEqual(['holds', 'holds', 'holds'])
})

test.each(['laptop', 'control-plane', 'cloud'])(
  'a new cluster of the preset %s has no objects of the learner',
  (preset) => {
    expect(ownObjectsOf(preset === 'laptop' ? initial() : presetWorld(preset, 1)).objects).toEqual([])
  },
)

test('the saved Check runs by itself, has no secret, and overwrites nothing', () => {
  const { path, text } = queries.checkFile(running(), SET)
  expect(text).not.toMatch(/hunter2|aHVudGVy|terminationMessagePath/)
  const { run } = playPlan({ path, files: { [path]: text } }, { seed: 1, faults: [] })
  expect(run.properties[0].verdict).toBe('held')
  const crowded = after(running(), `touch ${path}; mkdir invariants-2.yaml`)
  expect(queries.checkFile(crowded, SET).path).toBe('invariants-3.yaml')
})

test('the fix of a counterexample can be applied to the cluster, which outdates the search', () => {
  const { history } = running()
  const source = queries.source(running(), { ...SET, maxFaults: 1 })
  const { name } = allPods(history.world).find(({ metadata }) => metadata.labels.app === 'web').metadata
  const faults = [{ fault: 'PodDeletion', target: `default/${name}`, at: 0, duration: 0 }]
  const fixed = playPlan(source, { seed: 1, faults }, { openStart: () => history }).fixed()
  const { text } = queries.fixFile(running(), source, fixed.source)
  expect(text).not.toContain('kind: Service')
  const saved = applyAction(running(), { type: 'file/saved', terminal: 'main', path: '/tmp/fix.yaml', text })
  const repaired = after(saved, `${APPLY_FIX} /tmp/fix.yaml`)
  expect(JSON.stringify(terminalOf(repaired.history.world, 'main').printed)).not.toContain('Warning')
  expect(statusOf(repaired, READY).values[0].number).toBe(3)
  expect(queries.source(saved, SET).files).toEqual(queries.source(running(), SET).files)
  expect(queries.source(repaired, SET).files).not.toEqual(queries.source(running(), SET).files)
})

test('a search starts from a cluster with bare Pods, a node port, a Job, a Secret in use and a broken workload', () => {
  const session = after(
    running(),
    'kubectl run client --image=nginx:1.27',
    'kubectl run stuck --image=nginx:1.72',
    'kubectl expose deployment web --name=outside --type=NodePort --port=80',
    'kubectl create job once --image=busybox:1.36 -- true',
    'kubectl create deployment typo --image=nginx:1.27 -- false',
    'kubectl set env deployment/web --from=secret/db',
  )
  const played = playPlan(queries.source(session, SET), { seed: 1, faults: [] }, { openStart: () => session.history })
  expect(played.findings).toBeUndefined()
  expect(played.run.frames.pods.filter(({ label }) => label.includes('/'))).toEqual([])
  expect(played.run.properties).toMatchObject([{ verdict: 'held' }])
})

test('each guarantee has a translation, and lessons that exist', () => {
  expect(Object.keys(GUARANTEE_NOTES)).toEqual(queries.guarantees(running()).map(({ description }) => description))
  const lessons = globSync('lessons/[0-9]*/*').map((folder) => folder.replace(/^.*[/\\]/, ''))
  expect(lessons).toEqual(expect.arrayContaining(Object.values(GUARANTEE_NOTES).flatMap((note) => note.lessons)))
})
