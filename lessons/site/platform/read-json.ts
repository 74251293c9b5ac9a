/**
 * Reads the site's JSON files, of which the scenes, the recordings and the field descriptions are compressed with gzip.
 * That keeps the package small. The browser decompresses them itself, so a host needs no configuration for them.
 */

/** No JSON text begins with this byte. */
const GZIP_FIRST_BYTE = 0x1f

/** The content decides, because some hosts send a `.gz` file with a `Content-Encoding`, which makes the browser decompress it. */
export async function readJson<Value>(response: Response): Promise<Value> {
  const bytes = new Uint8Array(await response.arrayBuffer())
  const { body } = new Response(bytes)
  return new Response(bytes[0] === GZIP_FIRST_BYTE ? body!.pipeThrough(new DecompressionStream('gzip')) : body).json()
}
