/**
 * The kernel's permission rules for files: mode bits, groups, and the capabilities that override them.
 *
 * Upstream: Linux, fs/namei.c and fs/attr.c
 * Left out: ACLs, SELinux and AppArmor, the effect of setuid programs.
 */

/** The identity that a process accesses files with. */
export interface Credentials {
  readonly uid: number
  readonly gid: number
  readonly groups?: readonly number[]
  /** The capabilities that root has, without the `CAP_` prefix; all if absent. Other users have none. */
  readonly capabilities?: ReadonlySet<string>
}

interface Inode {
  readonly kind: string
  readonly mode: number
  readonly uid: number
  readonly gid: number
}

export const ROOT_USER: Credentials = { uid: 0, gid: 0 }

export const READ = 4
export const WRITE = 2
export const EXECUTE = 1

/** On a directory: new entries inherit its group. */
export const SETGID = 0o2000

/** On a directory: only the owner of an entry may remove it. */
export const STICKY = 0o1000

export const isCapable = ({ uid, capabilities }: Credentials, name: string): boolean =>
  uid === 0 && (capabilities?.has(name) ?? true)

export const isInGroup = ({ gid, groups }: Credentials, group: number): boolean =>
  gid === group || (groups?.includes(group) ?? false)

export const actsAsOwner = (user: Credentials, node: Inode): boolean =>
  user.uid === node.uid || isCapable(user, 'FOWNER')

/** Whether the user has all of `access`. Only the first class that matches counts: owner, then group, then others. */
export function permits(user: Credentials, node: Inode, access: number): boolean {
  const shift = user.uid === node.uid ? 6 : isInGroup(user, node.gid) ? 3 : 0
  if (((node.mode >> shift) & access) === access) return true
  const isDirectory = node.kind === 'directory'
  if ((isDirectory ? !(access & WRITE) : access === READ) && isCapable(user, 'DAC_READ_SEARCH')) return true
  return isCapable(user, 'DAC_OVERRIDE') && (isDirectory || !(access & EXECUTE) || (node.mode & 0o111) !== 0)
}

/** Without CAP_CHOWN, the owner can only change the group, to one of its own. */
export const mayChown = (user: Credentials, node: Inode, uid: number, gid: number): boolean =>
  isCapable(user, 'CHOWN') || (user.uid === node.uid && uid === node.uid && (gid === node.gid || isInGroup(user, gid)))
