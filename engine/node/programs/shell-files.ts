/**
 * A container's files as the shell wants them, with the few that are not files at all: /dev/null, the first process's
 * output, and what /proc says about mounts and about oneself.
 */

import { userName } from '../../images/accounts.ts'
import type { Mount } from '../../images/file-tree.ts'
import { treeFiles } from '../../images/tree-files.ts'
import type { ShellFiles } from '../../shell/command.ts'
import { readDevice } from '../../shell/devices.ts'
import { rightsText } from '../kubelet/capabilities.ts'
import { oomScoreOf } from '../kubelet/oom-score.ts'
import { HOST } from '../slice.ts'
import type { NodeHost } from './node-host.ts'
import { roomIn } from './room.ts'
import { processesIn } from './tools/processes.ts'

const FIRST_OUTPUT: ReadonlySet<string> = new Set(['/proc/1/fd/1', '/proc/1/fd/2'])

/** How a mount is used, as the kernel tells it. */
export function mountOptions(host: NodeHost, mount: Mount): string {
  const room = roomIn(host, mount)
  const size = room === undefined ? '' : `,size=${Math.floor(room / 1024)}k,inode64,noswap`
  return `${mount.readOnly ? 'ro' : 'rw'},relatime${size}`
}

/** Those that one is told of: what has no file system of its own is a part of another. */
export const toldMounts = (host: NodeHost): readonly Mount[] =>
  host.files().mounts.filter(({ fileSystem }) => fileSystem !== '')

const mountLines = (host: NodeHost): string =>
  toldMounts(host)
    .map((mount) => {
      const { at, fileSystem } = mount
      return `${fileSystem} ${at || '/'} ${fileSystem} ${mountOptions(host, mount)} 0 0\n`
    })
    .join('')

const rights = (host: NodeHost): string => {
  const { pod, container, running } = host.kernel()
  return rightsText(pod.pod, container, running)
}

/** Which users of the machine those of the container are: the same, or some of those that nobody else has. */
function users(host: NodeHost): string {
  const { metadata, spec } = host.kernel().pod.pod
  if (spec.hostUsers !== false) return '         0          0 4294967295\n'
  const first = MANY * (1 + Math.floor(host.draw('users', metadata.uid) * 30_000))
  return `${'0'.padStart(10)} ${String(first).padStart(10)} ${String(MANY).padStart(10)}\n`
}

const MANY = 65_536

/** Of the first process, as `ps` shows it. A title that it gave itself is one word. */
function commandLine(host: NodeHost): string {
  const [{ command } = { command: '' }] = processesIn(host)
  return `${command.includes(': ') ? command : command.replaceAll(' ', '\0')}\0`
}

const environment = (host: NodeHost): string => host.environment.map(([name, value]) => `${name}=${value}\0`).join('')

/** Who has logged in to the machine is in no Pod. */
const isLoggedIn = (host: NodeHost): boolean => host.kernel().pod.pod.metadata.uid === HOST

/** A container takes its own for the root of all. */
const controlGroup = (host: NodeHost): string =>
  isLoggedIn(host) ? '0::/user.slice/user-0.slice/session-1.scope\n' : '0::/\n'

function oomScore(host: NodeHost): string {
  const { turn, pod, container } = host.kernel()
  return `${isLoggedIn(host) ? 0 : oomScoreOf(pod.pod, container, turn.machine.capacity.memoryBytes)}\n`
}

const PROC: Readonly<Record<string, (host: NodeHost) => string>> = {
  '/proc/mounts': mountLines,
  '/proc/self/mounts': mountLines,
  '/proc/1/mounts': mountLines,
  '/proc/self/cgroup': controlGroup,
  '/proc/1/cmdline': commandLine,
  '/proc/1/environ': environment,
  '/proc/1/oom_score_adj': oomScore,
  '/proc/self/oom_score_adj': oomScore,
  '/proc/1/status': rights,
  '/proc/self/status': rights,
  '/proc/self/uid_map': users,
  '/proc/sys/net/ipv4/ip_unprivileged_port_start': () => '0\n',
  '/dev/null': () => '',
}

export function shellFiles(host: NodeHost): ShellFiles {
  const { files } = host
  const plain = treeFiles(files(), ({ uid }) => userName(uid))
  return {
    ...plain,
    read: (path) =>
      PROC[path]?.(host) ?? readDevice(path, host.draw, host.now) ?? (FIRST_OUTPUT.has(path) ? '' : plain.read(path)),
    chown: (path, uid, gid) => {
      if (host.user.uid !== 0) return { failure: 'Operation not permitted' }
      return plain.chown!(path, uid, gid)
    },
    write: (path, text) => {
      if (path === '/dev/null') return undefined
      if (!FIRST_OUTPUT.has(path)) return plain.write(path, text)
      host.writeToFirst(text)
      return undefined
    },
  }
}
