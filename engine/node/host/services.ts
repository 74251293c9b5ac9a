/**
 * Starts and stops the kubelet and containerd, and reacts to configuration changes. Without its kubelet a Node stops
 * reporting; without a runtime or CNI configuration the kubelet reports NotReady. Containers keep running in either
 * case.
 *
 * Upstream: systemd, pkg/kubelet/{runtime.go,kubelet_node_status.go}
 * Left out: a kubelet that cannot reach the API server does not manage its Pods here.
 */

import { sortedKeys } from '../../std/sorted.ts'
import { seconds } from '../../std/time.ts'
import type { MachineFact } from '../fact.ts'
import { MANIFESTS } from '../kubelet/host-path.ts'
import type { PodRecord } from '../kubelet/pod-record.ts'
import { finished } from '../kubelet/pod-worker.ts'
import { readManifests } from '../kubelet/static-pods.ts'
import { kubeletStarted, kubeletStopped, takeUpPods, tellNode } from '../node.ts'
import { NETWORK_NOT_READY } from '../node-status.ts'
import type { Kubelet, Machine } from '../slice.ts'
import { after, record as recordEvent, type Turn } from '../turn.ts'
import { fileOn, filesBelow, KUBECONFIG, NETWORK_CONFIG } from './files.ts'
import { kubeletProblem, serverProblem } from './kubelet-problem.ts'
import { packagesIn, STATUS } from './packages.ts'
import { runtimesIn } from './runtimes.ts'
import {
  isUp,
  RESTARTED_AFTER,
  type Service,
  type ServiceEvent,
  type ServiceName,
  servicesOf,
  withService,
} from './service.ts'
import { onLogin } from './shell.ts'
import { bootstrap } from './tls-bootstrap.ts'

type Asked = Extract<MachineFact, { readonly type: 'service/asked' }>
type HostFact = Extract<
  MachineFact,
  { readonly type: 'files/changed' | 'login/opened' | 'service/asked' | 'node/judged' }
>

const serviceOf = ({ machine }: Turn, name: ServiceName): Service => servicesOf(machine)[name]

function become(turn: Turn, name: ServiceName, change: Partial<Service>, became?: ServiceEvent['became']): void {
  const { problem: _problem, deaf: _deaf, asked: _asked, ...old } = serviceOf(turn, name)
  const since = became ? turn.at.now : old.since
  turn.machine = {
    ...turn.machine,
    services: withService(servicesOf(turn.machine), name, { ...old, since, ...change }, became),
  }
}

const withKubelet = (turn: Turn, change: Partial<Kubelet>): void => {
  turn.machine = { ...turn.machine, kubelet: { ...turn.machine.kubelet, ...change } }
}

/** Runs the kubelet's startup checks, updates its unit, and returns whether it can proceed. */
export function mayBegin(turn: Turn): boolean {
  startWithMachine(turn)
  const kubelet = serviceOf(turn, 'kubelet')
  if (!kubelet.wanted) return false
  const problem = kubeletProblem(turn.machine, isUp(serviceOf(turn, 'containerd')))
  if (problem) {
    if (problem !== kubelet.problem) become(turn, 'kubelet', { problem }, 'failing')
    return false
  }
  if (!fileOn(turn.machine, KUBECONFIG)) {
    askForCertificate(turn, kubelet)
    return false
  }
  const deaf = serverProblem(turn.machine)
  become(turn, 'kubelet', deaf ? { deaf } : {}, kubelet.asked === undefined ? 'started' : undefined)
  turn.machine = { ...turn.machine, runtimeUp: true }
  withKubelet(turn, {
    version: packagesIn(fileOn(turn.machine, STATUS)?.text ?? '').kubelet.version,
    trouble: hasNetworkConfig(turn.machine) ? null : { since: turn.at.now, message: NETWORK_NOT_READY },
  })
  return deaf === undefined
}

/** TLS bootstrapping: requests a client certificate and polls for it every second. */
function askForCertificate(turn: Turn, { asked }: Service): void {
  const name = bootstrap(turn, asked)
  if (asked === undefined) become(turn, 'kubelet', { asked: name }, 'started')
  else if (name !== asked) become(turn, 'kubelet', { asked: name })
  after(turn, seconds(1), { type: 'kubelet/started' })
}

/** Starts the enabled services after a reboot. */
function startWithMachine(turn: Turn): void {
  const { bootId } = turn.machine.identity
  const services = servicesOf(turn.machine)
  if (services.bootId === bootId) return
  turn.machine = { ...turn.machine, services: { ...services, bootId } }
  for (const name of ['containerd', 'kubelet'] as const) {
    const { enabled } = services[name]
    const read = name === 'containerd' && { runtimes: runtimesIn(turn.machine) }
    become(turn, name, { wanted: enabled, ...read }, enabled ? 'started' : 'stopped')
  }
}

function stopKubelet(turn: Turn): void {
  if (!serviceOf(turn, 'kubelet').wanted) return
  if (turn.machine.kubelet.running) kubeletStopped(turn)
  become(turn, 'kubelet', { wanted: false }, 'stopped')
}

function startKubelet(turn: Turn): void {
  const { wanted, problem } = serviceOf(turn, 'kubelet')
  if (wanted && !problem) return
  become(turn, 'kubelet', { wanted: true, ...(problem && { problem }) })
  kubeletStarted(turn)
}

/** Schedules systemd's next restart of a failing kubelet, because the cause may have been fixed. */
function retryKubelet(turn: Turn): void {
  const { problem, since } = serviceOf(turn, 'kubelet')
  if (problem === undefined) return
  const wait = RESTARTED_AFTER - ((turn.at.now - since) % RESTARTED_AFTER)
  after(turn, wait, { type: 'service/asked', service: 'kubelet', verb: 'retry' })
}

function containerdProblem(machine: Machine): string | undefined {
  const text = fileOn(machine, '/etc/containerd/config.toml')?.text ?? ''
  const row = text.split('\n').findIndex((line) => /^\s*\[[^\]]*$/.test(line))
  if (row < 0) return undefined
  const column = text.split('\n')[row]!.trimEnd().length
  return `failed to unmarshal TOML at row ${row + 1} column ${column}: toml: expected ']' to close table name`
}

function stopContainerd(turn: Turn): void {
  if (!serviceOf(turn, 'containerd').wanted) return
  become(turn, 'containerd', { wanted: false }, 'stopped')
  turn.machine = { ...turn.machine, runtimeUp: false }
  judgeLater(turn, GIVEN_UP)
}

function startContainerd(turn: Turn): void {
  if (isUp(serviceOf(turn, 'containerd'))) return
  const problem = containerdProblem(turn.machine)
  const runtimes = runtimesIn(turn.machine)
  become(turn, 'containerd', { wanted: true, runtimes, ...(problem && { problem }) }, problem ? 'failing' : 'started')
  if (problem) return
  retryKubelet(turn)
  after(turn, untilLook(turn), { type: 'service/asked', service: 'containerd', verb: 'found' })
}

/** Reconnects the kubelet to the runtime and resumes its Pods. */
function findContainerd(turn: Turn): void {
  if (turn.machine.runtimeUp || !isUp(serviceOf(turn, 'containerd'))) return
  turn.machine = { ...turn.machine, runtimeUp: true }
  if (!turn.machine.kubelet.running) return
  takeUpPods(turn)
  judgeLater(turn)
}

/**
 * The kubelet checks the runtime every 5s, updates the Node status every 10s, and considers the runtime down after 30s.
 */
const LOOKS = seconds(5)
const TELLS = seconds(10)
const GIVEN_UP = seconds(30)

const untilNext = ({ machine, at }: Turn, period: number, from = at.now): number =>
  period - ((from - machine.kubelet.startedAt) % period)

const untilLook = (turn: Turn): number => untilNext(turn, LOOKS)

/**
 * Schedules the Node status update that follows the next runtime check. `timeout` counts from the last successful
 * check.
 */
function judgeLater(turn: Turn, patience = 0): void {
  const { now } = turn.at
  const noticed = now + untilLook(turn) + (patience && patience - LOOKS)
  after(turn, noticed - now + untilNext(turn, TELLS, noticed), { type: 'node/judged' })
}

const hasNetworkConfig = (machine: Machine): boolean =>
  sortedKeys(filesBelow(machine, NETWORK_CONFIG)).some((name) => /\.(conf|conflist|json)$/.test(name))

function complaintOf({ machine }: Turn): string | undefined {
  if (!machine.runtimeUp) return 'container runtime is down'
  return hasNetworkConfig(machine) ? undefined : NETWORK_NOT_READY
}

/** Updates the Node's Ready condition if it changed. */
function judge(turn: Turn): void {
  const { running, trouble } = turn.machine.kubelet
  const message = complaintOf(turn)
  if (!running || message === trouble?.message) return
  withKubelet(turn, message ? { trouble: { since: turn.at.now, message } } : { trouble: null, readyAt: turn.at.now })
  tellNode(turn)
}

/** Delays a Pod that does not use the host network until the CNI is ready. */
export function waitForNetwork(turn: Turn, pod: PodRecord, message: string): PodRecord {
  recordEvent(turn, pod.pod, 'Warning', 'NetworkNotReady', `network is not ready: ${message}`)
  return finished(turn, pod, seconds(2))
}

const ASKED: Readonly<Record<ServiceName, Partial<Record<Asked['verb'], (turn: Turn) => void>>>> = {
  kubelet: {
    start: startKubelet,
    stop: stopKubelet,
    retry: (turn) => serviceOf(turn, 'kubelet').problem && kubeletStarted(turn),
  },
  containerd: { start: startContainerd, stop: stopContainerd, found: findContainerd },
}

function onServiceAsked(turn: Turn, { service, verb }: Asked): void {
  if (verb === 'enable' || verb === 'disable') {
    const { problem, deaf } = serviceOf(turn, service)
    become(turn, service, { enabled: verb === 'enable', ...(problem && { problem }), ...(deaf && { deaf }) })
  } else if (verb === 'restart') {
    ASKED[service].stop!(turn)
    ASKED[service].start!(turn)
  } else ASKED[service][verb]?.(turn)
}

/** Handles changed host files. Static Pod manifests apply at once; kubelet settings apply at the next start. */
function onFilesChanged(turn: Turn): void {
  const hasManifests = turn.machine.manifests !== undefined || filesBelow(turn.machine, MANIFESTS).size > 1
  if (hasManifests && !turn.machine.manifests) turn.machine = { ...turn.machine, manifests: [] }
  if (hasManifests && turn.machine.kubelet.running) readManifests(turn)
  turn.machine = { ...turn.machine, services: servicesOf(turn.machine) }
  retryKubelet(turn)
  if ((turn.machine.kubelet.trouble?.message ?? undefined) !== complaintOf(turn)) judgeLater(turn)
}

export function onHostFact(turn: Turn, fact: HostFact): void {
  switch (fact.type) {
    case 'files/changed':
      onFilesChanged(turn)
      break
    case 'login/opened':
      onLogin(turn, fact)
      break
    case 'service/asked':
      onServiceAsked(turn, fact)
      break
    case 'node/judged':
      judge(turn)
  }
}
