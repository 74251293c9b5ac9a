/** A recorded opening shows what the engine would, and the engine takes over without repeating or losing a tick. */
import '#engine/parts/index.ts'
import { expect, test } from 'vitest'
import { figureFileNamed } from '../catalogue.ts'
import { loadFigure } from '../load.ts'
import { loadPictureData } from '../picture-data.ts'
import type { Frame, WorkerReply } from '../protocol.ts'
import { applyCommand, startFigure } from '../run/commands.ts'
import { frameOf } from '../run/frame.ts'
import type { FigureRequest } from '../view/connection.ts'
import { playOpening } from '../view/play.ts'
import { withChange } from './changes.ts'
import { namesWithOpening } from './names.ts'
import { OPENING_TICKS } from './protocol.ts'
import { recordOpening } from './record.ts'

await loadPictureData('sequence')

test('the opening of the first lesson has the frames of the engine', () => {
  expect(namesWithOpening()).toContain('one-container')
  const { figure } = loadFigure(figureFileNamed('one-container'))
  const changes = JSON.parse(JSON.stringify(recordOpening(figure)))
  expect(changes).toHaveLength(OPENING_TICKS)
  let run = startFigure(figure)
  let frame = frameOf(run)
  for (const change of changes) {
    run = applyCommand(run, { type: 'tick' })
    frame = withChange(frame, change)
    expect(frame).toEqual(frameOf(run))
  }
})

async function played(ticks: number, download = async () => Array.from({ length: OPENING_TICKS }, () => ({}))) {
  const engine: { requests: FigureRequest[]; reply?: (reply: WorkerReply) => void } = { requests: [] }
  const shown: unknown[] = []
  const send = playOpening({
    still: {} as Frame,
    download,
    connect(onReply) {
      engine.reply = onReply
      return (request) => engine.requests.push(request)
    },
    onRecordedFrame: () => shown.push('recorded'),
    onReply: (reply) => shown.push(reply),
  })
  await new Promise((resolve) => setTimeout(resolve))
  for (let tick = 0; tick < ticks; tick++) send({ type: 'tick' })
  return { engine, shown, send }
}

const FRAME = { id: 0, frame: {} as Frame }

test('an input starts the engine, and follows the ticks that were played', async () => {
  const { engine, shown, send } = await played(2)
  expect(engine.reply).toBeUndefined()
  send({ type: 'reset' })
  engine.reply!(FRAME)
  expect(engine.requests).toEqual([{ type: 'catch-up', ticks: 2 }, { type: 'reset' }])
  expect(shown).toEqual(['recorded', 'recorded'])
})

test('preloading the controls starts the engine, and the recording plays on until it has opened', async () => {
  const { engine, shown, send } = await played(1)
  send({ type: 'preload' })
  send({ type: 'tick' })
  engine.reply!(FRAME)
  expect(engine.requests).toEqual([{ type: 'preload' }, { type: 'catch-up', ticks: 2 }])
  expect(shown).toEqual(['recorded', 'recorded'])
})

test('without an input, the engine is requested before the recording ends', async () => {
  const { engine, send } = await played(60)
  engine.reply!(FRAME)
  send({ type: 'tick' })
  expect(engine.requests).toEqual([{ type: 'catch-up', ticks: 60 }, { type: 'tick' }])
})

test('without a recording, the engine starts at once, and its error is shown', async () => {
  const { engine, shown } = await played(1, () => Promise.reject(new Error('offline')))
  engine.reply!({ id: 0, error: 'no engine' })
  expect(shown).toEqual([{ id: 0, error: 'no engine' }])
})
