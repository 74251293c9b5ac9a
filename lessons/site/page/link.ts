/** Share links: the user's actions, compressed into the URL fragment, which is never sent to a server. */
import type { Shared } from '../../../engine/cluster/history.ts'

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

export async function linkFor(shared: Shared, page: string): Promise<string> {
  // Node before 20.12 has no 'deflate-raw', which is 'deflate' without its 2-byte header and 4-byte checksum.
  const bytes = (await pipeBytes(JSON.stringify(shared), new CompressionStream('deflate'))).subarray(2, -4)
  return page.replace(/#.*$/, '') + FRAGMENT_PREFIX + base64Url(bytes)
}

async function decompress(text: string): Promise<string> {
  try {
    return new TextDecoder().decode(await pipeBytes(bytesOf(text), new DecompressionStream('deflate-raw')))
  } catch {
    return ''
  }
}

/** The session text in a URL. Undefined if there is none, and empty if it is truncated. */
export async function sessionInUrl(url: string): Promise<string | undefined> {
  const at = url.indexOf(FRAGMENT_PREFIX)
  return at < 0 ? undefined : decompress(url.slice(at + FRAGMENT_PREFIX.length))
}
