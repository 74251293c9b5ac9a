/**
 * Finds out whether a path leads to a regular file or to a stream, such as a pipe or a device. It also writes to streams, which have no
 * contents to keep. staged-write.ts writes regular files.
 */
import { fstatSync, lstatSync, readlinkSync, realpathSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, sep } from 'node:path'
import { isFileOrDevice } from '../process/standard-streams.ts'

/** The number of symbolic links that Linux follows in one path before it gives up. */
const MAX_LINKS = 40

const OWN_DESCRIPTOR = new RegExp(`^/(?:dev|proc/${process.pid})/fd/(\\d+)$`)

/** Follows symbolic links, also to a file that does not exist yet. It stops at an open descriptor, such as that behind /dev/stdout. */
export function followLinks(path: string): string {
  let next = path
  for (let count = 0; count <= MAX_LINKS; count++) {
    const folder = realpathSync.native(dirname(next))
    const entry = join(folder, basename(next))
    if (OWN_DESCRIPTOR.test(entry) || !lstatSync(entry, { throwIfNoEntry: false })?.isSymbolicLink()) return entry
    const target = readlinkSync(entry)
    // `join` would drop a `..` together with the link before it.
    next = isAbsolute(target) ? target : `${folder}${sep}${target}`
  }
  throw new Error('it has too many levels of symbolic links')
}

function descriptorOf(path: string): number | undefined {
  const [, descriptor] = OWN_DESCRIPTOR.exec(followLinks(path)) ?? []
  return descriptor === undefined ? undefined : Number(descriptor)
}

/** Whether the path is a device, a pipe or an open descriptor. /dev/stdout is one even if the shell has redirected it to a file. */
export function isStream(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false })
  return stats !== undefined && !stats.isDirectory() && (!stats.isFile() || descriptorOf(path) !== undefined)
}

/** Opening a redirected descriptor by its name would empty the file, and lose what was printed before. */
export function writeStream(path: string, contents: string | Uint8Array): void {
  const descriptor = descriptorOf(path)
  if (descriptor === 1) process.stdout.write(contents)
  // Errors of `process.stderr` are ignored, which is right for messages, but not for a result on a full disk.
  else if (descriptor === 2 && isFileOrDevice(process.stderr)) writeFileSync(descriptor, contents)
  else if (descriptor === 2) process.stderr.write(contents)
  else writeFileSync(descriptor !== undefined && fstatSync(descriptor).isFile() ? descriptor : path, contents)
}
