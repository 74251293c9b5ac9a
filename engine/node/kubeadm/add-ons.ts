/**
 * The objects of kubeadm's addon phase: CoreDNS and kube-proxy.
 *
 * Upstream: cmd/kubeadm/app/phases/addons
 * Left out: migrating an edited Corefile to a new version of CoreDNS.
 */

import type { Draft } from '../../api/object.ts'
import { HOSTNAME_LABEL, OS_LABEL } from '../../api/well-known-names.ts'
import { COREDNS_POLICY } from '../../apiserver/bootstrap/coredns-policy.ts'
import { type JsonObject, withJsonAtPath } from '../../std/json-value.ts'
import { formatYaml } from '../../std/yaml.ts'
import { proxyConfiguration } from '../proxy/default-configuration.ts'
import {
  type ClusterOptions,
  imageOf,
  merged,
  parseMap,
  serviceAddressOf,
  settingOf,
  stringAt,
} from './config/cluster-configuration.ts'
import { corednsContainerWith, corednsDeploymentWith, LABELS, SUPPORTING_OBJECTS } from './coredns.ts'
import { BOOTSTRAP_GROUP, configMap, readAccess, roleBinding, serviceAccountSubject } from './objects.ts'
import type { ObjectToApply } from './workflow.ts'

const SYSTEM = 'kube-system'

const RESOURCES: Readonly<Record<string, string>> = {
  ClusterRole: 'clusterroles',
  ClusterRoleBinding: 'clusterrolebindings',
  ConfigMap: 'configmaps',
  ServiceAccount: 'serviceaccounts',
  Service: 'services',
}

const HEALTH_PORTS = [
  { containerPort: 8080, name: 'liveness-probe', protocol: 'TCP' },
  { containerPort: 8181, name: 'readiness-probe', protocol: 'TCP' },
]

const ANTI_AFFINITY: Draft = {
  podAntiAffinity: {
    preferredDuringSchedulingIgnoredDuringExecution: [
      {
        weight: 100,
        podAffinityTerm: {
          labelSelector: { matchExpressions: [{ key: 'k8s-app', operator: 'In', values: [LABELS['k8s-app']] }] },
          topologyKey: HOSTNAME_LABEL,
        },
      },
    ],
  },
}

/** The CoreDNS Deployment of preconfigured clusters, plus health ports, a readiness probe and pod anti-affinity. */
function corednsDeployment(options: ClusterOptions, replicas: number | undefined): Draft {
  const container = corednsContainerWith(imageOf(options, 'coredns'))
  const deployment = corednsDeploymentWith(container)
  const { spec, ...others } = deployment as { readonly spec: { readonly template: { readonly spec: Draft } } & Draft }
  const { ports, livenessProbe } = container as { readonly ports: readonly Draft[]; readonly livenessProbe: Draft }
  const corednsContainer = {
    ...container,
    ports: [...ports, ...HEALTH_PORTS],
    livenessProbe: { ...livenessProbe, httpGet: { path: '/health', port: 'liveness-probe', scheme: 'HTTP' } },
    readinessProbe: { httpGet: { path: '/ready', port: 'readiness-probe', scheme: 'HTTP' } },
  }
  const { template } = spec
  const pod = { ...template.spec, affinity: ANTI_AFFINITY, containers: [corednsContainer] }
  return {
    ...others,
    spec: { ...spec, ...(replicas !== undefined && { replicas }), template: { ...template, spec: pod } },
  }
}

/** Sets the cluster's domain in the Corefile, and its DNS address in the Service. */
function withClusterSettings(draft: Draft, options: ClusterOptions): Draft {
  const object = draft as JsonObject
  if (object.kind === 'Service')
    return withJsonAtPath(object, ['spec', 'clusterIP'], serviceAddressOf(options, 'kube-dns')) as Draft
  const Corefile = stringAt(object, 'data.Corefile').replaceAll(
    'cluster.local',
    settingOf(options, 'networking.dnsDomain'),
  )
  return Corefile ? { ...draft, data: { Corefile } } : draft
}

/** An existing Corefile is kept, because it may have been edited. `replicas` is that of an existing Deployment. */
export const coredns = (options: ClusterOptions, replicas?: number): readonly ObjectToApply[] => [
  ...SUPPORTING_OBJECTS.map((object) => ({
    object: withClusterSettings(object, options),
    resource: RESOURCES[String(object.kind)]!,
    namespace: SYSTEM,
    isRetained: object.kind === 'ConfigMap',
  })),
  ...COREDNS_POLICY.map((object) => ({ object, resource: RESOURCES[String(object.kind)]! })),
  { object: corednsDeployment(options, replicas), resource: 'deployments', namespace: SYSTEM },
]

const kubeconfigOf = (server: string): string => {
  const context = { cluster: 'default', namespace: 'default', user: 'default' }
  const secrets = '/var/run/secrets/kubernetes.io/serviceaccount'
  return formatYaml({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ cluster: { 'certificate-authority': `${secrets}/ca.crt`, server }, name: 'default' }],
    contexts: [{ context, name: 'default' }],
    'current-context': 'default',
    users: [{ name: 'default', user: { tokenFile: `${secrets}/token` } }],
  })
}

const PROXY = 'kube-proxy'
const PROXY_LABELS = { 'k8s-app': PROXY }

const hostPath = (name: string, path: string, type?: string): Draft => ({
  name,
  hostPath: type === undefined ? { path } : { path, type },
})

const proxyPod = (image: string): Draft => ({
  containers: [
    {
      name: PROXY,
      image,
      imagePullPolicy: 'IfNotPresent',
      command: [
        '/usr/local/bin/kube-proxy',
        '--config=/var/lib/kube-proxy/config.conf',
        '--hostname-override=$(NODE_NAME)',
      ],
      env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
      securityContext: { privileged: true },
      volumeMounts: [
        { mountPath: '/var/lib/kube-proxy', name: PROXY },
        { mountPath: '/run/xtables.lock', name: 'xtables-lock' },
        { mountPath: '/lib/modules', name: 'lib-modules', readOnly: true },
      ],
    },
  ],
  hostNetwork: true,
  nodeSelector: { [OS_LABEL]: 'linux' },
  priorityClassName: 'system-node-critical',
  serviceAccountName: PROXY,
  tolerations: [{ operator: 'Exists' }],
  volumes: [
    { name: PROXY, configMap: { name: PROXY } },
    hostPath('xtables-lock', '/run/xtables.lock', 'FileOrCreate'),
    hostPath('lib-modules', '/lib/modules'),
  ],
})

const PROXY_ACCOUNT: ObjectToApply = {
  object: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: PROXY } },
  resource: 'serviceaccounts',
  namespace: SYSTEM,
}

const proxyDaemonSet = (image: string): ObjectToApply => ({
  object: {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: PROXY, labels: PROXY_LABELS },
    spec: {
      selector: { matchLabels: PROXY_LABELS },
      template: { metadata: { labels: PROXY_LABELS }, spec: proxyPod(image) },
      updateStrategy: { type: 'RollingUpdate' },
    },
  },
  resource: 'daemonsets.apps',
  namespace: SYSTEM,
})

/** `settings` is a KubeProxyConfiguration in YAML that overrides the defaults. */
export const kubeProxy = (options: ClusterOptions, server: string, settings = ''): readonly ObjectToApply[] => [
  configMap(
    SYSTEM,
    PROXY,
    {
      'config.conf': formatYaml(
        merged(parseMap(proxyConfiguration(options.podSubnet ?? '', options.version)), parseMap(settings)),
      ),
      'kubeconfig.conf': kubeconfigOf(server),
    },
    { labels: { app: PROXY } },
  ),
  PROXY_ACCOUNT,
  roleBinding('ClusterRoleBinding', 'kubeadm:node-proxier', 'system:node-proxier', [serviceAccountSubject(PROXY)]),
  ...readAccess(SYSTEM, PROXY, PROXY, [BOOTSTRAP_GROUP]),
  proxyDaemonSet(imageOf(options, PROXY)),
]
