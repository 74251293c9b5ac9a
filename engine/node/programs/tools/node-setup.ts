/**
 * The commands that installation guides use to prepare a machine for kubeadm: disabling swap, loading kernel modules,
 * importing repository keys. Simulated machines are already prepared, and the commands respond accordingly.
 *
 * Upstream: kmod 30, util-linux 2.38, gnupg 2.2, lsb-release 12
 * Left out: all other uses of these commands.
 */

import type { CommandHost, CommandResult } from '../../../shell/command.ts'
import { KERNEL_VERSION } from '../../machine-state.ts'
import type { NodeHost } from '../node-host.ts'

const MODULES: readonly (readonly [name: string, bytes: number, usedBy: string])[] = [
  ['vxlan', 155_648, '0'],
  ['br_netfilter', 36_864, '0'],
  ['bridge', 389_120, '1 br_netfilter'],
  ['overlay', 217_088, '8'],
  ['nf_conntrack', 204_800, '2 nf_nat,xt_conntrack'],
]

/** Modules that modprobe accepts but lsmod does not list. */
const LOADABLE_MODULES = ['ip_vs', 'ip_vs_rr', 'ip_vs_sh', 'ip_vs_wrr', 'nf_nat', 'rbd', 'xt_conntrack']

export const lsmod = (): CommandResult => {
  const rows = MODULES.map(([name, bytes, usedBy]) => `${name.padEnd(20)} ${String(bytes).padStart(7)}  ${usedBy}\n`)
  return { out: `Module                  Size  Used by\n${rows.join('')}` }
}

export function modprobe(argv: readonly string[]): CommandResult {
  const unknown = argv
    .slice(1)
    .find((arg) => !arg.startsWith('-') && !LOADABLE_MODULES.includes(arg) && !MODULES.some(([name]) => name === arg))
  if (unknown === undefined) return {}
  return {
    err: `modprobe: FATAL: Module ${unknown} not found in directory /lib/modules/${KERNEL_VERSION}\n`,
    code: 1,
  }
}

/** Machines have no swap, so the listing is empty. */
export const swapon = ([, ...args]: readonly string[]): CommandResult =>
  args.every((arg) => /^(-[as]|--(all|show|summary))$/.test(arg))
    ? {}
    : { err: 'swapon: kubefold does not model swap\n', code: 1 }

/** `sudo su -` does nothing for root. */
export const su = ({ user }: NodeHost, [, ...args]: readonly string[]): CommandResult =>
  user.uid === 0 && args.every((arg) => /^(-l?|--login|root)$/.test(arg))
    ? {}
    : { err: 'su: kubefold does not model becoming another user, or running a command as one\n', code: 1 }

/** Guides use the release codename in repository URLs. */
export const lsbRelease = ([, ...flags]: readonly string[]): CommandResult =>
  /^-(cs|sc)$|^-c -s$|^-s -c$/.test(flags.join(' '))
    ? { out: 'bookworm\n' }
    : { err: 'lsb_release: kubefold models only "lsb_release -cs"; see /etc/os-release\n', code: 2 }

/** `gpg --dearmor -o FILE` writes a placeholder, because apt does not verify keys. */
export function gpg({ argv, files }: CommandHost): CommandResult {
  if (!argv.includes('--dearmor')) return { err: 'gpg: kubefold models only "gpg --dearmor"\n', code: 2 }
  const at = argv.findIndex((arg) => arg === '-o' || arg === '--output')
  if (at < 0) return { out: 'kubefold\n' }
  const path = argv[at + 1] ?? ''
  const failed = files.write(path, 'kubefold\n')
  return failed ? { err: `gpg: can't create '${path}': ${failed.failure}\n`, code: 2 } : {}
}
