/** Share links: the user's actions or a run of a Check, compressed into the URL fragment, which is never sent to a server. */

import type { RunLink } from '#engine/check/model/run-link.ts'
import type { ReplayRecording } from '#engine/cluster/history.ts'

const FRAGMENT_PREFIX = '#s='

async function pipeBytes(bytes: BlobPart, stream: CompressionStream | DecompressionStream): Promise<Uint8Array> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer())
}

function base64Url(bytes: Uint8Array): string {
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

function bytesOf(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'))
  return Uint8Array.from(binary, (char) => char.charCodeAt(0))
}

export async function linkFor(shared: ReplayRecording | RunLink, page: string): Promise<string> {
  // Node before 20.12 has no 'deflate-raw', which is 'deflate' without its 2-byte header and 4-byte checksum.
  const bytes = (await pipeBytes(JSON.stringify(shared), new CompressionStream('deflate'))).subarray(2, -4)
  return page.replace(/#.*$/, '') + FRAGMENT_PREFIX + base64Url(bytes)
}

/** Input is fed in small pieces, because a stream inflates each piece whole. */
const PIECE = 4096

/** The limit that a link exceeds: its unpacked `size` in bytes, or the `depth` to which its JSON is nested. */
export interface LinkRefusal {
  readonly limit: 'size' | 'depth'
  readonly max: number
}

const TOO_LARGE: LinkRefusal = { limit: 'size', max: 32_000_000 }

/** Deeper than any document that the engine accepts, and far from the end of the JavaScript stack. */
const TOO_DEEP: LinkRefusal = { limit: 'depth', max: 500 }

/** Returns a function that takes the successive pieces of a JSON text, and tells when they exceed a limit. */
function limitWatcher(): (piece: Uint8Array) => LinkRefusal | undefined {
  let size = 0
  let depth = 0
  let isInString = false
  let isEscaped = false
  return (piece) => {
    size += piece.length
    if (size > TOO_LARGE.max) return TOO_LARGE
    for (let at = 0; at < piece.length; at++) {
      const char = String.fromCharCode(piece[at]!)
      if (isEscaped) isEscaped = false
      else if (char === '"') isInString = !isInString
      else if (isInString) isEscaped = char === '\\'
      else if (char === ']' || char === '}') depth--
      else if ((char === '[' || char === '{') && ++depth > TOO_DEEP.max) return TOO_DEEP
    }
    return undefined
  }
}

async function decompress(text: string): Promise<string | LinkRefusal> {
  try {
    const bytes = bytesOf(text)
    const exceededLimit = limitWatcher()
    let at = 0
    const pieces = new ReadableStream<BufferSource>({
      pull(controller) {
        if (at >= bytes.length) return controller.close()
        controller.enqueue(bytes.subarray(at, at + PIECE))
        at += PIECE
      },
    })
    const reader = pieces.pipeThrough(new DecompressionStream('deflate-raw')).getReader()
    const chunks: BlobPart[] = []
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      const refusal = exceededLimit(read.value)
      if (refusal) return refusal
      chunks.push(read.value)
    }
    return await new Blob(chunks).text()
  } catch {
    return ''
  }
}

/** The session text in a URL. Undefined if there is none, and empty if it is truncated. Unpacking stops at a limit. */
export async function sessionInUrl(url: string): Promise<string | LinkRefusal | undefined> {
  const at = url.indexOf(FRAGMENT_PREFIX)
  return at < 0 ? undefined : decompress(url.slice(at + FRAGMENT_PREFIX.length))
}

export const isRunLinkText = (text: string): boolean => text.startsWith('{"kubefoldRun":')
