/** Passes a figure's requests to its worker, or at first to its recorded opening, and handles the replies. */
import { useRef, useState } from 'preact/hooks'
import type { ReplayRecording } from '#engine/cluster/history.ts'
import type { Language } from '../../../platform/language.ts'
import { pathTo } from '../../../platform/paths.ts'
import type { Figure } from '../file/figure.ts'
import type { Frame, WorkerReply } from '../protocol.ts'
import { connectFigure, type FigureRequest } from './connection.ts'
import { downloadOpening, playOpening } from './play.ts'

export type FrameSource = 'recording' | 'engine'

interface ConnectionOptions {
  readonly figure: Figure
  readonly still: Frame
  readonly language: Language
  readonly openingUrl: string | undefined
  readonly onFrame: (frame: Frame, source: FrameSource) => void
}

interface Connection {
  /** The first request connects. */
  readonly send: (request: FigureRequest) => void
  readonly openInTerminal: () => void
  readonly error: string | undefined
}

async function showInPlayground(tab: Window | null, recording: ReplayRecording, language: Language): Promise<void> {
  const { linkFor } = await import('#shared/share-link.ts')
  const link = await linkFor(recording, new URL(pathTo(language, 'playground'), location.href).href)
  const target = tab ?? window
  target.location.href = link
}

export function useConnection({ figure, still, language, openingUrl, onFrame }: ConnectionOptions): Connection {
  const [error, setError] = useState<string>()
  const connection = useRef<Connection['send']>()
  const newTabs = useRef<(Window | null)[]>([])
  const fail = (message: string): void => {
    setError(message)
    for (const tab of newTabs.current.splice(0)) tab?.close()
  }
  const onReply = (reply: WorkerReply): void => {
    if ('frame' in reply) onFrame(reply.frame, 'engine')
    else if ('error' in reply) fail(reply.error)
    else
      showInPlayground(newTabs.current.shift() ?? null, reply.recording, language).catch((cause) =>
        setError(String(cause)),
      )
  }
  const connect = (): Connection['send'] =>
    openingUrl === undefined
      ? connectFigure(figure, onReply)
      : playOpening({
          still,
          download: () => downloadOpening(openingUrl),
          connect: (listener) => connectFigure(figure, listener),
          onRecordedFrame: (frame) => onFrame(frame, 'recording'),
          onReply,
        })
  const send = (request: FigureRequest): void => {
    connection.current ??= connect()
    connection.current(request)
  }
  const openInTerminal = (): void => {
    // A browser opens a tab only during the click, which is before the link is known.
    newTabs.current.push(open('', '_blank'))
    send({ type: 'record' })
  }
  return { send, openInTerminal, error }
}
