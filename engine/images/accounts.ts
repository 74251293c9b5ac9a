/** User and group lookups in a container's /etc/passwd and /etc/group. */
export const USERS: Readonly<Record<number, string>> = { 0: 'root', 65534: 'nobody' }

export const userName = (uid: number): string => USERS[uid] ?? String(uid)

type Readable = { readonly read: (path: string) => unknown }

function readEntries({ read }: Readable, path: string): readonly (readonly string[])[] {
  const text = read(path)
  return typeof text === 'string' ? text.split('\n').map((line) => line.split(':')) : []
}

/** Returns the name for a uid or gid from the passwd or group file at `path`. */
export const lookupName = (files: Readable, path: string, id: number): string | undefined =>
  readEntries(files, path).find(([, , number]) => number === String(id))?.[0]

/** Looks up a user in /etc/passwd by name or uid. */
export function lookupUser(files: Readable, user: string) {
  const [, , uid, gid] = readEntries(files, '/etc/passwd').find(([name, , id]) => name === user || id === user) ?? []
  return uid === undefined ? undefined : { uid: Number(uid), gid: Number(gid), groups: [Number(gid)] }
}
