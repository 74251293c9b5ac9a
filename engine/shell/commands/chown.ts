/**
 * `chown OWNER:GROUP FILE` and `chgrp GROUP FILE`. Names are resolved through the file system's own /etc/passwd and
 * /etc/group.
 *
 * Upstream: GNU coreutils 9
 */
import type { CommandHost, CommandResult } from '../command.ts'
import type { Arguments } from './arguments.ts'
import { CHANGE_OPTIONS, changeFiles } from './chmod.ts'
import { commandWithOptions } from './files.ts'

/** The column of /etc/passwd that has a user's group. */
const LOGIN_GROUP = 3

/** Resolves a user or group name to its ID. */
export function resolveId({ files }: CommandHost, database: string, name: string, column = 2): number | undefined {
  if (column === 2 && /^\d+$/.test(name)) return Number(name)
  const text = files.read(database)
  const rows = typeof text === 'string' ? text.split('\n').map((line) => line.split(':')) : []
  const row = rows.find(([rowName, , id]) => rowName === name || id === name)
  return row && Number(row[column])
}

function changeOwner(host: CommandHost, args: Arguments, owner: string, group: string | undefined): CommandResult {
  const [spec = '', ...names] = args.operands
  const uid = owner === '' ? undefined : resolveId(host, '/etc/passwd', owner)
  // `OWNER:` stands for the owner's own group.
  const ownGroup = owner && group === '' ? resolveId(host, '/etc/passwd', owner, LOGIN_GROUP) : undefined
  const gid = group ? resolveId(host, '/etc/group', group) : ownGroup
  const invalid = owner !== '' && uid === undefined ? 'user' : group && gid === undefined ? 'group' : undefined
  if (invalid) return { err: `${host.argv[0]}: invalid ${invalid}: ‘${spec}’\n`, code: 1 }
  const attribute = owner === '' ? 'group' : 'ownership'
  return changeFiles(host, names, args, (path, name, before) => {
    const failed = host.files.chown?.(path, uid, gid, !args.flags.has('R') && !args.flags.has('h'))
    if (failed) return { error: `changing ${attribute} of '${name}': ${failed.failure}` }
    const isChanged = (uid ?? before.uid) !== before.uid || (gid ?? before.gid) !== before.gid
    const [oldUser, oldGroup] = (before.owner ?? '').split(' ')
    const old = [owner && oldUser, gid !== undefined && oldGroup].filter(Boolean).join(':')
    const report = isChanged
      ? `changed ${attribute} of '${name}' from ${old} to ${spec}`
      : `${attribute} of '${name}' retained as ${spec}`
    return { isChanged, report }
  })
}

export const chown = commandWithOptions(
  'Change the owner of files: chown OWNER:GROUP FILE; -R for recursive.',
  CHANGE_OPTIONS,
  (args, host) => {
    const [owner = '', group] = (args.operands[0] ?? '').split(/[:.]/)
    return changeOwner(host, args, owner, group)
  },
)

export const chgrp = commandWithOptions('Change the group of files: chgrp GROUP FILE.', CHANGE_OPTIONS, (args, host) =>
  changeOwner(host, args, '', args.operands[0]),
)
