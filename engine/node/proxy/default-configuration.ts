/**
 * The KubeProxyConfiguration that kubeadm writes, with every field spelled out.
 *
 * Upstream: cmd/kubeadm/app/componentconfigs/kubeproxy.go, staging/src/k8s.io/kube-proxy/config/v1alpha1
 */
import { KUBERNETES_VERSION, minorOf } from '../../std/kubernetes-version.ts'
import { DEFAULT_LOGGING } from '../host/kubelet-configuration.ts'

/** kubeadm states the mode since v1.37, because kube-proxy's default will change. */
const modeOf = (version: string): string => (minorOf(version) < 37 ? '""' : 'iptables')

export const proxyConfiguration = (
  podSubnet: string,
  version = KUBERNETES_VERSION,
): string => `apiVersion: kubeproxy.config.k8s.io/v1alpha1
bindAddress: 0.0.0.0
bindAddressHardFail: false
clientConnection:
  acceptContentTypes: ""
  burst: 0
  contentType: ""
  kubeconfig: /var/lib/kube-proxy/kubeconfig.conf
  qps: 0
clusterCIDR: ${podSubnet || '""'}
configSyncPeriod: 0s
conntrack:
  maxPerCore: null
  min: null
  tcpBeLiberal: false
  tcpCloseWaitTimeout: null
  tcpEstablishedTimeout: null
  udpStreamTimeout: 0s
  udpTimeout: 0s
detectLocal:
  bridgeInterface: ""
  interfaceNamePrefix: ""
detectLocalMode: ""
enableProfiling: false
healthzBindAddress: ""
hostnameOverride: ""
iptables:
  localhostNodePorts: null
  masqueradeAll: false
  masqueradeBit: null
  minSyncPeriod: 0s
  syncPeriod: 0s
ipvs:
  excludeCIDRs: null
  minSyncPeriod: 0s
  scheduler: ""
  strictARP: false
  syncPeriod: 0s
  tcpFinTimeout: 0s
  tcpTimeout: 0s
  udpTimeout: 0s
kind: KubeProxyConfiguration
${DEFAULT_LOGGING}
metricsBindAddress: ""
mode: ${modeOf(version)}
nftables:
  masqueradeAll: false
  masqueradeBit: null
  minSyncPeriod: 0s
  syncPeriod: 0s
nodePortAddresses: null
oomScoreAdj: null
portRange: ""
showHiddenMetricsForVersion: ""
winkernel:
  enableDSR: false
  forwardHealthCheckVip: false
  networkName: ""
  rootHnsEndpointName: ""
  sourceVip: ""
`
