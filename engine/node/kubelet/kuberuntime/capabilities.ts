/**
 * A container's Linux capabilities, no_new_privs flag and seccomp mode, as shown in /proc/self/status.
 *
 * Upstream: containerd's default capabilities, pkg/security
 */
import type { Container, Pod } from '../../../api/types.generated.ts'
import type { ContainerRecord } from '../../runtime/cri.ts'

/** In bit order. */
export const CAPABILITY_NAMES =
  'CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE'.split(
    ' ',
  )

const DEFAULT_CAPABILITIES =
  'CHOWN DAC_OVERRIDE FSETID FOWNER MKNOD NET_RAW SETGID SETUID SETFCAP SETPCAP NET_BIND_SERVICE SYS_CHROOT KILL AUDIT_WRITE'.split(
    ' ',
  )

const normalizeName = (name: string): string => name.toUpperCase().replace(/^CAP_/, '')

export function boundingSetOf({ securityContext }: Container): ReadonlySet<string> {
  if (securityContext?.privileged) return new Set(CAPABILITY_NAMES)
  const add = (securityContext?.capabilities?.add ?? []).map(normalizeName)
  const drop = (securityContext?.capabilities?.drop ?? []).map(normalizeName)
  const start = drop.includes('ALL') ? [] : add.includes('ALL') ? CAPABILITY_NAMES : DEFAULT_CAPABILITIES
  const granted = [...start, ...add.filter((name) => CAPABILITY_NAMES.includes(name))]
  return new Set(granted.filter((name) => !drop.includes(name)))
}

function mask(capabilities: ReadonlySet<string>): string {
  const number = CAPABILITY_NAMES.reduce((sum, name, bit) => (capabilities.has(name) ? sum + 2 ** bit : sum), 0)
  return number.toString(16).padStart(16, '0')
}

/** Formats the security fields of /proc/self/status. */
export function formatProcStatus({ spec }: Pod, container: Container, { uid }: ContainerRecord): string {
  const bounding = boundingSetOf(container)
  const effective = uid === 0 ? bounding : new Set<string>()
  const security = container.securityContext
  const noNewPrivs = security?.allowPrivilegeEscalation === false
  const seccomp = security?.seccompProfile ?? spec.securityContext?.seccompProfile
  const filtered = !security?.privileged && seccomp !== undefined && seccomp.type !== 'Unconfined'
  return [
    'Name:\tsh',
    `CapInh:\t${mask(new Set<string>())}`,
    `CapPrm:\t${mask(effective)}`,
    `CapEff:\t${mask(effective)}`,
    `CapBnd:\t${mask(bounding)}`,
    `CapAmb:\t${mask(new Set<string>())}`,
    `NoNewPrivs:\t${noNewPrivs ? 1 : 0}`,
    `Seccomp:\t${filtered ? 2 : 0}`,
    '',
  ].join('\n')
}
