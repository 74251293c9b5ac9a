/** What the timeline records of the course's Jobs, of a static Pod, and of the reader's inputs. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { unique } from '#engine/std/lists.ts'
import { DIAGRAM_NAMES } from '../../pictures/names.ts'
import { figureFileNamed } from '../catalogue.ts'
import { loadFigure } from '../load.ts'
import { loadPictureData } from '../picture-data.ts'
import type { Command } from '../protocol.ts'
import { applyCommand, startFigure } from './commands.ts'
import { isFinished } from './state.ts'

await Promise.all(DIAGRAM_NAMES.map(loadPictureData))

/** A figure that draws no lanes gets one for its container, so that the timeline records it. */
function timelineAfter(name: string, ...inputs: readonly Command[]) {
  const { show } = loadFigure(figureFileNamed(name)).figure
  return timelineWith(name, show.lanes > 0 ? {} : { lanes: 1, containers: 1 }, inputs)
}

function timelineWith(name: string, changes: object, inputs: readonly Command[]) {
  const { figure } = loadFigure(figureFileNamed(name))
  const show = { ...figure.show, ...changes }
  let run = inputs.reduce(applyCommand, startFigure({ ...figure, show }))
  while (!isFinished(run)) run = applyCommand(run, { type: 'tick' })
  return run.timeline
}

test('a failed run ends, and the wait for the next one doubles', () => {
  const runs = timelineAfter('job-backoff').runs!
  expect(runs.map(({ outcome }) => outcome)).toEqual(Array(5).fill('failed'))
  expect(runs.slice(1).map(({ from }, index) => (from - runs[index]!.to) / 1000)).toEqual([10, 20, 40, 80])
})

test('Forbid starts a run after it was due, and Replace deletes it', () => {
  const runsWith = (option: number) =>
    timelineAfter('cron-overlap', { type: 'choose', control: 'policy', option }).runs!
  const forbidden = runsWith(1)
  const late = forbidden[1]!
  expect(forbidden.flatMap(({ skipped = [] }) => skipped)).toEqual([late.due! + 60_000])
  expect(late.from - late.due!).toBeGreaterThanOrEqual(30_000)
  expect(runsWith(2).map(({ outcome }) => outcome)).toEqual([...Array(4).fill('deleted'), 'running'])
})

test('a CronJob that keeps running keeps only its latest runs, with their numbers', () => {
  const { figure } = loadFigure(figureFileNamed('cron-overlap'))
  let run = startFigure({ ...figure, duration: 590_000 })
  run = applyCommand(run, { type: 'choose', control: 'policy', option: 2 })
  while (!isFinished(run)) run = applyCommand(run, { type: 'tick' })
  expect(run.timeline.runs!.map(({ number }) => number)).toEqual([5, 6, 7, 8, 9, 10])
})

test('a Pod of a Job is never unready on its way to success', () => {
  const { lanes } = timelineAfter('job-parallelism')
  expect(lanes.flat().map(({ value }) => value.state)).not.toContain('unready')
})

test('a static Pod keeps running while its mirror Pod is replaced', () => {
  const { lanes } = timelineAfter('static-pod', { type: 'press', control: 'delete' })
  expect(lanes.flat().map(({ value }) => value.state)).toEqual(['ready'])
})

test('a second input keeps the zero of the axis and the name of the first', () => {
  const { origin, namedInputs } = timelineAfter(
    'static-pod',
    { type: 'press', control: 'delete' },
    { type: 'press', control: 'remove' },
  )
  expect(namedInputs!.map(({ name }) => name)).toEqual(['delete', 'remove'])
  expect(origin).toBe(namedInputs![0]!.at)
})

test('a setting that starts the figure over shows no failure before its change', () => {
  const { origin, failures, lanes } = timelineAfter('memory-limit', { type: 'choose', control: 'limit', option: 0 })
  expect([failures[0]![0]!.from, lanes[0]![0]!.from]).toEqual([origin, origin])
})

test('each Pod of a rollout has a lane of its own while there are enough', () => {
  const { lanes } = timelineWith('rollout-pace', { lanes: 8 }, [{ type: 'press', control: 'release' }])
  const names = lanes.map((lane) => unique(lane.map(({ value }) => value.shortName)).join())
  expect(names).toEqual([...'ABCDEFGH'].map((letter) => `web ${letter}`))
})

test('the attempts of a Job that has given up stay in view after another input', () => {
  let run = startFigure(loadFigure(figureFileNamed('job-backoff')).figure)
  const { from } = run.timeline
  while (run.timeline.runs?.[4]?.outcome !== 'failed') run = applyCommand(run, { type: 'tick' })
  run = applyCommand(run, { type: 'press', control: 'repair' })
  while (!isFinished(run)) run = applyCommand(run, { type: 'tick' })
  expect(run.timeline.from).toBe(from)
  expect(run.timeline.runs!.filter(({ to }) => to >= from)).toHaveLength(5)
})
