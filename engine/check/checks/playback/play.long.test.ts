import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { advanceHistory, applyAction, openShared, sharedFrom } from '../../../cluster/history.ts'
import { presetWorld } from '../../../cluster/presets/presets.ts'
import { allPods } from '../../../cluster/world.ts'
import { runCommand, saveFiles, startCluster } from '../../deploy/apply/start.ts'
import { runCheck } from '../run-check.ts'
import { playPlan, retargetPlan } from './play.ts'
import { checkSourceSchema, runPlanSchema } from './schema.ts'
import { sourceOptionsOf } from './source.ts'

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: 'nginx:1.27'}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`

const READY = `"pods.labelled('app=web').ready().size() >= 1"`
const DELETIONS = `faults: {kinds: [PodDeletion], max: 1}, expect: [{always: ${READY}}, {eventually: ready}]`
const ANSWERS = `faults: {kinds: [PodDeletion], max: 1}, expect: [{always: "answers('web:80')"}]`
const SCALE_TO_ZERO = '{run: kubectl scale deploy/web --replicas=0}'
const NO_FAULTS = { seed: 1, faults: [] }

const sourceOf = (spec, web = WEB) => ({
  path: 'check.yaml',
  files: {
    'check.yaml': `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: {manifests: [web.yaml], ${spec}}\n`,
    'web.yaml': web,
  },
})

const verdictsOf = ({ run }) => run.properties.map(({ verdict }) => verdict)

const colours = ({ changes }) =>
  changes.map(({ state }) => state.type).filter((type, index, all) => type !== all[index - 1])

function deletionAt(source, at, fields = {}) {
  const { untried, faultsAt } = playPlan(source, NO_FAULTS)
  const [{ targets, ...fault }] = faultsAt(untried.frames.times.findLastIndex((time) => time <= at))
  return { seed: 1, faults: [{ ...fault, at, target: targets[0], ...fields }] }
}

const replayed = (recording) => openShared(recording, presetWorld(recording.preset, recording.seed))

test('a run says in both languages why it has not tested an expectation', () => {
  const { run } = playPlan(sourceOf('expect: [{when: "!ready", then: ready}]'), NO_FAULTS)
  expect(run.properties[0].reason).toEqual({
    en: 'the `when` condition was never true in this run',
    'zh-cn': '`when` 条件在这次运行中从未成立',
  })
})

test('the marker of a command shows the name of its step, if that has one', () => {
  const steps = '[{name: close, run: kubectl scale deploy/web --replicas=0}, {run: kubectl get pods}]'
  const { run } = playPlan(sourceOf(`steps: ${steps}, expect: [{always: ${READY}}]`), NO_FAULTS)
  expect(run.markers.map(({ label }) => label.en)).toEqual(['`close`', '`kubectl get pods`'])
})

describe('a plan with one deletion', () => {
  const source = sourceOf(DELETIONS)
  const play = (at, fields?) => playPlan(source, deletionAt(source, at, fields))

  test('goes on after the violation, and judges the other expectations', () => {
    const playback = play(5000)
    const { frames, properties, markers } = playback.run
    expect(verdictsOf(playback)).toEqual(['broken', 'held'])
    expect(properties[0].changes[1].frame).toBe(frames.violationFrame)
    expect(properties.map(colours)).toEqual([
      ['holds', 'broken', 'holds'],
      ['idle', 'holds'],
    ])
    expect(properties[0].changes.map(({ state }) => state.values[0].number)).toEqual([1, 0, 1])
    expect(markers).toMatchObject([{ type: 'fault', at: 5000, planIndex: 0 }])
  })

  test('passes with the fault switched off, from the same deployment', () => {
    const playback = play(5000, { isOff: true })
    expect(verdictsOf(playback)).toEqual(['held', 'held'])
    expect(playback.run.frames).not.toHaveProperty('violationFrame')
    expect(playback.run.markers[0].effect).toBe('off')
    expect(playback.worldAt(0)).toBe(play(0).worldAt(0))
  })

  test('does not pass if the fault misses', () => {
    const playback = play(5000, { target: 'default/gone' })
    expect([...verdictsOf(playback), playback.run.markers[0].effect]).toEqual(['undecided', 'undecided', 'missed'])
  })

  test('still breaks if the fault is moved beyond the planned end', () => {
    expect(colours(play(500_000).run.properties[0])).toEqual(['holds', 'broken', 'holds'])
  })

  test('has a world, a recording and the value of any expression for each frame', () => {
    const { run, worldAt, recordingAt, evaluate } = play(5000)
    const frame = run.frames.violationFrame + 2
    expect(allPods(replayed(recordingAt(frame)).world)).toEqual(allPods(worldAt(frame)))
    expect(evaluate('pods.ready().size()').values[frame]).toEqual({ text: '0', number: 0 })
    expect(evaluate('ready').values.at(-1)).toEqual({ text: 'true', holds: true })
    expect(evaluate('pods[9]').values[0].isError).toBe(true)
    expect(evaluate('1 + pds').error.column).toBe(5)
  })
})

test.each([
  [`expect: [{never: "pods.labelled('app=wbe').size() > 0"}]`, ['not reached']],
  ['steps: [{run: kubectl delete pod gone}], expect: [{always: ready}]', ['undecided']],
  ['steps: [{wait: ready}, {wait: "false", within: 5s}], expect: [{always: ready}]', ['undecided', 'held', 'broken']],
  ['steps: [{run: kubectl create cm a, refused: forbidden}], expect: [{converges: true}]', ['held', 'broken']],
  [`steps: [${SCALE_TO_ZERO}], expect: [{when: "pods.size() == 0", then: ${READY}, within: 5s}]`, ['broken']],
  [`steps: [${SCALE_TO_ZERO}], expect: [{steady: pods.size()}, {sometimes: "pods.size() == 0"}]`, ['held', 'held']],
])('the verdicts of one run: %s', (spec, verdicts) => {
  const playback = playPlan(sourceOf(spec), NO_FAULTS)
  expect(verdictsOf(playback)).toEqual(verdicts)
  for (const track of playback.run.properties)
    expect(colours(track).includes('broken')).toBe(track.verdict === 'broken')
})

test.each([
  [`steps: [${SCALE_TO_ZERO}], expect: [{always: ${READY}}, {eventually: ${READY}, within: 5s}]`, [0, 1]],
  [`steps: [${SCALE_TO_ZERO}], expect: [{always: ${READY}}, {always: ready, after: installStart}]`, [1, 0]],
  [`steps: [{forEach: node, fault: NodeCrash}], expect: [{always: "answers('web:80')"}]`, [0]],
])('each counterexample is the recording of its plan: %s', (spec, expectations) => {
  const source = sourceOf(spec)
  const { playbacks, counterexample } = runCheck(sourceOptionsOf(source))
  expect(playbacks.map(({ plan }) => plan.expectation)).toEqual(expectations)
  const { times, violationFrame } = playbacks[0].run.frames
  expect(times[violationFrame]).toBe(counterexample.at)
  for (const { plan, run } of playbacks) expect(playPlan(source, runPlanSchema.parse(plan)).run).toEqual(run)
})

test.each([
  [5000, '{when: "!ready", then: "pods.size() == 9", within: 2m}'],
  [4999, '{eventually: ready}'],
  [9000, '{eventually: ready}'],
])('a fault at %i ms, near or after the planned end, has time to break %s', (at, expectation) => {
  const steps = '[{at: 0s, run: kubectl create quota none --hard=pods=0}]'
  const source = sourceOf(`duration: 5s, steps: ${steps}, faults: {kinds: [PodDeletion]}, expect: [${expectation}]`)
  expect(verdictsOf(playPlan(source, deletionAt(source, at)))).toEqual(['broken'])
})

test('the fixed source passes the same plan, although its Pods have other names', () => {
  const source = sourceOf(ANSWERS)
  const playback = playPlan(source, deletionAt(source, 0))
  const fixed = playback.fixed()
  expect(playback.run.cure).toMatchObject({
    isTried: true,
    diff: expect.arrayContaining([expect.stringMatching(/^\+ +preStop:/)]),
  })
  expect(verdictsOf(playPlan(fixed.source, fixed.plan))).toEqual(['held'])
})

test.each([1, 2])('a count of %i ready Pods is cured with one more replica', (count) => {
  const source = sourceOf(DELETIONS.replace('>= 1', `>= ${count}`), WEB.replace('replicas: 1', `replicas: ${count}`))
  expect(playPlan(source, deletionAt(source, 0)).fixed().source.files['web.yaml']).toBe(
    WEB.replace('replicas: 1', `replicas: ${count + 1}`),
  )
})

test.each([
  ['tests/checks/all-on-one-node.yaml', 1, /^- +nodeSelector:/m],
  ['tests/checks/rollout-without-room.yaml', 1, /^\+ +maxUnavailable: 1/m],
  // Spreading would pass only because the two Pods then share another node.
  ['engine/check/checks/playback/testdata/too-few-replicas.yaml', 1556, /^\+ +replicas: 4/m],
])('the cure of %s follows from the state of its workloads', (path, seed, change) => {
  const { playbacks } = runCheck({ ...sourceOptionsOf({ path, files: { [path]: readFileSync(path, 'utf8') } }), seed })
  expect(playbacks[0].run.cure.diff.join('\n')).toMatch(change)
})

test.each([false, true])('a fault on a Pod that the run creates finds its counterpart (off: %s)', (isOff) => {
  const spec = `steps: [{run: kubectl rollout restart deploy/web}], ${DELETIONS}`
  const from = sourceOf(spec)
  const to = sourceOf(spec, WEB.replace('name: web, image', 'name: main, image'))
  expect(retargetPlan(from, deletionAt(from, 60_000, { isOff }), to)).toEqual(deletionAt(to, 60_000, { isOff }))
})

test('a search starts from a cluster with a broken Pod and a busy terminal, and tries its cure there', () => {
  const lines = [
    'kubectl apply -f add-ons/local-path-storage.yaml -f web.yaml',
    'kubectl run bad --image=nginx:missing',
    'sleep 30',
  ]
  const ready = lines.reduce(runCommand, saveFiles(startCluster('one-node', 7), { 'web.yaml': WEB }))
  const watching = applyAction(ready, { type: 'line/entered', terminal: 'main', line: 'kubectl get pods -w' })
  const start = sharedFrom(advanceHistory(watching, watching.world.now + 1000))
  const source = checkSourceSchema.parse({ ...sourceOf(`steps: [{run: kubectl get pods}], ${ANSWERS}`), start })
  const host = { openStart: replayed }
  const [{ plan, run }] = runCheck(sourceOptionsOf(source, host)).playbacks
  expect(run.frames.pods.filter(({ label }) => label.includes('/'))).toEqual([])
  expect(allPods(ready.world).map(({ metadata }) => `default/${metadata.name}`)).toContain(plan.faults[0].target)
  const fixed = playPlan(source, plan, host).fixed()
  expect(verdictsOf(playPlan(fixed.source, fixed.plan, host))).toEqual(['held'])
})

describe('a cluster that is in use', () => {
  const startAfter = (...lines) =>
    sharedFrom(
      ['kubectl apply -f web.yaml', 'sleep 30', ...lines].reduce(
        runCommand,
        saveFiles(startCluster('one-node', 7), { 'web.yaml': WEB }),
      ),
    )
  const play = (source, start) => playPlan({ ...source, start }, NO_FAULTS, { openStart: replayed })

  test('gets no tried cure for what passes by waiting alone', () => {
    const playback = play(sourceOf(ANSWERS), startAfter('kubectl delete pods --all --wait=false'))
    expect(verdictsOf(playback)).toEqual(['broken'])
    expect(playback.run.cure?.isTried).not.toBe(true)
  })

  test('gets a change of an annotation', () => {
    const web = WEB.replace('{name: web}\nspec: {selector', '{name: web, annotations: {owner: shop}}\nspec: {selector')
    const source = sourceOf(
      `expect: [{always: "services.exists(s, has(s.metadata.annotations) && 'owner' in s.metadata.annotations)"}]`,
      web,
    )
    expect(verdictsOf(play(source, startAfter()))).toEqual(['held'])
  })
})

test('secrets are masked in the run and in evaluated values', () => {
  const secret = 'hunter2-Xk29qLm'
  const web = `${WEB}---\napiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {token: ${secret}}\n`
  const spec = `steps: [{run: "echo ${secret}"}], expect: [{always: "secrets.all(s, string(s.data.token) == '${secret}!')"}]`
  const { run, evaluate } = playPlan(sourceOf(spec, web), NO_FAULTS)
  const shown = JSON.stringify([run, evaluate('secrets[0].data'), evaluate('secrets[0].metadata.annotations')])
  expect([secret, btoa(secret)].filter((text) => shown.includes(text))).toEqual([])
})

test.each([
  [{ ...sourceOf(DELETIONS), name: 'b' }, 'no Check with the name "b"'],
  [{ path: 'check.yaml', files: { 'check.yaml': sourceOf(DELETIONS).files['check.yaml'] } }, 'no file or folder'],
  [sourceOf('expect: [{always: pds}]'), 'invalid CEL expression'],
  [sourceOf(DELETIONS, WEB.replace('replicas: 1', 'replicas: -1')), 'spec.replicas'],
  [sourceOf(`steps: [{forEach: zone, fault: NodeCrash}], ${DELETIONS}`), 'the zone of this run'],
])('a source that cannot be played says why: %#', (source, message) => {
  expect(playPlan(source, NO_FAULTS).findings[0].message).toContain(message)
})

test('an untrusted plan has only known faults and fields, and possible times', () => {
  const fault = { fault: 'NodeCrash', target: 'node-1', at: 0, duration: 1 }
  const parse = (fields) => runPlanSchema.safeParse({ seed: 1, faults: [{ ...fault, ...fields }] }).data?.faults[0]
  expect([{ run: 'ls' }, { fault: 'constructor' }, { at: -1 }, { duration: 1e15 }].map(parse)).toEqual([
    fault,
    undefined,
    undefined,
    undefined,
  ])
})
