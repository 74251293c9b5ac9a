/** Compares the flags that describe a new cluster with those that a stored cluster was created with. */
import { createHash } from 'node:crypto'
import { getOwn } from '../../engine/std/own.ts'
import { type Flag, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { readTextFile } from '../disk/text-file.ts'
import type { Settings } from './data-file.ts'
import { CLUSTER_FLAGS } from './initial-world.ts'

/** With one of these, the default preset does not describe the cluster. */
const REPLACE_PRESET = ['nodes', 'api-only', 'config']

/**
 * The value that is stored and compared: the default for an omitted flag, an empty text for a boolean one, and the
 * digest of the contents for a file.
 */
function flagValue(args: ParsedArgs, name: string, flag: Flag): string | undefined {
  if (!args.given.includes(name))
    return name === 'preset' && REPLACE_PRESET.some((other) => args.given.includes(other)) ? undefined : flag.default
  if (!flag.value) return ''
  if (flag.isRepeatable) return args.list(name).join(',')
  const text = args.text(name)!
  if (flag.completion !== 'file') return text
  return createHash('sha256')
    .update(readTextFile(text, `the file of --${name}`))
    .digest('hex')
}

export function clusterFlagsOf(args: ParsedArgs): Settings['flags'] {
  const values = Object.entries(CLUSTER_FLAGS).map(([name, flag]) => [name, flagValue(args, name, flag)])
  return Object.fromEntries(values.filter(([, value]) => value !== undefined))
}

function origin(name: string, stored: string | undefined): string {
  if (stored === undefined) return `without --${name}`
  return CLUSTER_FLAGS[name]!.completion === 'file' ? `with other contents of --${name}` : `with --${name}=${stored}`
}

/** A flag that is omitted, or repeated with the same value, is no conflict. */
export function requireSameFlags(args: ParsedArgs, stored: Settings['flags'], folder: string): void {
  const current = clusterFlagsOf(args)
  const name = args.given.find((each) => getOwn(current, each) !== undefined && current[each] !== getOwn(stored, each))
  if (name === undefined) return
  throw new UsageError(
    `--${name} conflicts with the cluster in "${folder}", which was created ${origin(name, getOwn(stored, name))}. Remove --${name} to continue that cluster, or choose another folder for --data`,
  )
}
