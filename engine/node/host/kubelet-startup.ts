/**
 * Kubelet startup errors: unreadable configuration, a missing file, or an unreachable CRI socket. A kubelet that cannot
 * reach the API server keeps running, unregistered.
 *
 * Upstream: cmd/kubelet/app/server.go, pkg/kubelet/kubeletconfig/configfiles
 * Left out: type checks of rarely edited fields, range checks.
 */

import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { typeErrorIn } from '../../std/go-struct.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import { parseYaml } from '../../std/yaml.ts'
import type { Machine } from '../machine-state.ts'
import { type RuntimeName, unavailableError } from '../runtime/runtimes.ts'
import { hasSocketAt, runtimeAt } from './cri-sockets.ts'
import { BOOTSTRAP_KUBECONFIG, fileOn, KUBECONFIG, KUBELET_CONFIG } from './files.ts'
import { ACCESS_FIELD_TYPES, accessValidationError, buildAuthError } from './kubelet-access-settings.ts'
import { commandLineError } from './kubelet-command-line.ts'
import { needsBootstrap } from './kubelet-kubeconfig.ts'
import { resourceSettingsError } from './resource-settings.ts'

const textOf = (machine: Machine, path: string): string | undefined => {
  const node = fileOn(machine, path)
  return node?.kind === 'file' ? node.text : undefined
}

const MISSING = 'no such file or directory'

const loadError = (cause: string): string =>
  `failed to load kubelet config file, path: ${KUBELET_CONFIG}, error: failed to load Kubelet config file ${KUBELET_CONFIG}, error ${cause}`

const TYPES: Readonly<Record<string, string>> = {
  cgroupDriver: 'string',
  clusterDNS: '[]string',
  clusterDomain: 'string',
  containerRuntimeEndpoint: 'string',
  failSwapOn: 'bool',
  healthzPort: 'int32',
  maxPods: 'int32',
  resolvConf: 'string',
  rotateCertificates: 'bool',
  staticPodPath: 'string',
  syncFrequency: 'string',
}

function jsonTypeOf(value: JsonValue): string {
  if (isList(value)) return 'array'
  return isMap(value) ? 'object' : typeof value === 'boolean' ? 'bool' : typeof value
}

const JSON_TYPES: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'bool',
  int32: 'number',
  '[]string': 'array',
}

function typeError(config: JsonObject): string | undefined {
  const name = Object.keys(config).find((field) => {
    const type = getOwn(TYPES, field)
    return type !== undefined && config[field] !== null && getOwn(JSON_TYPES, type) !== jsonTypeOf(config[field]!)
  })
  if (name === undefined) return typeErrorIn(config, ACCESS_FIELD_TYPES, 'KubeletConfiguration')
  return `json: cannot unmarshal ${jsonTypeOf(config[name]!)} into Go struct field KubeletConfiguration.${name} of type ${getOwn(TYPES, name)}`
}

function decodeError(text: string): string | undefined {
  const parsed = parseYaml(text)
  if (!parsed.ok) return `yaml: ${parsed.problem.fullMessage}`
  const config = isMap(parsed.value) ? parsed.value : {}
  const { apiVersion = '', kind = '' } = config
  if (kind === 'KubeletConfiguration' && apiVersion === 'kubelet.config.k8s.io/v1beta1') return typeError(config)
  return `no kind "${String(kind)}" is registered for version "${String(apiVersion)}" in scheme "pkg/runtime/scheme.go:111"`
}

function configError(text: string | undefined): string | undefined {
  if (text === undefined)
    return loadError(
      `failed to read kubelet config file "${KUBELET_CONFIG}", error: open ${KUBELET_CONFIG}: ${MISSING}`,
    )
  if (text === '') return loadError(`kubelet config file "${KUBELET_CONFIG}" was empty`)
  const cause = decodeError(text)
  return cause && loadError(`failed to decode: ${cause}`)
}

export const CRI_SOCKET = 'unix:///run/containerd/containerd.sock'

/** The flag takes precedence over the configuration file. */
function runtimeEndpoint(machine: Machine, config: JsonObject): string {
  const flags = ['/var/lib/kubelet/kubeadm-flags.env', '/etc/default/kubelet'].map(
    (path) => textOf(machine, path) ?? '',
  )
  const flag = [...flags.join('\n').matchAll(/^[^#\n]*--container-runtime-endpoint[= ]([^\s"']+)/gm)].at(-1)?.[1]
  return flag ?? String(config.containerRuntimeEndpoint || CRI_SOCKET)
}

/** The running runtime that the kubelet's settings point to. */
export function configuredRuntime(machine: Machine): RuntimeName | undefined {
  return runtimeAt(machine, runtimeEndpoint(machine, kubeletConfigOn(machine)))
}

export const runtimeConnectionError = (endpoint: string): string =>
  `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": ${unavailableError(endpoint)}`

/** The error of a CRI client for an endpoint at which no runtime answers. */
export const criConnectionError = (machine: Machine, endpoint: string): string =>
  hasSocketAt(machine, endpoint)
    ? `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService`
    : runtimeConnectionError(endpoint)

function runError(machine: Machine, config: JsonObject): string | undefined {
  if (needsBootstrap(machine) && textOf(machine, BOOTSTRAP_KUBECONFIG) === undefined)
    return `unable to load bootstrap kubeconfig: stat ${BOOTSTRAP_KUBECONFIG}: ${MISSING}`
  const authError = buildAuthError(machine, config)
  if (authError) return authError
  const endpoint = runtimeEndpoint(machine, config)
  return runtimeAt(machine, endpoint) ? undefined : criConnectionError(machine, endpoint)
}

/** Returns the error that makes the kubelet exit, or undefined if it starts. */
export function kubeletStartupError(machine: Machine): string | undefined {
  const text = textOf(machine, KUBELET_CONFIG)
  const unread = commandLineError(machine) ?? configError(text)
  if (unread) return unread
  const config = kubeletConfigOn(machine)
  const invalid = accessValidationError(machine, config) ?? resourceSettingsError(config, machine.capacity, loadError)
  if (invalid) return invalid
  const cause = runError(machine, config)
  return cause && `failed to run Kubelet: ${cause}`
}

export function kubeletConfigOn(machine: Machine): JsonObject {
  const parsed = parseYaml(textOf(machine, KUBELET_CONFIG) ?? '')
  return parsed.ok && isMap(parsed.value) ? parsed.value : {}
}

const SERVER = `${SERVER_HOST}:${SERVER_PORT}`

/** A control plane node may use its local API server. */
const ownServer = (machine: Machine): string | undefined =>
  fileOn(machine, '/etc/kubernetes/manifests/kube-apiserver.yaml') && `${machine.identity.address}:${SERVER_PORT}`

/** Returns the dial error if the kubelet's kubeconfig has the wrong API server address. */
export function apiServerDialError(machine: Machine): string | undefined {
  const address = /^\s*server: *"?(?:https?:\/\/)?([^\s"/]+)/m.exec(textOf(machine, KUBECONFIG) ?? '')?.[1]
  if (address === SERVER || (address !== undefined && address === ownServer(machine))) return undefined
  const isHostReachable = address?.startsWith(`${SERVER_HOST}:`)
  return `dial tcp ${address ?? ''}: connect: ${isHostReachable ? 'connection refused' : 'no route to host'}`
}
