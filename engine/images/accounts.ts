/** Names of users and groups in containers, as /etc/passwd and /etc/group of the images have them. */
export const USERS: Readonly<Record<number, string>> = { 0: 'root', 1000: 'app', 65534: 'nobody' }

export const userName = (uid: number): string => USERS[uid] ?? String(uid)

type Readable = { readonly read: (path: string) => unknown }

function rowsIn({ read }: Readable, path: string): readonly (readonly string[])[] {
  const text = read(path)
  return typeof text === 'string' ? text.split('\n').map((line) => line.split(':')) : []
}

/** Whose number this is, by /etc/passwd or /etc/group of the container. */
export const nameIn = (files: Readable, path: string, id: number): string | undefined =>
  rowsIn(files, path).find(([, , number]) => number === String(id))?.[0]

/** The numbers of somebody in /etc/passwd, by his name or his number. */
export function accountNamed(files: Readable, wanted: string) {
  const [, , uid, gid] = rowsIn(files, '/etc/passwd').find(([name, , id]) => name === wanted || id === wanted) ?? []
  return uid === undefined ? undefined : { uid: Number(uid), gid: Number(gid), groups: [Number(gid)] }
}
