/**
 * The API objects that kubeadm creates for joining nodes: the kubeadm-config, kubelet-config and cluster-info
 * ConfigMaps and their RBAC rules.
 *
 * Upstream: cmd/kubeadm/app/phases/{uploadconfig,kubelet,bootstraptoken}
 */
import type { Draft } from '../../api/object.ts'
import { base64OfText } from '../../std/base64.ts'
import { formatYaml } from '../../std/yaml.ts'
import { kubeletConfiguration } from '../host/kubelet-configuration.ts'
import { type ClusterOptions, clusterConfiguration } from './config/cluster-configuration.ts'
import type { Endpoint } from './pki.ts'

export interface KubeadmObject {
  readonly object: Draft
  readonly resource: string
  readonly namespace?: string
}

const RBAC = 'rbac.authorization.k8s.io'
export const BOOTSTRAP_GROUP = 'system:bootstrappers:kubeadm:default-node-token'
const CLUSTER_INFO = 'cluster-info'

const infoText = ({ server, authority }: Endpoint): string =>
  formatYaml({
    apiVersion: 'v1',
    clusters: [{ cluster: { 'certificate-authority-data': base64OfText(authority), server }, name: '' }],
    contexts: null,
    'current-context': '',
    kind: 'Config',
    users: null,
  })

const HASH = 'kubeadm.kubernetes.io/component-config.hash'

export const configMap = (namespace: string, name: string, data: Draft, metadata: Draft = {}): KubeadmObject => ({
  object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, ...metadata }, data },
  resource: 'configmaps',
  namespace,
})

const isGroup = (name: string): boolean =>
  name.startsWith('system:bootstrappers') || name === 'system:nodes' || name.endsWith('admins')

const subjectOf = (name: string): Draft => ({ apiGroup: RBAC, kind: isGroup(name) ? 'Group' : 'User', name })

export const serviceAccountSubject = (name: string): Draft => ({
  kind: 'ServiceAccount',
  name,
  namespace: 'kube-system',
})

export const roleBinding = (
  kind: string,
  name: string,
  role: string,
  subjects: readonly Draft[],
  namespace?: string,
): KubeadmObject => ({
  object: {
    apiVersion: `${RBAC}/v1`,
    kind,
    metadata: { name },
    roleRef: { apiGroup: RBAC, kind: kind.replace('Binding', ''), name: role },
    subjects,
  },
  resource: `${kind.toLowerCase()}s.${RBAC}`,
  ...(namespace !== undefined && { namespace }),
})

/** Builds a Role and RoleBinding that allow reading one object, by default a ConfigMap. */
export const readAccess = (
  namespace: string,
  role: string,
  name: string,
  readers: readonly string[],
  resource = 'configmaps',
): readonly KubeadmObject[] => [
  {
    object: {
      apiVersion: `${RBAC}/v1`,
      kind: 'Role',
      metadata: { name: role },
      rules: [{ apiGroups: [''], resourceNames: [name], resources: [resource], verbs: ['get'] }],
    },
    resource: `roles.${RBAC}`,
    namespace,
  },
  roleBinding('RoleBinding', role, role, readers.map(subjectOf), namespace),
]

const clusterRoleBinding = (name: string, role: string, to: string): KubeadmObject =>
  roleBinding('ClusterRoleBinding', name, role, [subjectOf(to)])

const GET_NODES: KubeadmObject = {
  object: {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRole',
    metadata: { name: 'kubeadm:get-nodes' },
    rules: [{ apiGroups: [''], resources: ['nodes'], verbs: ['get'] }],
  },
  resource: `clusterroles.${RBAC}`,
}

const CSR_ROLE_PREFIX = 'system:certificates.k8s.io:certificatesigningrequests'

export const CLUSTER_ADMINS_BINDING: KubeadmObject = clusterRoleBinding(
  'kubeadm:cluster-admins',
  'cluster-admin',
  'kubeadm:cluster-admins',
)

export const kubeadmConfigObjects = (options: ClusterOptions): readonly KubeadmObject[] => [
  configMap('kube-system', 'kubeadm-config', { ClusterConfiguration: clusterConfiguration(options) }),
  ...readAccess('kube-system', 'kubeadm:nodes-kubeadm-config', 'kubeadm-config', [BOOTSTRAP_GROUP, 'system:nodes']),
]

export const kubeletConfigObjects = (kubelet: string): readonly KubeadmObject[] => [
  configMap(
    'kube-system',
    'kubelet-config',
    { kubelet },
    { annotations: { [HASH]: 'sha256:26488e9fc7c5cb5fdda9996cda2e6651a9af5febce07ea02de11bd3ef3f49e9c' } },
  ),
  ...readAccess('kube-system', 'kubeadm:kubelet-config', 'kubelet-config', ['system:nodes', BOOTSTRAP_GROUP]),
]

/** The RBAC rules for TLS bootstrapping and automatic CSR approval. */
export const BOOTSTRAP_RBAC: readonly KubeadmObject[] = [
  GET_NODES,
  clusterRoleBinding('kubeadm:get-nodes', 'kubeadm:get-nodes', BOOTSTRAP_GROUP),
  clusterRoleBinding('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', BOOTSTRAP_GROUP),
  clusterRoleBinding('kubeadm:node-autoapprove-bootstrap', `${CSR_ROLE_PREFIX}:nodeclient`, BOOTSTRAP_GROUP),
  clusterRoleBinding(
    'kubeadm:node-autoapprove-certificate-rotation',
    `${CSR_ROLE_PREFIX}:selfnodeclient`,
    'system:nodes',
  ),
  clusterRoleBinding('kubeadm:apiserver-kubelet-client', 'system:kubelet-api-admin', 'kube-apiserver-kubelet-client'),
]

/** The public cluster-info ConfigMap, used for discovery. */
export const clusterInfo = (endpoint: Endpoint): readonly KubeadmObject[] => [
  configMap('kube-public', CLUSTER_INFO, { kubeconfig: infoText(endpoint) }),
  ...readAccess('kube-public', 'kubeadm:bootstrap-signer-clusterinfo', CLUSTER_INFO, ['system:anonymous']),
]

/** In creation order. */
export const kubeadmObjects = (options: ClusterOptions, endpoint: Endpoint): readonly KubeadmObject[] => [
  CLUSTER_ADMINS_BINDING,
  ...kubeadmConfigObjects(options),
  ...kubeletConfigObjects(kubeletConfiguration()),
  ...BOOTSTRAP_RBAC,
  ...clusterInfo(endpoint),
]
