/**
 * Starts and stops the kubelet and the container runtimes, and reacts to configuration changes. Without its kubelet a Node stops
 * reporting; without a runtime or CNI configuration the kubelet reports NotReady. Containers keep running in either
 * case.
 *
 * Upstream: systemd, pkg/kubelet/{runtime.go,kubelet_node_status.go}
 * Left out: a kubelet that cannot reach the API server does not manage its Pods here.
 */

import { sortedKeys } from '../../std/sorted.ts'
import { seconds } from '../../std/time.ts'
import type { HostFact, MachineFact } from '../fact.ts'
import { staticPodPathOf } from '../kubelet/config/static-pod-manifest.ts'
import { readManifests } from '../kubelet/config/static-pods.ts'
import { switchRuntime } from '../kubelet/kuberuntime/lost-containers.ts'
import type { PodRecord } from '../kubelet/pod-record.ts'
import { completeWork } from '../kubelet/pod-worker.ts'
import type { Kubelet, Machine } from '../machine-state.ts'
import { type NodeContext, recordEvent, scheduleAfter } from '../node-context.ts'
import { kubeletStarted, kubeletStopped, resumePods, updateNodeStatus } from '../node-registration.ts'
import { NETWORK_NOT_READY } from '../node-status.ts'
import { runtimeOf } from '../runtime/runtimes.ts'
import { expiredCertificateError, withRotatedCertificate } from './certificate-rotation.ts'
import { recordUnmodelledCniSettings } from './cni-settings.ts'
import { containerdConfigError, containerdSettings } from './containerd-config.ts'
import { isRuntimeUp } from './cri-sockets.ts'
import { CNI_CONF_DIR, fileOn, filesBelow } from './files.ts'
import { needsBootstrap, registrationError } from './kubelet-kubeconfig.ts'
import { withKubeletSettings } from './kubelet-settings.ts'
import { apiServerDialError, configuredRuntime, kubeletConfigOn, kubeletStartupError } from './kubelet-startup.ts'
import { nodeLabelsError } from './node-labels.ts'
import { configuredResolvConf } from './node-resolver.ts'
import { DPKG_STATUS, parsePackages } from './packages.ts'
import { applyResourceSettings } from './resource-settings.ts'
import type { Service, ServiceEvent } from './services-state.ts'
import { onLogin } from './shell.ts'
import { bootstrap } from './tls-bootstrap.ts'
import { isUp, RESTART_DELAY, type ServiceName, serviceOn, servicesOf, withService } from './unit-state.ts'
import { SERVICE_NAMES } from './units.ts'
import { recordUnmodelledSettings } from './unmodelled-settings.ts'

type ServiceRequest = Extract<MachineFact, { readonly type: 'service/requested' }>

const serviceOf = ({ machine }: NodeContext, name: ServiceName): Service => serviceOn(machine, name)

function updateUnit(
  ctx: NodeContext,
  name: ServiceName,
  change: Partial<Service>,
  newState?: ServiceEvent['newState'],
): void {
  const { problem: _problem, dialError: _dialError, pendingCsr: _pendingCsr, ...old } = serviceOf(ctx, name)
  const since = newState ? ctx.env.now : old.since
  ctx.machine = {
    ...ctx.machine,
    services: withService(servicesOf(ctx.machine), name, { ...old, since, ...change }, newState),
  }
}

const updateKubelet = (ctx: NodeContext, change: Partial<Kubelet>): void => {
  ctx.machine = { ...ctx.machine, kubelet: { ...ctx.machine.kubelet, ...change } }
}

/** Runs the kubelet's startup checks, updates its unit, and returns whether it can proceed. */
export function prepareKubeletStart(ctx: NodeContext): boolean {
  startEnabledUnits(ctx)
  const kubelet = serviceOf(ctx, 'kubelet')
  if (!kubelet.shouldRun) return false
  ctx.machine = withRotatedCertificate(ctx.machine, ctx.env.now)
  const labelsError = ctx.env.cluster?.().isReplayingWith('unchecked-node-labels')
    ? undefined
    : nodeLabelsError(ctx.machine)
  const problem = labelsError ?? expiredCertificateError(ctx.machine, ctx.env.now) ?? kubeletStartupError(ctx.machine)
  if (problem) {
    if (problem !== kubelet.problem) updateUnit(ctx, 'kubelet', { problem }, 'failing')
    return false
  }
  if (needsBootstrap(ctx.machine)) {
    requestClientCertificate(ctx, kubelet)
    return false
  }
  const dialError = apiServerDialError(ctx.machine) ?? registrationError(ctx)
  updateUnit(ctx, 'kubelet', dialError ? { dialError } : {}, kubelet.pendingCsr === undefined ? 'started' : undefined)
  ctx.machine = { ...switchRuntime(ctx.machine, configuredRuntime(ctx.machine)!, ctx.env), runtimeUp: true }
  updateKubelet(ctx, {
    version: parsePackages(fileOn(ctx.machine, DPKG_STATUS)?.text ?? '').kubelet.version,
    notReady: hasNetworkConfig(ctx.machine) ? null : { since: ctx.env.now, message: NETWORK_NOT_READY },
  })
  const resolvConf = configuredResolvConf(ctx.machine)
  if (resolvConf !== ctx.machine.kubelet.resolvConf) updateKubelet(ctx, { resolvConf })
  applyResourceSettings(ctx, kubeletConfigOn(ctx.machine))
  ctx.machine = withKubeletSettings(ctx.machine)
  recordUnmodelledSettings(ctx, 'kubelet')
  return dialError === undefined
}

/** TLS bootstrapping: requests a client certificate and polls for it every second. With it, the kubelet goes on at once. */
function requestClientCertificate(ctx: NodeContext, { pendingCsr }: Service): void {
  const name = bootstrap(ctx, pendingCsr)
  if (pendingCsr === undefined) updateUnit(ctx, 'kubelet', { pendingCsr: name }, 'started')
  else if (name !== pendingCsr) updateUnit(ctx, 'kubelet', { pendingCsr: name })
  const goesOn = !needsBootstrap(ctx.machine) && !ctx.env.cluster!().isReplayingWith('unsynchronized-join')
  scheduleAfter(ctx, goesOn ? 0 : seconds(1), { type: 'kubelet/started' })
}

/** Starts the enabled services after a reboot. */
function startEnabledUnits(ctx: NodeContext): void {
  const { bootId } = ctx.machine.identity
  const services = servicesOf(ctx.machine)
  if (services.bootId === bootId) return
  ctx.machine = { ...ctx.machine, services: { ...services, bootId } }
  for (const name of SERVICE_NAMES.filter((one) => services[one])) {
    const { enabled } = services[name]!
    const read = name === 'containerd' && containerdSettings(ctx.machine)
    updateUnit(ctx, name, { shouldRun: enabled, ...read }, enabled ? 'started' : 'stopped')
  }
}

function stopKubelet(ctx: NodeContext): void {
  if (!serviceOf(ctx, 'kubelet').shouldRun) return
  if (ctx.machine.kubelet.running) kubeletStopped(ctx)
  updateUnit(ctx, 'kubelet', { shouldRun: false }, 'stopped')
}

function startKubelet(ctx: NodeContext): void {
  const { shouldRun, problem } = serviceOf(ctx, 'kubelet')
  if (shouldRun && !problem) return
  updateUnit(ctx, 'kubelet', { shouldRun: true, ...(problem && { problem }) })
  kubeletStarted(ctx)
}

/** Schedules systemd's next restart of a failing kubelet, because the cause may have been fixed. */
function retryKubelet(ctx: NodeContext): void {
  const { problem, since } = serviceOf(ctx, 'kubelet')
  if (problem === undefined) return
  const wait = RESTART_DELAY - ((ctx.env.now - since) % RESTART_DELAY)
  scheduleAfter(ctx, wait, { type: 'service/requested', service: 'kubelet', verb: 'retry' })
}

const isOwnRuntimeUp = ({ machine }: NodeContext): boolean => isRuntimeUp(machine, runtimeOf(machine))

function stopRuntimeService(ctx: NodeContext, name: ServiceName): void {
  if (!serviceOf(ctx, name).shouldRun) return
  updateUnit(ctx, name, { shouldRun: false }, 'stopped')
  if (isOwnRuntimeUp(ctx)) return
  ctx.machine = { ...ctx.machine, runtimeUp: false }
  scheduleReadinessUpdate(ctx, RUNTIME_DOWN_THRESHOLD)
}

function startupError({ machine }: NodeContext, name: ServiceName): string | undefined {
  if (name === 'containerd') return containerdConfigError(machine)
  if (name !== 'cri-docker' || isUp(serviceOn(machine, 'docker'))) return undefined
  return 'failed to get docker version from dockerd: Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?'
}

function startRuntimeService(ctx: NodeContext, name: ServiceName): void {
  if (isUp(serviceOf(ctx, name))) return
  if (name === 'docker') startRuntimeService(ctx, 'containerd')
  const problem = startupError(ctx, name)
  const read = name === 'containerd' && containerdSettings(ctx.machine)
  updateUnit(ctx, name, { shouldRun: true, ...read, ...(problem && { problem }) }, problem ? 'failing' : 'started')
  if (problem) return
  recordUnmodelledSettings(ctx, name)
  if (name === 'docker' && serviceOf(ctx, 'cri-docker').problem) startRuntimeService(ctx, 'cri-docker')
  retryKubelet(ctx)
  scheduleAfter(ctx, untilRuntimeCheck(ctx), { type: 'service/requested', service: name, verb: 'runtimeConnected' })
}

/** Reconnects the kubelet to the runtime and resumes its Pods. */
function reconnectRuntime(ctx: NodeContext): void {
  if (ctx.machine.runtimeUp || !isOwnRuntimeUp(ctx)) return
  ctx.machine = { ...ctx.machine, runtimeUp: true }
  if (!ctx.machine.kubelet.running) return
  resumePods(ctx)
  scheduleReadinessUpdate(ctx)
}

/**
 * The kubelet checks the runtime every 5s, updates the Node status every 10s, and considers the runtime down after 30s.
 */
const RUNTIME_CHECK_INTERVAL = seconds(5)
const STATUS_UPDATE_INTERVAL = seconds(10)
const RUNTIME_DOWN_THRESHOLD = seconds(30)

const untilNext = ({ machine, env }: NodeContext, period: number, from = env.now): number =>
  period - ((from - machine.kubelet.startedAt) % period)

const untilRuntimeCheck = (ctx: NodeContext): number => untilNext(ctx, RUNTIME_CHECK_INTERVAL)

/**
 * Schedules the Node status update that follows the next runtime check. `timeout` counts from the last successful
 * check.
 */
function scheduleReadinessUpdate(ctx: NodeContext, timeout = 0): void {
  const { now } = ctx.env
  const detectedAt = now + untilRuntimeCheck(ctx) + (timeout && timeout - RUNTIME_CHECK_INTERVAL)
  scheduleAfter(ctx, detectedAt - now + untilNext(ctx, STATUS_UPDATE_INTERVAL, detectedAt), {
    type: 'node/conditionsDue',
  })
}

const hasNetworkConfig = (machine: Machine): boolean =>
  sortedKeys(filesBelow(machine, CNI_CONF_DIR)).some((name) => /\.(conf|conflist|json)$/.test(name))

function notReadyMessage({ machine }: NodeContext): string | undefined {
  if (!machine.runtimeUp) return 'container runtime is down'
  return hasNetworkConfig(machine) ? undefined : NETWORK_NOT_READY
}

/** Updates the Node's Ready condition if it changed. */
function updateReadiness(ctx: NodeContext): void {
  const { running, notReady } = ctx.machine.kubelet
  const message = notReadyMessage(ctx)
  if (!running || message === notReady?.message) return
  updateKubelet(ctx, message ? { notReady: { since: ctx.env.now, message } } : { notReady: null, readyAt: ctx.env.now })
  updateNodeStatus(ctx)
}

/** Delays a Pod that does not use the host network until the CNI is ready. */
export function waitForNetwork(ctx: NodeContext, pod: PodRecord, message: string): PodRecord {
  recordEvent(ctx, pod.pod, 'Warning', 'NetworkNotReady', `network is not ready: ${message}`)
  return completeWork(ctx, pod, seconds(2))
}

type Actions = Partial<Record<ServiceRequest['verb'], (ctx: NodeContext, name: ServiceName) => void>>

const KUBELET_ACTIONS: Actions = {
  start: startKubelet,
  stop: stopKubelet,
  retry: (ctx) => serviceOf(ctx, 'kubelet').problem && kubeletStarted(ctx),
}

const RUNTIME_ACTIONS: Actions = {
  start: startRuntimeService,
  stop: stopRuntimeService,
  runtimeConnected: reconnectRuntime,
}

function onServiceRequest(ctx: NodeContext, { service, verb }: ServiceRequest): void {
  const actions = service === 'kubelet' ? KUBELET_ACTIONS : RUNTIME_ACTIONS
  if (verb === 'enable' || verb === 'disable') {
    const { problem, dialError } = serviceOf(ctx, service)
    updateUnit(ctx, service, {
      enabled: verb === 'enable',
      ...(problem && { problem }),
      ...(dialError && { dialError }),
    })
  } else if (verb === 'restart') {
    actions.stop!(ctx, service)
    actions.start!(ctx, service)
  } else actions[verb]?.(ctx, service)
}

/** Handles changed host files. Static Pod manifests apply at once; kubelet settings apply at the next start. */
function onFilesChanged(ctx: NodeContext): void {
  const hasManifests =
    ctx.machine.staticPods !== undefined || filesBelow(ctx.machine, staticPodPathOf(ctx.machine)).size > 1
  if (hasManifests && !ctx.machine.staticPods) ctx.machine = { ...ctx.machine, staticPods: [] }
  if (hasManifests && ctx.machine.kubelet.running) readManifests(ctx)
  ctx.machine = { ...ctx.machine, services: servicesOf(ctx.machine) }
  retryKubelet(ctx)
  recordUnmodelledCniSettings(ctx)
  if ((ctx.machine.kubelet.notReady?.message ?? undefined) !== notReadyMessage(ctx)) scheduleReadinessUpdate(ctx)
}

export function onHostFact(ctx: NodeContext, fact: HostFact): void {
  switch (fact.type) {
    case 'files/changed':
      onFilesChanged(ctx)
      break
    case 'login/opened':
      onLogin(ctx, fact)
      break
    case 'service/requested':
      onServiceRequest(ctx, fact)
      break
    case 'node/conditionsDue':
      updateReadiness(ctx)
  }
}
