/**
 * Adapts a container's file system to the shell and adds the virtual files: /dev/null, the stdout of PID 1 and parts of
 * /proc.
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

/** The options column of /proc/mounts. */
export function mountOptions(host: NodeHost, mount: Mount): string {
  const room = roomIn(host, mount)
  const size = room === undefined ? '' : `,size=${Math.floor(room / 1024)}k,inode64,noswap`
  return `${mount.readOnly ? 'ro' : 'rw'},relatime${size}`
}

/** The mounts that /proc/mounts lists. Mounts without a file system type are internal. */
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

/** /proc/self/uid_map: the identity mapping, or a private range if the Pod has `hostUsers: false`. */
function users(host: NodeHost): string {
  const { metadata, spec } = host.kernel().pod.pod
  if (spec.hostUsers !== false) return '         0          0 4294967295\n'
  const first = MANY * (1 + Math.floor(host.draw('users', metadata.uid) * 30_000))
  return `${'0'.padStart(10)} ${String(first).padStart(10)} ${String(MANY).padStart(10)}\n`
}

const MANY = 65_536

/** /proc/1/cmdline. A title that the process set itself is a single argument. */
function commandLine(host: NodeHost): string {
  const [{ command } = { command: '' }] = processesIn(host)
  return `${command.includes(': ') ? command : command.replaceAll(' ', '\0')}\0`
}

const environment = (host: NodeHost): string => host.environment.map(([name, value]) => `${name}=${value}\0`).join('')

/** Whether this is a login shell on the machine instead of a container. */
const isLoggedIn = (host: NodeHost): boolean => host.kernel().pod.pod.metadata.uid === HOST

/** /proc/self/cgroup. A container has its own cgroup namespace and sees itself at the root. */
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
