/**
 * The users and groups that the base distributions ship in /etc/passwd and /etc/group.
 *
 * Upstream: docker-library/busybox, alpine-baselayout, Debian's base-passwd
 * Left out: root's supplementary groups; rarely used accounts such as `uucp`; comment fields and login shells.
 */
import type { ImageContent } from './image-content.ts'

/** Users are `name:uid:home`, with `:gid` if it differs. `groups` are those without a user of the same name and ID. */
interface Distribution {
  readonly users: string
  readonly groups: string
}

const BUSYBOX: Distribution = {
  users: 'daemon:1:/usr/sbin bin:2:/bin sys:3:/dev mail:8:/var/spool/mail www-data:33:/var/www nobody:65534:/home',
  groups: 'adm:4 tty:5 disk:6 wheel:10 staff:50 users:100',
}

const ALPINE: Distribution = {
  users: 'bin:1:/bin daemon:2:/sbin mail:8:/var/mail:12 guest:405:/dev/null:100 nobody:65534:/',
  groups: 'sys:3 adm:4 tty:5 disk:6 wheel:10 mail:12 www-data:82 users:100 nogroup:65533',
}

const DEBIAN: Distribution = {
  users:
    'daemon:1:/usr/sbin bin:2:/bin sys:3:/dev mail:8:/var/mail www-data:33:/var/www nobody:65534:/nonexistent:65534',
  groups:
    'adm:4 tty:5 disk:6 dialout:20 cdrom:24 floppy:25 sudo:27 audio:29 dip:30 video:44 plugdev:46 staff:50 users:100 nogroup:65534',
}

function distributionOf({ shell, tools }: Partial<ImageContent>): Distribution {
  if (shell === 'debian') return DEBIAN
  return tools?.includes('apk') ? ALPINE : BUSYBOX
}

/** The texts of /etc/passwd and /etc/group. An account's home is /home/NAME if the image has that directory. */
export function accountFiles(content: Partial<ImageContent> = {}): readonly [passwd: string, group: string] {
  const { users, groups } = distributionOf(content)
  const added = Object.entries(content.accounts ?? {}).map(
    ([name, id]) => `${name}:${id}:${content.directories?.[`/home/${name}`] ? `/home/${name}` : '/nonexistent'}`,
  )
  const rows = ['root:0:/root', ...users.split(' '), ...added].map((user) => user.split(':'))
  const passwd = rows.map(
    ([name, uid, home, gid = uid]) => `${name}:x:${uid}:${gid}:${name}:${home}:/bin/${uid === '0' ? 'sh' : 'false'}\n`,
  )
  const group = [...rows.filter((row) => row.length === 3), ...groups.split(' ').map((one) => one.split(':'))]
    .sort((one, other) => Number(one[1]) - Number(other[1]))
    .map(([name = '', gid]) => `${name}:x:${gid}:${content.groupMembers?.[name] ?? ''}\n`)
  return [passwd.join(''), group.join('')]
}
