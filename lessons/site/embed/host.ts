/**
 * Sends messages from the iframe of a `<kube-fold>` element to the page that embeds it. Any page may embed the site, so
 * no message contains more than that page supplied.
 */
import type { EmbedEvent, EmbedSettings, FileResult, FrameMessage } from './protocol.ts'

const request = <Result>(message: FrameMessage): Promise<Result> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = ({ data }: MessageEvent<Result>) => resolve(data)
    parent.postMessage(message, '*', [port2])
  })

export const requestSettings = (): Promise<EmbedSettings> => request({ type: 'settings' })

export const requestFile = (url: string): Promise<FileResult> => request({ type: 'file', url })

export const emit = (event: EmbedEvent): void => parent.postMessage({ type: 'event', ...event }, '*')
