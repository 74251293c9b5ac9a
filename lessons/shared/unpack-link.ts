/** Unpacks the fragment of a share link, and stops as soon as its text exceeds a limit. */

function bytesOf(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'))
  return Uint8Array.from(binary, (char) => char.charCodeAt(0))
}

/** Input is fed in small pieces, because a stream inflates each piece whole. */
const PIECE = 4096

/** The limit that a link exceeds: its unpacked `size` in bytes, or the `depth` to which its JSON is nested. */
export interface LinkRefusal {
  readonly limit: 'size' | 'depth'
  readonly max: number
}

const TOO_LARGE: LinkRefusal = { limit: 'size', max: 32_000_000 }

/**
 * This depth is far below what would overflow the JavaScript stack. The files in a link are strings, so their own nesting does not count.
 */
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

/** Undefined if the URL has no link. The text is empty if the link is truncated. */
export async function unpackLink(url: string): Promise<string | LinkRefusal | undefined> {
  const text = /#s=(.*)/s.exec(url)?.[1]
  if (text === undefined) return undefined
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
