/** A recorded run for tests. */
import type { PropertyState, RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { Track } from '#engine/check/model/runs/run-frames.ts'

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
