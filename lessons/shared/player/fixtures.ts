/** Recorded runs for tests. */
import type { Marker, PropertyState, RecordedRun, Sentence } from '#engine/check/model/runs/recorded-run.ts'
import type { NodeState, PodState, RunFrames, Track } from '#engine/check/model/runs/run-frames.ts'
import type { FaultKind } from '#engine/search/faults/kinds.ts'

/** It takes ten minutes, and is broken for 200 ms. `text` stands wherever a user's text can. */
export function brokenRun(text = 'web'): RecordedRun {
  const sentence = { en: text, 'zh-cn': text }
  const tracks = <State>(state: State, label = text): readonly Track<State>[] => [
    { label, changes: [{ frame: 0, state }] },
  ]
  const state = (type: PropertyState['type'], number: number): PropertyState => ({
    type,
    values: [{ label: sentence, text: String(number), number }],
  })
  const changes = [
    { frame: 0, state: state('holds', 2) },
    { frame: 1, state: state('broken', 1) },
    { frame: 2, state: state('holds', 2) },
  ]
  return {
    frames: {
      times: [0, 300_000, 300_200, 600_000],
      violationFrame: 1,
      nodes: tracks({ isReady: true, isDown: false, isCordoned: false }, `node ${text}`),
      pods: tracks({ type: 'failing', statusText: text, restarts: 2, node: `node ${text}` }),
      parts: tracks({ kind: 'Service', row: 'middle', title: sentence, text: sentence }, `Service ${text}`),
      links: tracks({ from: `Service ${text}`, to: text, type: 'failing', text: sentence }),
      sources: tracks({ rate: 1, errorRate: 1, latency: { median: 1, p99: 1 }, failure: text }),
      omitted: { frames: 3, pods: 1, nodes: 0, sources: 0 },
    },
    properties: [{ title: sentence, says: text, verdict: 'broken', changes }],
    markers: [{ type: 'fault', at: 300_000, label: sentence, planIndex: 0 }],
    moments: [
      { type: 'start', frame: 0, sentence, subjects: [] },
      { type: 'violation', frame: 1, sentence, subjects: [{ kind: 'Role', key: text, detail: text }] },
      { type: 'effect', frame: 1, sentence, subjects: [] },
    ],
    cause: sentence,
    cure: { sentence, diff: [`+${text}`], isTried: true },
  }
}

export const words = (text: string): Sentence => ({ en: text, 'zh-cn': text })

/** The states are given by frame, as in `{ 0: ready, 3: undefined }` for a Pod that is deleted in frame 3. */
export const track = <State>(label: string, states: Readonly<Record<number, State | undefined>>): Track<State> => ({
  label,
  changes: Object.entries(states).map(([frame, state]) => ({ frame: Number(frame), ...(state && { state }) })),
})

export const UP: NodeState = { isReady: true, isDown: false, isCordoned: false }
export const READY: PodState = { type: 'ready', statusText: 'Running', restarts: 0, node: 'node-1' }

export const faultAt = (at: number, type: FaultKind, target: string, more: Partial<Marker> = {}): Marker => ({
  type: 'fault',
  at,
  label: words(type),
  fault: { type, target },
  ...more,
})

/** By default, it has one healthy node, no Pod, and a frame every five seconds for half a minute. */
export const runWith = (frames: Partial<RunFrames> = {}, more: Partial<RecordedRun> = {}): RecordedRun => ({
  frames: {
    times: [0, 5000, 10_000, 15_000, 20_000, 25_000, 30_000],
    nodes: [track('node-1', { 0: UP })],
    pods: [],
    parts: [],
    links: [],
    sources: [],
    omitted: { frames: 0, pods: 0, nodes: 0, sources: 0 },
    ...frames,
  },
  properties: [],
  markers: [],
  moments: [],
  ...more,
})
