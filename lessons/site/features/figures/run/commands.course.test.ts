/** The rules that all figures share, tried on the home page's figure and the manual's example. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { DIAGRAM_NAMES } from '../../pictures/names.ts'
import { figureFileNamed } from '../catalogue.ts'
import { loadFigure } from '../load.ts'
import { loadPictureData } from '../picture-data.ts'
import type { Command } from '../protocol.ts'
import { applyCommand, startFigure } from './commands.ts'
import { frameOf } from './frame.ts'
import type { FigureRun } from './state.ts'

await Promise.all(DIAGRAM_NAMES.map(loadPictureData))

const home = startFigure(loadFigure(figureFileNamed('self-healing')).figure)
const example = loadFigure('lessons/site/features/figures/file/figure-v1.yaml').figure

const ticks = (count: number): Command[] => Array.from({ length: count }, () => ({ type: 'tick' }))
const press = (control: string): Command => ({ type: 'press', control })

function framesOf(start: FigureRun, commands: readonly Command[]) {
  let run = start
  return commands.map((command) => {
    run = applyCommand(run, command)
    return frameOf(run)
  })
}

test('only the requests to the Pod on a node that is cut off fail', () => {
  const frames = framesOf(home, [press('cut'), ...ticks(30)])
  const node = frames[0]!.nodes.find(({ fault }) => fault === 'cut')!
  const failed = frames.flatMap(({ requests }) => requests).filter(({ outcome }) => outcome === 'failed')
  expect([...new Set(failed.map(({ target }) => target))]).toEqual([
    frames[0]!.pods.find((pod) => pod.node === node.name)!.name,
  ])
})

test('without a ready Pod requests fail at the Service, and the cluster recovers from overlapping inputs', () => {
  const deletions = frameOf(home).pods.map(({ name }): Command => ({ type: 'press', control: 'delete', pod: name }))
  const frames = framesOf(home, [...deletions, press('rollout'), ...ticks(30), press('cut'), ...ticks(250)])
  expect(frames[2]!.measures.terminating).toBe(3)
  expect(frames.flatMap(({ requests }) => requests)).toContainEqual({ client: 0, target: undefined, outcome: 'failed' })
  expect(frames.at(-1)!.measures).toMatchObject({ ready: 3, versions: 1, podsLost: 0 })
})

test('a figure runs until the reader acts, stops after its duration, and goes on at the next input', () => {
  const frames = framesOf(startFigure(example), [...ticks(100), press('delete'), ...ticks(100), press('delete')])
  expect([99, 200, 201].map((index) => frames[index]!.isFinished)).toEqual([false, true, false])
  const { timeline, measures } = frames[200]!
  expect(timeline.inputs).toHaveLength(1)
  expect(timeline.failures[0]!.map(({ value }) => value)).toEqual([false, true, false])
  expect(Math.round(Number(measures.elapsed))).toBe(10)
})

test('a set-up command that fails stops the figure with its output', () => {
  expect(() => startFigure({ ...example, prepare: ['kubectl get pod nothing'] })).toThrow('pods "nothing" not found')
})

test('a figure stops when a computed count has made its cluster too large', () => {
  const prepare = ['kubectl scale deployment web --replicas=$((1000 * 2000))']
  expect(() => startFigure({ ...example, prepare, duration: 3_600_000 })).toThrow('more than 2000 Pods')
})

test('a run that the reader leaves early gets the result that it would have had', () => {
  const { figure } = loadFigure(figureFileNamed('readiness-probe'))
  const start = startFigure({ ...figure, show: { ...figure.show, results: true } })
  const { buttons, settings } = start.figure
  const other: Command = { type: 'choose', control: settings[0]!.name, option: 1 }
  const patient = framesOf(start, [press(buttons[0]!.name), ...ticks(150)]).at(-1)!
  const impatient = framesOf(start, [press(buttons[0]!.name), ...ticks(20), other, ...ticks(20)]).at(-1)!
  expect(patient.results).toHaveLength(1)
  expect(impatient.results).toEqual(patient.results)
  expect([patient.replays, impatient.replays]).toEqual([0, 1])
})

test.each([
  ['startup-probe', 'probes', /✗ 1\/.*✗ 2\//],
  ['grace-period', 'shutdown', /SIGTERM · 30 s.*SIGTERM · 29 s/],
  ['self-healing', 'shutdown', /preStop/],
])("%s can show the kubelet's %s", (name, detail, expected) => {
  const { figure } = loadFigure(figureFileNamed(name))
  const start = startFigure({ ...figure, show: { ...figure.show, pods: [detail] } })
  const frames = framesOf(start, [...figure.buttons.slice(0, 1).map((button) => press(button.name)), ...ticks(100)])
  expect(frames.flatMap(({ pods }) => pods.flatMap(({ details }) => details)).join()).toMatch(expected)
})

test('a button with waitFor does nothing until its conditions hold', () => {
  const { figure } = loadFigure(figureFileNamed('claim-outlives-pod'))
  const start = startFigure({ ...figure, show: { ...figure.show, picture: undefined } })
  const frames = framesOf(start, [press('delete'), press('read'), ...ticks(56), press('read'), ...ticks(4)])
  // The acts that followed the first press are not played again.
  expect(frames[1]).toEqual({ ...frames[0], moments: undefined })
  expect(frames.at(-1)!.measures).toMatchObject({ after: 'read', output: 'order 42' })
})
