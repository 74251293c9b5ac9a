/**
 * The `dd` command, mostly used to create large files from /dev/zero.
 *
 * Upstream: busybox 1.36, GNU coreutils 9.1
 * Left out: skip, seek, conversions, stdin and stdout; realistic timing.
 */

import { type FileTree, isFileError } from '../../../images/file-tree.ts'
import { absolutePath, type CommandHost, type CommandResult } from '../../../shell/command.ts'
import { own } from '../../../std/own.ts'
import type { NodeHost } from '../node-host.ts'
import { availableBytes, sizeOf } from '../tmpfs-capacity.ts'
import { isBusybox } from './kernel-view.ts'

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  k: 1024,
  K: 1024,
  M: 1024 ** 2,
  G: 1024 ** 3,
}

const parseSize = (text: string): number => {
  const [, digits, unit = ''] = /^(\d+)([a-zA-Z]?)(?:i?B)?$/.exec(text) ?? []
  return Number(digits ?? 0) * (own(UNITS, unit) ?? 1)
}

/** Infinite sources. Only the size of their output is stored. */
const INFINITE_DEVICES: ReadonlySet<string> = new Set(['/dev/zero', '/dev/urandom', '/dev/random'])

interface Source {
  readonly text: string
  readonly size: number
}

function sourceOf(files: FileTree, path: string): Source | undefined {
  if (INFINITE_DEVICES.has(path)) return { text: '', size: Number.POSITIVE_INFINITY }
  if (path === '/dev/null') return { text: '', size: 0 }
  const node = files.stat(path)
  return node?.kind === 'file' ? { text: node.text, size: sizeOf(node) } : undefined
}

/** The transfer summary. GNU dd prints the size in both SI and binary units. */
function formatSummary(host: NodeHost, bytes: number): string {
  const mebibytes = (bytes / 1024 ** 2).toFixed(1)
  if (isBusybox(host))
    return `${bytes} bytes (${mebibytes}MB) copied, 0.010000 seconds, ${(bytes / 1024 ** 2 / 0.01).toFixed(1)}MB/s`
  const both = `${Math.round(bytes / 1e6)} MB, ${Math.round(bytes / 1024 ** 2)} MiB`
  return `${bytes} bytes (${both}) copied, 0.01 s, ${(bytes / 1e7).toFixed(1)} GB/s`
}

const formatRecords = (bytes: number, block: number): string =>
  `${Math.floor(bytes / block)}+${bytes % block === 0 ? 0 : 1}`

export function dd(host: NodeHost, { argv, directory }: CommandHost): CommandResult {
  const operands = Object.fromEntries(argv.slice(1).map((arg) => arg.split(/=(.*)/s, 2))) as Record<string, string>
  if (!operands.if || !operands.of)
    return { err: 'dd: kubefold models only copying between files: specify if= and of=\n', code: 1 }
  const files = host.files()
  const block = parseSize(operands.bs ?? '512')
  const from = absolutePath(directory, operands.if)
  const source = sourceOf(files, from)
  if (!source) return { err: `dd: can't open '${operands.if}': No such file or directory\n`, code: 1 }
  const requested = Math.min(
    source.size,
    operands.count === undefined ? Number.POSITIVE_INFINITY : Number(operands.count) * block,
  )
  const to = absolutePath(directory, operands.of)
  const available = to === '/dev/null' ? Number.POSITIVE_INFINITY : availableBytes(host, to)
  const copied = Math.min(requested, available)
  if (copied === Number.POSITIVE_INFINITY)
    return { err: `dd: kubefold does not model unbounded copies: specify count=\n`, code: 1 }
  const problem = to === '/dev/null' ? undefined : files.write(to, source.text.slice(0, copied), undefined, copied)
  if (isFileError(problem)) return { err: `dd: can't open '${operands.of}': ${problem.problem}\n`, code: 1 }
  const isFull = copied < requested
  const read = isFull ? Math.min(requested, (Math.floor(copied / block) + 1) * block) : copied
  const counts = `${formatRecords(read, block)} records in\n${formatRecords(copied, block)} records out\n`
  return {
    err: `${isFull ? `dd: error writing '${operands.of}': No space left on device\n` : ''}${counts}${operands.status === 'none' ? '' : `${formatSummary(host, copied)}\n`}`,
    ...(isFull && { code: 1 }),
  }
}
