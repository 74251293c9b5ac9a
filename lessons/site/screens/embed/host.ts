/**
 * Sends messages from the iframe of a `<kube-fold>` element to the page that embeds it. Any page may embed the site, so
 * no message contains more than that page supplied, or than the learner did on pages of its origin.
 */
import { NAME_LENGTH } from '#shared/submission.ts'
import { embedSubmission } from '../../features/submission/collect.ts'
import { fileOf } from '../../features/submission/file.ts'
import type { EmbedEvent, EmbedSettings, ExportRequest, FileResult, FrameMessage } from './protocol.ts'

const request = <Result>(message: FrameMessage): Promise<Result> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = ({ data }: MessageEvent<Result>) => resolve(data)
    parent.postMessage(message, '*', [port2])
  })

export const requestSettings = (): Promise<EmbedSettings> => request({ type: 'settings' })

export const requestFile = (url: string): Promise<FileResult> => request({ type: 'file', url })

/** With `origin`, the browser drops the event unless the embedding page really has that origin. */
export const emit = (event: EmbedEvent, origin = '*'): void => parent.postMessage({ type: 'event', ...event }, origin)

export const reportHeight = (pixels: number): void =>
  parent.postMessage({ type: 'height', pixels } satisfies FrameMessage, '*')

/** Follows the element's `theme` attribute, or else the system. */
export function applyTheme(): void {
  const theme = new URLSearchParams(location.hash.slice(1)).get('theme')
  const isLight = theme === 'light' || (theme !== 'dark' && matchMedia('(prefers-color-scheme: light)').matches)
  document.documentElement.dataset.theme = isLight ? 'light' : 'dark'
}

/** Serves `exportSolutions()` of the element. The browser vouches for the origin of a message. */
export function answerExportRequests(): void {
  addEventListener('message', ({ source, origin, data, ports }: MessageEvent<Partial<ExportRequest> | null>) => {
    if (source !== parent || data?.type !== 'export') return
    ports[0]?.postMessage(fileOf(embedSubmission(String(data.name).slice(0, NAME_LENGTH), origin)))
  })
}
