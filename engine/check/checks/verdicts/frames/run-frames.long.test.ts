import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { FRAME_LIMITS, stateAt } from '../../../model/runs/run-frames.ts'
import { alwaysYaml, runTrafficCheck, serverYaml, shopTraffic } from '../../traffic/fixtures.ts'
import { framesToKeep, runFramesAt } from './run-frames.ts'

const recordedCheck = (fields, manifests?) => runTrafficCheck(fields, manifests, '', { recordsPlaybacks: true })

const framesOf = (fields, manifests?) => recordedCheck(fields, manifests).playbacks[0].run.frames

const statesAt = (tracks, frame) => tracks.map((track) => stateAt(track, frame)).filter(Boolean)

const backendsAt = ({ links }, frame, type) =>
  statesAt(links, frame)
    .filter((link) => link.from === 'Service web' && link.type === type)
    .map(({ to }) => to)
    .sort()

test('a Check that holds has no frames', () => {
  const { verdicts, playbacks = [] } = recordedCheck({ expect: alwaysYaml('ready') })
  expect([verdicts, playbacks]).toEqual([['held'], []])
})

test('a crashed node is down at once, while its Pod stays Ready and answers no request', () => {
  const frames = framesOf({
    cluster: 'one-node',
    steps: '[{after: 5s, fault: NodeCrash, target: node-1, duration: 20s}]',
    expect: alwaysYaml("answers('web')"),
  })
  const { times, violationFrame, nodes, pods } = frames
  expect([times[0], times[violationFrame]]).toEqual([0, 5000])
  expect(backendsAt(frames, 0, 'flowing')).toEqual(pods.map(({ label }) => label))
  expect(statesAt(nodes, violationFrame)).toEqual([{ isReady: true, isDown: true, isCordoned: false }])
  expect(statesAt(pods, violationFrame)).toMatchObject([{ type: 'ready' }, { type: 'ready' }])
  expect(backendsAt(frames, violationFrame, 'flowing')).toEqual([])
  expect(stateAt(frames.parts[0], violationFrame).title.en).toBe('No answer')
  expect(times).toContain(25_000)
  expect(statesAt(pods, times.length - 1).map(({ restarts }) => restarts)).toEqual([1, 1])
})

test('the violation shows the Pod that has shut down and is still an endpoint', () => {
  const { violationFrame, pods, links } = framesOf(
    { steps: '[{run: kubectl rollout restart deploy/web}]', expect: alwaysYaml("answers('web')") },
    serverYaml('web', { image: 'nginx:1.27', container: 'readinessProbe: {httpGet: {port: 80}}' }),
  )
  const terminating = pods.find((track) => stateAt(track, violationFrame)?.type === 'terminating')
  expect(backendsAt({ links }, violationFrame, 'failing')).toEqual([terminating.label])
  expect(backendsAt({ links }, violationFrame, 'flowing')).not.toEqual([])
})

test('each step has a frame, and a new Pod is first on no node', () => {
  const { playbacks } = recordedCheck({
    steps: '[{run: kubectl set image deploy/web main=nginx:missing}]',
    expect: '[{eventually: ready, within: 30s}]',
  })
  const { times, pods, violationFrame } = playbacks[0].run.frames
  expect(times).toEqual(times.toSorted((one, other) => one - other))
  expect(times).toEqual(expect.arrayContaining(playbacks[0].run.markers.map(({ at }) => at)))
  expect(pods.at(-1).changes[0].state).toEqual({
    type: 'not-ready',
    statusText: 'Pending',
    restarts: 0,
    status: 'starting',
    owner: 'web',
    revision: expect.stringMatching(/^web \w+$/),
  })
  expect(stateAt(pods.at(-1), violationFrame)).toMatchObject({ type: 'failing', node: expect.any(String) })
  expect(pods[0].changes).toHaveLength(1)
})

test('with traffic, a frame has the rate, the errors and the latency of each source', () => {
  const { sources, parts, violationFrame } = framesOf({
    traffic: shopTraffic('10/s'),
    steps: '[{run: kubectl scale deploy/web --replicas=0}]',
    expect: alwaysYaml("errorRate('shop', '10s') < 0.5"),
  })
  expect(stateAt(parts[0], violationFrame).title.en).toBe('100% fail')
  expect(stateAt(sources[0], 0)).toEqual({ rate: 0, errorRate: 0 })
  const healthy = stateAt(sources[0], 1)
  expect([healthy.rate, healthy.errorRate, healthy.failure]).toEqual([10, 0, undefined])
  expect(healthy.latency.p99).toBeGreaterThanOrEqual(healthy.latency.median)
  expect(stateAt(sources[0], violationFrame)).toMatchObject({ rate: 10, errorRate: 1, failure: 'no-endpoints' })
})

test('beyond the limits, what is nearest to the violation stays, and the rest is counted', () => {
  const times = Array.from({ length: 2000 }, (_, index) => index)
  const pods = new Map(times.map((at) => [`pod-${at}`, [{ observation: at, state: { restarts: at } }]]))
  const observations = { times, violation: 1500, pods, nodes: new Map() }
  const run = { check: {}, initial: { world: { now: 0 } }, world: { now: 1999 } }
  const frames = runFramesAt(framesToKeep(observations, run, [{ at: 7 }]), observations, run)
  expect(frames.times).toHaveLength(FRAME_LIMITS.frames)
  expect(frames.times).toEqual(expect.arrayContaining([0, 7, 1499, 1501, 1999]))
  expect(frames.times[frames.violationFrame]).toBe(1500)
  expect(frames.pods.at(-1)).toEqual({
    label: 'pod-1500',
    changes: [{ frame: frames.violationFrame, state: { restarts: 1500 } }],
  })
  expect(frames.omitted).toMatchObject({ frames: 2000 - FRAME_LIMITS.frames, pods: 2000 - FRAME_LIMITS.pods })
})

test('a total of failed requests is followed to the planned end, and frames fail only where the text says so', () => {
  const { playbacks, series, traffic, text } = recordedCheck(
    {
      traffic: shopTraffic('10/s'),
      steps:
        '[{after: 5s, fault: PodDeletion, target: app=web}, {after: 20s, run: kubectl rollout restart deploy/web}]',
      expect: alwaysYaml("failedRequests('shop') == 0"),
    },
    serverYaml('web', { replicas: 1 }),
  )
  const { times, sources } = playbacks[0].run.frames
  const { from, until } = traffic[0].failures
  const failing = times.filter((_at, frame) => stateAt(sources[0], frame).failure)
  expect(series.duration).toBeLessThan(300_000)
  expect(failing[0]).toBeGreaterThanOrEqual(from)
  expect(times[times.indexOf(failing.at(-1)) + 1]).toBeLessThanOrEqual(until + 1000)
  expect(text).toContain('was terminated by the PodDeletion fault')
  expect(text).not.toMatch(/\d\.\d+ (requests|in all)/)
})
