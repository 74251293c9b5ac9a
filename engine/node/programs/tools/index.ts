/**
 * The diagnostic and administration commands, by name. ../registry/image-files.ts decides which of them an image has.
 */

import { atOnce, type Command, type CommandHost, type Finished } from '../../../shell/command.ts'
import { openssl } from '../../../shell/commands/openssl/openssl.ts'
import { part } from '../../../std/part.ts'
import { host } from '../../host-part.ts'
import { HOST } from '../../slice.ts'
import type { NodeHost } from '../node-host.ts'
import { bridge } from './bridge.ts'
import { dd } from './dd.ts'
import { df, du } from './disks.ts'
import { iptablesSaveIn, nft } from './firewall.ts'
import { ip } from './ip.ts'
import { iptables } from './iptables.ts'
import { ipset, ipvsadm } from './ipvs.ts'
import { isBusybox, mayUse } from './kernel-view.ts'
import { arp, ifconfig, netstat, route, ss } from './net-tools.ts'
import { apk, apt } from './packages.ts'
import { ping, traceroute } from './ping.ts'
import { gpg, lsbRelease, lsmod, modprobe, su, swapon } from './preparation.ts'
import { free, nproc, pgrep, pidof, pkill, ps, top, uptime } from './processes.ts'
import { telnet } from './telnet.ts'

type Make = (host: NodeHost) => Command

const kubectl = part<typeof import('../../../images/kubectl.ts')>('kubectl')

const asked =
  (run: (host: NodeHost, argv: readonly string[]) => Finished): Make =>
  (host) =>
    atOnce(({ argv }) => run(host, argv))

const withFiles =
  (run: (host: NodeHost, command: CommandHost) => Finished): Make =>
  (host) =>
    atOnce((command) => run(host, command))

/**
 * Reading the kernel log requires CAP_SYSLOG, except in a gVisor sandbox, which has its own kernel. gVisor's joke boot
 * messages are left out.
 */
function dmesg(program: NodeHost): Finished {
  const { turn, pod } = program.kernel()
  if (host().isInGvisor(turn, pod.pod)) return { out: '[   0.000000] Starting gVisor...\n' }
  if (mayUse(program, 'SYSLOG')) return { err: 'dmesg: kubefold does not model the messages of the kernel\n', code: 1 }
  const why = isBusybox(program) ? 'klogctl' : 'read kernel buffer failed'
  return { err: `dmesg: ${why}: Operation not permitted\n`, code: 1 }
}

/** Commands that administer a machine. */
const onHost =
  (name: 'aptCache' | 'aptMark' | 'chroot' | 'crictl' | 'ctr' | 'journalctl' | 'systemctl'): Make =>
  (program) =>
    host()[name](program) as Command

/** apt on a machine has the Kubernetes repositories; in a container it has only the distribution's packages. */
const packages: Make = (program) =>
  (program.kernel().pod.pod.metadata.uid === HOST ? host().apt(program) : apt(program)) as Command

/** Editors need raw key input, but the terminal is line-buffered. */
const editor = (_host: NodeHost, [name, file = 'FILE']: readonly string[]): Finished => ({
  err: `${name}: kubefold does not model full-screen programs in containers.\nWrite a file with "cat > ${file}" and Ctrl-D at its end; change it with "sed -i".\n`,
  code: 1,
})

/** systemd starts these daemons; on the command line they support only `--version`. */
const said = ([name, flag]: readonly string[], version: string): Finished =>
  flag === '--version'
    ? { out: `${version}\n` }
    : { err: `${name}: kubefold models only "${name} --version"; systemctl starts it\n`, code: 1 }

const TOOLS: Readonly<Record<string, Make>> = {
  apk: apk as Make,
  apt: packages,
  'apt-cache': onHost('aptCache'),
  'apt-get': packages,
  'apt-mark': onHost('aptMark'),
  arp: asked(arp),
  bridge: asked(bridge),
  chroot: onHost('chroot'),
  containerd: asked((_host, argv) =>
    argv.slice(1).join(' ') === 'config default'
      ? { out: host().RUNTIME_SETTINGS }
      : said(argv, 'containerd github.com/containerd/containerd/v2 v2.4.2'),
  ),
  crictl: onHost('crictl'),
  ctr: onHost('ctr'),
  dd: withFiles(dd),
  df: withFiles(df),
  dmesg: asked(dmesg),
  du: withFiles(du),
  free: asked(free),
  gpg: withFiles((_host, command) => gpg(command)),
  ifconfig: asked(ifconfig),
  ip: asked(ip),
  ipset: asked(ipset),
  iptables: asked(iptables),
  'iptables-save': asked(iptablesSaveIn),
  ipvsadm: asked(ipvsadm),
  journalctl: onHost('journalctl'),
  kubeadm: (program) => host().kubeadm(program),
  kubectl: (program) => kubectl().kubectl(program),
  kubelet: withFiles((_host, { argv, files }) => said(argv, `Kubernetes ${host().installedVersion(files, 'kubelet')}`)),
  lsb_release: asked((_host, argv) => lsbRelease(argv)),
  lsmod: asked(lsmod),
  modprobe: asked((_host, argv) => modprobe(argv)),
  netstat: asked(netstat),
  nft: asked(nft),
  nproc: asked(nproc),
  pgrep: asked(pgrep),
  pidof: asked(pidof),
  openssl: () => openssl,
  ping: ping as Make,
  pkill: asked(pkill),
  ps: asked(ps),
  route: asked(route),
  ss: asked(ss),
  su: asked(su),
  swapoff: asked(() => ({})),
  swapon: asked((_host, argv) => swapon(argv)),
  systemctl: onHost('systemctl'),
  telnet: telnet as Make,
  top: top as Make,
  traceroute: traceroute as Make,
  uptime: asked(uptime),
  nano: asked(editor),
  vi: asked(editor),
  vim: asked(editor),
}

/** A command that the image contains but kubefold does not implement. */
const unknown = (name: string): Command =>
  atOnce(() => ({ err: `${name}: kubefold does not model this program\n`, code: 1 }))

export const toolNamed = (name: string, host: NodeHost): Command =>
  Object.hasOwn(TOOLS, name) ? TOOLS[name]!(host) : unknown(name)
