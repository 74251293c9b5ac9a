/**
 * What becomes of a machine when somebody stops one of its services or changes what it goes by. Without its kubelet a node is not heard of
 * any more; without its runtime or its network's configuration the kubelet says so itself. Containers run on in any case.
 *
 * Upstream: systemd, pkg/kubelet/{runtime.go,kubelet_node_status.go}
 * Left out: that a kubelet which cannot reach the API server still looks after its pods.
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

// ---- the kubelet ----

/** A kubelet is about to begin: whether it will, by what it finds on its machine. */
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

/** It has a token and no certificate yet: it asks, and looks every second whether it was given one. */
function askForCertificate(turn: Turn, { asked }: Service): void {
  const name = bootstrap(turn, asked)
  if (asked === undefined) become(turn, 'kubelet', { asked: name }, 'started')
  else if (name !== asked) become(turn, 'kubelet', { asked: name })
  after(turn, seconds(1), { type: 'kubelet/started' })
}

/** After a boot those run that are enabled. */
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

/** What made it fail may have gone; systemd finds out when it starts it the next time. */
function retryKubelet(turn: Turn): void {
  const { problem, since } = serviceOf(turn, 'kubelet')
  if (problem === undefined) return
  const wait = RESTARTED_AFTER - ((turn.at.now - since) % RESTARTED_AFTER)
  after(turn, wait, { type: 'service/asked', service: 'kubelet', verb: 'retry' })
}

// ---- the runtime ----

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

/** The kubelet hears of its runtime again, and looks after its pods. */
function findContainerd(turn: Turn): void {
  if (turn.machine.runtimeUp || !isUp(serviceOf(turn, 'containerd'))) return
  turn.machine = { ...turn.machine, runtimeUp: true }
  if (!turn.machine.kubelet.running) return
  takeUpPods(turn)
  judgeLater(turn)
}

// ---- what the kubelet says of its machine ----

/** It looks at its runtime every five seconds, tells how its node is every ten, and gives a silent runtime thirty. */
const LOOKS = seconds(5)
const TELLS = seconds(10)
const GIVEN_UP = seconds(30)

const untilNext = ({ machine, at }: Turn, period: number, from = at.now): number =>
  period - ((from - machine.kubelet.startedAt) % period)

const untilLook = (turn: Turn): number => untilNext(turn, LOOKS)

/** The Node is told after the look that finds a change. `patience`: counted from the last good look. */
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

/** The kubelet tells its Node how it is, where that has changed. */
function judge(turn: Turn): void {
  const { running, trouble } = turn.machine.kubelet
  const message = complaintOf(turn)
  if (!running || message === trouble?.message) return
  withKubelet(turn, message ? { trouble: { since: turn.at.now, message } } : { trouble: null, readyAt: turn.at.now })
  tellNode(turn)
}

/** A pod that needs a network of its own waits for it. */
export function waitForNetwork(turn: Turn, pod: PodRecord, message: string): PodRecord {
  recordEvent(turn, pod.pod, 'Warning', 'NetworkNotReady', `network is not ready: ${message}`)
  return finished(turn, pod, seconds(2))
}

// ---- facts ----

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

/** Somebody changed files that programs go by: some look at once, others when they are started. */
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
