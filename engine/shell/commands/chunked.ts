/** Lets `cat`, `tr` and `base64` pass on large inputs piece by piece, so that they work on an endless device. */
import type { Command } from '../command.ts'

const SMALLEST_CHUNK = 4096

/** `isSeparable` tells whether the output for a chunk is independent of the input around it. */
function chunked(command: Command, isSeparable: (args: readonly string[], text: string) => boolean): Command {
  return {
    ...command,
    run: (state, input, host) => {
      const hasPending = typeof state === 'string' ? state !== '' : Boolean((state as { text?: string } | null)?.text)
      const isChunk = input.type === 'input' && !input.end && input.text.length >= SMALLEST_CHUNK && !hasPending
      if (!isChunk || !isSeparable(host.argv.slice(1), input.text)) return command.run(state, input, host)
      const [, { exit, ...output }] = command.run(undefined, { ...input, end: true }, host)
      return [null, exit ? { ...output, exit } : { ...output, reads: true }]
    },
  }
}

export const chunkedCat = (cat: Command): Command => chunked(cat, (args) => ['', '-'].includes(args.join(' ')))

export const chunkedTr = (tr: Command): Command =>
  chunked(tr, (args) => !args.some((arg) => /^-(\w*s|-squeeze)/.test(arg)))

/** A line of base64 encodes 57 bytes. */
export const chunkedBase64 = (base64: Command): Command =>
  chunked(
    base64,
    (args, text) => /^(-w ?0)? ?-?$/.test(args.join(' ')) && text.length % 57 === 0 && !/[\u0080-\uffff]/.test(text),
  )
