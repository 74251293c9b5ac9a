/** Replaces a private file so that, after a crash or a power loss, it has either its old or its new contents. */
import {
  closeSync,
  fsyncSync,
  lstatSync,
  openSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, resolve } from 'node:path'

const OWNER_ONLY = 0o600

/** Makes the entries of a folder durable. Windows cannot open a folder, and journals them itself. */
export function syncFolder(path: string): void {
  if (process.platform === 'win32') return
  const folder = openSync(path, 'r')
  try {
    fsyncSync(folder)
  } finally {
    closeSync(folder)
  }
}

function writeDurably(path: string, text: string): void {
  const file = openSync(path, 'wx', OWNER_ONLY)
  try {
    writeFileSync(file, text)
    fsyncSync(file)
  } finally {
    closeSync(file)
  }
}

/** The file that writing to `path` would create, which differs if `path` is a dangling symbolic link. */
const missingTarget = (path: string): string =>
  lstatSync(path, { throwIfNoEntry: false })
    ? missingTarget(resolve(realpathSync(dirname(path)), readlinkSync(path)))
    : path

export function replaceFile(path: string, text: string): void {
  const existing = statSync(path, { throwIfNoEntry: false })
  // A pipe or a device, such as /dev/stdout, is written to and never replaced.
  if (existing && !existing.isFile()) return void writeFileSync(path, text)
  const target = existing ? realpathSync(path) : missingTarget(path)
  const temporary = `${target}.kubefold-new`
  rmSync(temporary, { force: true })
  try {
    writeDurably(temporary, text)
    renameSync(temporary, target)
  } finally {
    rmSync(temporary, { force: true })
  }
  syncFolder(dirname(target))
}
