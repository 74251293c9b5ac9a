/**
 * Resolves a container's user and groups from the securityContext, then from the image and its /etc/group.
 *
 * Upstream: containerd's WithUser and WithAdditionalGIDs
 */
import type { Container, Pod } from '../../api/types.generated.ts'
import type { ImageContent } from '../../images/registry/image-content.ts'
import { accountRow, accountRows, imageFiles } from '../../images/registry/image-files.ts'

const PASSWD = '/etc/passwd'
const GROUP = '/etc/group'

export interface User {
  readonly uid: number
  readonly gid: number
  readonly groups: readonly number[]
}

interface Account {
  readonly uid: number
  readonly gid: number
  readonly home: string
  readonly groups: readonly number[]
}

function accountOf(content: ImageContent, user: string): Account | undefined {
  const [name = '', , uid, gid, , home = '/'] = accountRow(imageFiles(content), PASSWD, user) ?? []
  if (name === '') return undefined
  const others = accountRows(imageFiles(content), GROUP).filter(([, , , members = '']) =>
    members.split(',').includes(name),
  )
  return { uid: Number(uid), gid: Number(gid), home, groups: others.map(([, , id]) => Number(id)) }
}

const groupOf = (content: ImageContent, group: string): number =>
  Number(accountRow(imageFiles(content), GROUP, group)?.[2] ?? group)

/** Every Pod has a securityContext object, and most are empty. */
function saysSomething(shared: Pod['spec']['securityContext']): boolean {
  for (const _field in shared) return true
  return false
}

const ROOT: User = { uid: 0, gid: 0, groups: [0] }

const sorted = (groups: Iterable<number>): readonly number[] => [...new Set(groups)].sort((one, other) => one - other)

export function userOf({ spec }: Pod, container: Container, content: ImageContent): User {
  const own = container.securityContext
  const shared = spec.securityContext
  const said = own?.runAsUser ?? shared?.runAsUser ?? content.user
  if (said === undefined && !own && !saysSomething(shared)) return ROOT
  const user = String(said ?? '0')
  const [name = '0', group] = user.split(':')
  const account = accountOf(content, name)
  const uid = account?.uid ?? Number(name)
  const gid =
    own?.runAsGroup ?? shared?.runAsGroup ?? (group === undefined ? (account?.gid ?? 0) : groupOf(content, group))
  const strict = shared?.supplementalGroupsPolicy === 'Strict'
  const extra = [...(shared?.supplementalGroups ?? []), ...(shared?.fsGroup === undefined ? [] : [shared.fsGroup])]
  if (uid === 0 && gid === 0 && extra.length === 0) return ROOT
  return { uid, gid, groups: sorted([gid, ...(strict ? [] : (account?.groups ?? [])), ...extra]) }
}

export const homeOf = (uid: number, content: ImageContent): string =>
  uid === 0 ? '/root' : (accountOf(content, String(uid))?.home ?? '/')
