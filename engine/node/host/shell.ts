/**
 * An SSH login shell on the host. It runs like a process in a privileged container, with the host's files, network and
 * processes.
 *
 * Upstream: OpenSSH, Debian's bash
 * Left out: accounts other than root, the last login, jobs that outlive their terminal.
 */
import type { Pod } from '../../api/types.generated.ts'
import { fileTree, type Mount, noFiles } from '../../images/file-tree.ts'
import type { MachineFact } from '../fact.ts'
import type { ContainerTree } from '../kubelet/container-files.ts'
import { give } from '../kubelet/container-process.ts'
import { newRecord, type PodRecord } from '../kubelet/pod-record.ts'
import { type Environment, NO_OUTPUT, type Process } from '../runtime/process.ts'
import { type ContainerRecord, withProcess } from '../runtime/runtime.ts'
import { HOST, type Machine } from '../slice.ts'
import { keepRecord, type Turn } from '../turn.ts'
import { filesBelow } from './files.ts'
import { networkMounts } from './network-files.ts'
import { logMounts } from './pod-logs.ts'

const podLike = ({ name }: Machine): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, uid: HOST, resourceVersion: '', creationTimestamp: '' },
  spec: {
    nodeName: name,
    hostNetwork: true,
    hostPID: true,
    dnsPolicy: 'Default',
    containers: [{ name: HOST, securityContext: { privileged: true } }],
  },
})

const ALL_OF_IT: ContainerRecord = {
  id: HOST,
  name: HOST,
  kind: 'regular',
  attempt: 0,
  state: 'running',
  image: '',
  imageName: '',
  imageDigest: '',
  stopSignal: 'SIGTERM',
  createdAt: 0,
  startedAt: 0,
  finishedAt: 0,
  exitCode: 0,
  reason: '',
  message: '',
  uid: 0,
  gid: 0,
  groups: [0],
}

function fresh(machine: Machine): PodRecord {
  const runtime = { sandboxes: [], containers: [ALL_OF_IT] }
  return { ...newRecord(podLike(machine)), runtime, seen: runtime }
}

const ENVIRONMENT: Environment = Object.entries({
  SHELL: '/bin/bash',
  PWD: '/root',
  LOGNAME: 'root',
  HOME: '/root',
  LANG: 'C.UTF-8',
  TERM: 'xterm-256color',
  USER: 'root',
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
})

type Login = Extract<MachineFact, { readonly type: 'login/opened' }>

const processOf = ({ session, command, terminal }: Login): Process => ({
  id: `session ${session}`,
  container: HOST,
  purpose: { is: 'session', session, ...(terminal && { terminal }) },
  program: 'shell',
  argv: command === undefined ? ['bash'] : ['bash', '-c', command],
  environment: ENVIRONMENT,
  workingDirectory: '/root',
  state: null,
  ports: [],
  memory: 0,
  output: NO_OUTPUT,
})

export function onLogin(turn: Turn, fact: Login): void {
  const record = turn.machine.host ?? fresh(turn.machine)
  const begun = processOf(fact)
  const waiting = { ...record, processes: withProcess(record.processes, begun) }
  keepRecord(turn, give(turn, waiting, begun.id, { type: 'start' }))
}

/** The host filesystem as a shell sees it. */
export function treeOfHost(turn: Turn): ContainerTree {
  const files = filesBelow(turn.machine, '')
  const root: Mount = { at: '', files, readOnly: false, fileSystem: 'ext4', source: 'host ' }
  const run: Mount = { at: '/run', files: noFiles, readOnly: false, fileSystem: 'tmpfs', source: '' }
  const mounts = [root, run, ...logMounts(turn), ...networkMounts(turn)]
  return { tree: fileTree(mounts, () => turn.at.now), before: mounts.map((mount) => mount.files) }
}
