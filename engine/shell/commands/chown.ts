/**
 * `chown OWNER:GROUP FILE`. Names are resolved through the file system's own /etc/passwd and /etc/group.
 *
 * Upstream: GNU coreutils 9
 */
import type { CommandHost, FileFailure } from '../command.ts'
import { commandWithOptions, forEachOperand, pathIn } from './files.ts'

/** Resolves a user or group name to its ID. */
function resolveId({ files }: CommandHost, database: string, name: string): number | undefined {
  if (/^\d+$/.test(name)) return Number(name)
  const text = files.read(database)
  const row = typeof text === 'string' ? text.split('\n').find((line) => line.startsWith(`${name}:`)) : undefined
  return row === undefined ? undefined : Number(row.split(':')[2])
}

function changeRecursively(
  host: CommandHost,
  path: string,
  change: (path: string) => FileFailure | undefined,
): string | undefined {
  const names = host.files.list(path)
  const below = Array.isArray(names) ? names.map((name) => changeRecursively(host, `${path}/${name}`, change)) : []
  return change(path)?.failure ?? below.find((failed) => failed !== undefined)
}

export const chown = commandWithOptions(
  'Change the owner of files: chown OWNER:GROUP FILE; -R for recursive.',
  { flags: 'Rvhf', long: { recursive: 'R' } },
  ({ operands: [ownerSpec = '', ...names], flags }, host) => {
    const [owner = '', group] = ownerSpec.split(/[:.]/)
    const uid = owner === '' ? undefined : resolveId(host, '/etc/passwd', owner)
    const gid = group ? resolveId(host, '/etc/group', group) : undefined
    if (owner !== '' && uid === undefined) return { err: `chown: invalid user: ‘${ownerSpec}’\n`, code: 1 }
    if (group && gid === undefined) return { err: `chown: invalid group: ‘${ownerSpec}’\n`, code: 1 }
    const change = (path: string) => host.files.chown?.(path, uid, gid)
    return forEachOperand(host, names, (path, name) => {
      if (!host.files.stat(path)) return `cannot access '${name}': No such file or directory`
      const failed = flags.has('R') ? changeRecursively(host, pathIn(host, name), change) : change(path)?.failure
      return failed && `changing ownership of '${name}': ${failed}`
    })
  },
)
