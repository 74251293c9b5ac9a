/**
 * Resets a machine's network settings at boot, and applies the sysctl configuration files.
 *
 * Upstream: systemd-sysctl
 * Left out: /etc/modules-load.d, because the modules that a node needs are always loaded; iptables-persistent.
 */

import { withTextFile } from '../../images/file-tree.ts'
import { sortedEntries } from '../../std/sorted.ts'
import type { Machine } from '../machine-state.ts'
import {
  assignmentsIn,
  isValidSysctl,
  SYSCTL_CONF,
  SYSCTL_DIR,
  SYSCTL_FILES,
  sysctlName,
  sysctlPath,
} from '../network/sysctls.ts'
import { fileOn, filesBelow } from './files.ts'

export function withBootSysctls(machine: Machine): Machine {
  const files = sortedEntries(filesBelow(machine, SYSCTL_DIR)).flatMap(([path, file]) =>
    path.endsWith('.conf') ? file : [],
  )
  const assignments = [...files, fileOn(machine, SYSCTL_CONF)].flatMap((file) => assignmentsIn(file?.text ?? ''))
  const sysctls = Object.fromEntries(
    assignments
      .map(([name, value]) => [sysctlName(name), value] as const)
      .filter(([name, value]) => isValidSysctl(name, value)),
  )
  const changed = SYSCTL_FILES.map((name) => [sysctlPath(name), `${sysctls[name] ?? 1}\n`] as [string, string]).filter(
    ([path, text]) => fileOn(machine, path)?.text !== text,
  )
  const network = Object.keys(sysctls).length > 0 ? { ...machine.network, kernel: { sysctls } } : machine.network
  return { ...machine, network, files: changed.reduce(withTextFile, machine.files) }
}
