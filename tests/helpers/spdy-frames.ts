/** Builds the SPDY frames of a client. */
import { constants, deflateRawSync, deflateSync } from 'node:zlib'
import { dictionary } from '../../cli/serve/spdy.ts'

export const number = (value: number): Buffer => {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}

const lengthPrefixed = (...texts: readonly string[]): Buffer =>
  Buffer.concat(texts.flatMap((text) => [number(text.length), Buffer.from(text)]))

/** Builds a SYN_STREAM frame. Only that of stream 1 starts the zlib stream. */
export function synStream(id: number, headers: Readonly<Record<string, string>>): Buffer {
  const block = Buffer.concat([number(Object.keys(headers).length), lengthPrefixed(...Object.entries(headers).flat())])
  const packed =
    id === 1
      ? deflateSync(block, { dictionary, finishFlush: constants.Z_SYNC_FLUSH })
      : deflateRawSync(block, { finishFlush: constants.Z_SYNC_FLUSH })
  const body = Buffer.concat([number(id), number(0), Buffer.from([0, 0]), packed])
  return Buffer.concat([Buffer.from([0x80, 3, 0, 1]), number(body.length), body])
}
