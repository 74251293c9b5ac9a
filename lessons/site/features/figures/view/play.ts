/**
 * Answers a figure's ticks from its recorded opening until the engine has started. The engine is deterministic, so it
 * then repeats those ticks and goes on from the same frame.
 */
import { readJson } from '../../../platform/read-json.ts'
import { type Change, withChange } from '../opening/changes.ts'
import type { Frame, WorkerReply } from '../protocol.ts'
import type { FigureRequest } from './connection.ts'

/** Without any input, the engine is requested this long before the recording ends. */
const LEAD_TICKS = 32

type Send = (request: FigureRequest) => void

export interface Opening {
  readonly still: Frame
  readonly download: () => Promise<readonly Change[]>
  readonly connect: (onReply: (reply: WorkerReply) => void) => Send
  readonly onRecordedFrame: (frame: Frame) => void
  readonly onReply: (reply: WorkerReply) => void
}

export async function downloadOpening(url: string): Promise<readonly Change[]> {
  return readJson(await fetch(url))
}

export function playOpening({ still, download, connect, onRecordedFrame, onReply }: Opening): Send {
  let changes: readonly Change[] | undefined
  let frame = still
  let ticks = 0
  let engine: Send | undefined
  let hasOpened = false
  let hasHandedOver = false

  function onEngineReply(reply: WorkerReply): void {
    // The engine's first frame is older than the one on the screen.
    if (hasOpened || !('frame' in reply)) onReply(reply)
    else handOver()
    hasOpened = true
  }
  function startEngine(): Send {
    engine ??= connect(onEngineReply)
    return engine
  }
  function handOver(): void {
    if (hasHandedOver) return
    hasHandedOver = true
    startEngine()({ type: 'catch-up', ticks })
  }
  function playTick(): void {
    if (!changes) return
    if (ticks >= changes.length - LEAD_TICKS) startEngine()
    if (ticks === changes.length) return
    frame = withChange(frame, changes[ticks++]!)
    onRecordedFrame(frame)
  }

  // The figure also works without its recording.
  download().then((recorded) => {
    changes = recorded
  }, startEngine)
  return (request) => {
    if (request.type === 'tick' && !hasHandedOver) return playTick()
    if (request.type !== 'preload') handOver()
    startEngine()(request)
  }
}
