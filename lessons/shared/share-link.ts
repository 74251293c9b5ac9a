/** Share links: the user's actions or a run of a Check, compressed into the URL fragment, which is never sent to a server. */

import type { RunLink } from '#engine/check/model/runs/run-link.ts'
import type { ReplayRecording } from '#engine/cluster/history.ts'
import type { LinkRefusal } from './unpack-link.ts'

const FRAGMENT_PREFIX = '#s='

async function pipeBytes(bytes: BlobPart, stream: CompressionStream | DecompressionStream): Promise<Uint8Array> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer())
}

function base64Url(bytes: Uint8Array): string {
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

export async function linkFor(shared: ReplayRecording | RunLink, page: string): Promise<string> {
  // Node before 20.12 has no 'deflate-raw', which is 'deflate' without its 2-byte header and 4-byte checksum.
  const bytes = (await pipeBytes(JSON.stringify(shared), new CompressionStream('deflate'))).subarray(2, -4)
  return page.replace(/#.*$/, '') + FRAGMENT_PREFIX + base64Url(bytes)
}

/** The session text in a URL. Undefined if there is none, and empty if it is truncated. Unpacking stops at a limit. */
export async function sessionInUrl(url: string): Promise<string | LinkRefusal | undefined> {
  if (!url.includes(FRAGMENT_PREFIX)) return undefined
  // Most pages open without a link, and do not load this.
  const { unpackLink } = await import('./unpack-link.ts')
  return unpackLink(url)
}

export const isRunLinkText = (text: string): boolean => text.startsWith('{"kubefoldRun":')
