/**
 * The device files /dev/zero, /dev/random and /dev/urandom.
 *
 * Left out: infinite reads (each read returns 4096 bytes); the high bit of random bytes, so that they are valid text.
 */
import type { Draw } from '../std/draw.ts'
import type { Millis } from '../std/time.ts'

const LENGTH = 4096

const randomText = (draw: Draw, now: Millis): string =>
  Array.from({ length: LENGTH }, (_, at) => String.fromCharCode(draw('random', now, at) * 128)).join('')

/** Returns the content of a device, or undefined for any other path. */
export function readDevice(path: string, draw: Draw, now: () => Millis): string | undefined {
  if (path === '/dev/zero') return '\0'.repeat(LENGTH)
  return path === '/dev/urandom' || path === '/dev/random' ? randomText(draw, now()) : undefined
}
