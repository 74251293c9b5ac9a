/**
 * The kubelet's `/configz`: its configuration file merged over the defaults.
 *
 * Upstream: pkg/kubelet/apis/config/v1beta1/defaults.go
 * Left out: flags and the configuration as of startup (the current file is shown), except for authentication,
 * authorization and the read-only port.
 */

import { fileOn, KUBELET_CONFIG } from '../../node/host/files.ts'
import { DEFAULT_DNS } from '../../node/kubelet/network/pod-dns.ts'
import { KUBEADM_ACCESS } from '../../node/kubelet/server-access.ts'
import type { Machine } from '../../node/machine-state.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonMapAt } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import { parseYaml } from '../../std/yaml.ts'

/** In upstream's field order. */
const DEFAULTS: JsonObject = {
  kind: 'KubeletConfiguration',
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  enableServer: true,
  staticPodPath: '',
  podLogsDir: '/var/log/pods',
  syncFrequency: '1m0s',
  fileCheckFrequency: '20s',
  httpCheckFrequency: '20s',
  address: '0.0.0.0',
  port: 10_250,
  readOnlyPort: '',
  tlsCertFile: '/var/lib/kubelet/pki/kubelet.crt',
  tlsPrivateKeyFile: '/var/lib/kubelet/pki/kubelet.key',
  rotateCertificates: false,
  authentication: {
    x509: { clientCAFile: '' },
    webhook: { enabled: true, cacheTTL: '2m0s' },
    anonymous: { enabled: false },
  },
  authorization: { mode: 'Webhook', webhook: { cacheAuthorizedTTL: '5m0s', cacheUnauthorizedTTL: '30s' } },
  registryPullQPS: 5,
  registryBurst: 10,
  imagePullCredentialsVerificationPolicy: 'NeverVerifyPreloadedImages',
  eventRecordQPS: 50,
  eventBurst: 100,
  enableDebuggingHandlers: true,
  healthzPort: 10_248,
  healthzBindAddress: '127.0.0.1',
  oomScoreAdj: -999,
  clusterDomain: '',
  clusterDNS: [],
  streamingConnectionIdleTimeout: '4h0m0s',
  nodeStatusUpdateFrequency: '10s',
  nodeStatusReportFrequency: '5m0s',
  nodeLeaseDurationSeconds: 40,
  imageMinimumGCAge: '2m0s',
  imageMaximumGCAge: '0s',
  imageGCHighThresholdPercent: 85,
  imageGCLowThresholdPercent: 80,
  volumeStatsAggPeriod: '1m0s',
  cgroupsPerQOS: true,
  cgroupDriver: 'cgroupfs',
  cpuManagerPolicy: 'none',
  cpuManagerReconcilePeriod: '10s',
  memoryManagerPolicy: 'None',
  topologyManagerPolicy: 'none',
  topologyManagerScope: 'container',
  runtimeRequestTimeout: '2m0s',
  hairpinMode: 'promiscuous-bridge',
  maxPods: 110,
  podPidsLimit: -1,
  resolvConf: '/etc/resolv.conf',
  cpuCFSQuota: true,
  cpuCFSQuotaPeriod: '100ms',
  nodeStatusMaxImages: 50,
  maxOpenFiles: 1_000_000,
  contentType: 'application/vnd.kubernetes.protobuf',
  kubeAPIQPS: 50,
  kubeAPIBurst: 100,
  serializeImagePulls: true,
  evictionHard: {
    'imagefs.available': '15%',
    'imagefs.inodesFree': '5%',
    'memory.available': '100Mi',
    'nodefs.available': '10%',
    'nodefs.inodesFree': '5%',
  },
  evictionPressureTransitionPeriod: '5m0s',
  mergeDefaultEvictionSettings: false,
  enableControllerAttachDetach: true,
  makeIPTablesUtilChains: true,
  iptablesMasqueradeBit: 14,
  iptablesDropBit: 15,
  failSwapOn: true,
  memorySwap: {},
  containerLogMaxSize: '10Mi',
  containerLogMaxFiles: 5,
  containerLogMaxWorkers: 1,
  containerLogMonitorInterval: '10s',
  configMapAndSecretChangeDetectionStrategy: 'Watch',
  enforceNodeAllocatable: ['pods'],
  volumePluginDir: '/usr/libexec/kubernetes/kubelet-plugins/volume/exec/',
  logging: {
    format: 'text',
    flushFrequency: '5s',
    verbosity: 2,
    options: { text: { infoBufferSize: '0' }, json: { infoBufferSize: '0' } },
  },
  enableSystemLogHandler: true,
  enableSystemLogQuery: false,
  shutdownGracePeriod: '0s',
  shutdownGracePeriodCriticalPods: '0s',
  crashLoopBackOff: { maxContainerRestartPeriod: '5m0s' },
  enableProfilingHandler: true,
  enableDebugFlagsHandler: true,
  seccompDefault: false,
  memoryThrottlingFactor: 0.9,
  memoryReservationPolicy: 'None',
  registerNode: true,
  localStorageCapacityIsolation: true,
  containerRuntimeEndpoint: '',
  failCgroupV1: true,
}

/** kubeadm writes zero values for unset fields. */
const isUnset = (value: JsonValue | undefined): boolean =>
  value === undefined || value === null || ['', '0s', '0', 0].includes(value as string | number)

function mergeConfig(defaults: JsonValue | undefined, configured: JsonValue | undefined): JsonValue {
  if (isUnset(configured)) return defaults ?? ''
  if (!isMap(configured!) || !isMap(defaults ?? '')) return configured!
  const names = new Set([...Object.keys(defaults as JsonObject), ...Object.keys(configured)])
  return Object.fromEntries(
    [...names].map((name) => [name, mergeConfig(getOwn(defaults as JsonObject, name), getOwn(configured, name))]),
  )
}

/** Mirrors omitempty for empty strings, empty lists and rotateCertificates. */
const isShown = ([name, value]: readonly [string, JsonValue]): boolean =>
  value !== '' && !(isList(value) && value.length === 0) && !(name === 'rotateCertificates' && value === false)

/** Replaces the file's access and DNS settings with those that the kubelet runs with. */
function withRunningSettings(config: JsonObject, { kubelet }: Machine): JsonObject {
  const access = kubelet.settings?.access ?? KUBEADM_ACCESS
  const dns = kubelet.settings?.dns ?? DEFAULT_DNS
  return {
    ...config,
    clusterDNS: dns.nameservers,
    clusterDomain: dns.domain,
    readOnlyPort: access.readOnlyPort,
    authentication: {
      x509: { clientCAFile: access.clientCAFile },
      webhook: { ...jsonMapAt(config, 'authentication', 'webhook'), enabled: access.reviewsTokens },
      anonymous: { enabled: access.allowsAnonymous },
    },
    authorization: { ...jsonMapAt(config, 'authorization'), mode: access.authorizationMode },
  }
}

export function kubeletConfigurationOf(machine: Machine): JsonObject {
  const file = fileOn(machine, KUBELET_CONFIG)
  const read = parseYaml(file?.kind === 'file' ? file.text : '')
  const merged = mergeConfig(DEFAULTS, withRunningSettings(read.ok ? jsonMapAt(read.value) : {}, machine)) as JsonObject
  return Object.fromEntries(Object.entries(merged).filter(isShown))
}
