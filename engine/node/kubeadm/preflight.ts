/**
 * kubeadm's preflight checks. `--ignore-preflight-errors` turns the errors of a named check into warnings.
 *
 * Upstream: cmd/kubeadm/app/preflight/checks.go
 * Left out: kernel configuration, proxy, firewall and hostname checks.
 */

import { minorOf } from '../../images/registry/releases.ts'
import { installedVersion } from '../host/packages.ts'
import { servicesOf } from '../host/service.ts'
import { recordsIn } from '../kubelet/resting-pod.ts'
import type { Turn } from '../turn.ts'
import { runtimeProblem } from './images.ts'
import { type Desk, ownVersion, type Step, type Told, textAt, turnOf } from './workflow.ts'

interface Found {
  readonly errors?: readonly string[]
  readonly warnings?: readonly string[]
}

export type Check = readonly [name: string, look: (desk: Desk) => Found]

const wrong = (isWrong: boolean, text: string): Found => (isWrong ? { errors: [text] } : {})

const dashed = (path: string): string => path.replaceAll('/', '-')

const noFile = (path: string): Check => [
  `FileAvailable-${dashed(path)}`,
  ({ files }) => wrong(files.stat(path) !== undefined, `${path} already exists`),
]

const isTaken = ({ machine }: Turn, port: number): boolean =>
  recordsIn(machine).some(
    ({ pod, processes }) => pod.spec.hostNetwork && processes.some(({ ports }) => ports.includes(port)),
  ) ||
  (port === KUBELET_PORT && machine.kubelet.running)

const KUBELET_PORT = 10_250

const freePort = (port: number): Check => [
  `Port-${port}`,
  (desk) => wrong(isTaken(turnOf(desk), port), `Port ${port} is in use`),
]

function emptyDirectory(path: string): Check {
  const hasFiles = ({ files }: Desk) => {
    const names = files.list(path)
    return Array.isArray(names) && names.length > 0
  }
  return [`DirAvailable-${dashed(path)}`, (desk) => wrong(hasFiles(desk), `${path} is not empty`)]
}

const asksRuntime = (desk: Desk): Found => {
  const problem = runtimeProblem(turnOf(desk))
  return problem ? { errors: [`could not connect to the container runtime: ${problem}`] } : {}
}

const SWAP =
  'swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node'

const hasSwap = (desk: Desk): boolean => (textAt(desk, '/proc/swaps') ?? '').trim().split('\n').length > 1

/** Checks for every node. */
const COMMON: readonly Check[] = [
  ['CRI', asksRuntime],
  ['ContainerRuntimeVersion', asksRuntime],
  ['Swap', (desk) => (hasSwap(desk) ? { warnings: [SWAP] } : {})],
  [
    'Service-kubelet',
    (desk) =>
      servicesOf(turnOf(desk).machine).kubelet.enabled
        ? {}
        : { warnings: ["kubelet service is not enabled, please run 'systemctl enable kubelet.service'"] },
  ],
  freePort(KUBELET_PORT),
]

const FORWARDING = '/proc/sys/net/ipv4/ip_forward'

const FORWARDS: Check = [
  `FileContent-${dashed(FORWARDING)}`,
  (desk) => wrong(textAt(desk, FORWARDING)?.trim() !== '1', `${FORWARDING} contents are not set to 1`),
]

const LEAST_CPUS = 2
const LEAST_MEBIBYTES = 1700

const cpus = (desk: Desk): Found => {
  const count = Math.floor(turnOf(desk).machine.capacity.milliCpu / 1000)
  return wrong(count < LEAST_CPUS, `the number of available CPUs ${count} is less than the required ${LEAST_CPUS}`)
}

const memory = (desk: Desk): Found => {
  const mebibytes = Math.floor(turnOf(desk).machine.capacity.memoryBytes / 2 ** 20)
  return wrong(
    mebibytes < LEAST_MEBIBYTES,
    `the system RAM (${mebibytes} MB) is less than the minimum ${LEAST_MEBIBYTES} MB`,
  )
}

const MANIFESTS = '/etc/kubernetes/manifests'

const SKEWED =
  'the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster.'

/** Version skew: a kubelet may be up to three minor versions older than the API server, and never newer. */
function kubeletVersion(desk: Desk): Found {
  const [own, kubelet] = [ownVersion(desk), installedVersion(desk.files, 'kubelet')]
  if (minorOf(kubelet) < minorOf(own) - 3)
    return wrong(
      true,
      `Kubelet version "${kubelet.slice(1)}" is lower than kubeadm can support. Please upgrade kubelet`,
    )
  const versions = `Kubelet version: "${kubelet.slice(1)}" Control plane version: "${own.slice(1)}"`
  return wrong(minorOf(kubelet) > minorOf(own), `${SKEWED} ${versions}`)
}

/** Checks for control plane nodes. */
const LEADING: readonly Check[] = [
  ['NumCPU', cpus],
  ['Mem', memory],
  ['KubeletVersion', kubeletVersion],
  ...[6443, 10_259, 10_257].map(freePort),
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'].map((name) =>
    noFile(`${MANIFESTS}/${name}.yaml`),
  ),
]

const STORING: readonly Check[] = [...[2379, 2380].map(freePort), emptyDirectory('/var/lib/etcd')]

export const FIRST_MACHINE: readonly Check[] = [...LEADING, ...COMMON, FORWARDS, ...STORING]

/** The common checks have already run by this point of a join. */
export const FURTHER_MACHINE: readonly Check[] = [...LEADING, ...STORING]

export const UPGRADED_MACHINE: readonly Check[] = [['ContainerRuntimeVersion', asksRuntime]]

/** A joining control plane node may already have ca.crt. */
export const joiningMachine = (isLeading: boolean): readonly Check[] => [
  noFile('/etc/kubernetes/kubelet.conf'),
  noFile('/etc/kubernetes/bootstrap-kubelet.conf'),
  ...COMMON,
  ...(isLeading ? [] : [noFile('/etc/kubernetes/pki/ca.crt')]),
  FORWARDS,
]

const told = (level: 'ERROR' | 'WARNING', name: string, texts: readonly string[]): string =>
  texts.map((text) => `\t[${level} ${name}]: ${text}\n`).join('')

export function isIgnored({ flags }: Desk, name: string): boolean {
  const ignored = flags.list('ignore-preflight-errors').map((one) => one.toLowerCase())
  return ignored.includes('all') || ignored.includes(name.toLowerCase())
}

const ADVICE =
  '[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`\n'

/** Runs the checks. `fails` is the final error message if any error is not ignored. */
export function judged(desk: Desk, checks: readonly Check[], fails: string): Told {
  let [warnings, errors] = ['', '']
  for (const [name, look] of checks) {
    const found = look(desk)
    warnings += told('WARNING', name, found.warnings ?? [])
    if (isIgnored(desk, name)) warnings += told('WARNING', name, found.errors ?? [])
    else errors += told('ERROR', name, found.errors ?? [])
  }
  if (errors === '') return { err: warnings }
  return { err: `${warnings}[preflight] Some fatal errors occurred:\n${errors}${ADVICE}`, fails }
}

export const checking =
  (checks: readonly Check[]): Step =>
  (desk) =>
    judged(desk, checks, 'error execution phase preflight: preflight checks failed')
