/**
 * The well-known labels, annotations, taints, finalizers and similar names that several files need. A name that only one file
 * needs stays in that file. `tests/conventions/well-known-names.test.ts` checks that none is written twice.
 *
 * Upstream: staging/src/k8s.io/api/core/v1/{well_known_labels,well_known_taints,annotation_key_constants}.go
 */

// Nodes
export const HOSTNAME_LABEL = 'kubernetes.io/hostname'
export const OS_LABEL = 'kubernetes.io/os'
export const ARCH_LABEL = 'kubernetes.io/arch'
export const INSTANCE_TYPE_LABEL = 'node.kubernetes.io/instance-type'
export const REGION_LABEL = 'topology.kubernetes.io/region'
export const ZONE_LABEL = 'topology.kubernetes.io/zone'
export const BETA_OS_LABEL = 'beta.kubernetes.io/os'
export const BETA_ARCH_LABEL = 'beta.kubernetes.io/arch'
export const BETA_INSTANCE_TYPE_LABEL = 'beta.kubernetes.io/instance-type'
export const BETA_REGION_LABEL = 'failure-domain.beta.kubernetes.io/region'
export const BETA_ZONE_LABEL = 'failure-domain.beta.kubernetes.io/zone'
export const EXCLUDE_FROM_BALANCERS_LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers'
/** A role is the key of both a label and a taint. */
export const CONTROL_PLANE_NODE_ROLE = 'node-role.kubernetes.io/control-plane'
export const MASTER_NODE_ROLE = 'node-role.kubernetes.io/master'
export const NOT_READY_TAINT = 'node.kubernetes.io/not-ready'
export const UNREACHABLE_TAINT = 'node.kubernetes.io/unreachable'
export const UNSCHEDULABLE_TAINT = 'node.kubernetes.io/unschedulable'
export const DISK_PRESSURE_TAINT = 'node.kubernetes.io/disk-pressure'
export const MEMORY_PRESSURE_TAINT = 'node.kubernetes.io/memory-pressure'
export const PID_PRESSURE_TAINT = 'node.kubernetes.io/pid-pressure'
export const NETWORK_UNAVAILABLE_TAINT = 'node.kubernetes.io/network-unavailable'

// Namespaces
/** The API server gives every Namespace this label, with its name. */
export const NAMESPACE_NAME_LABEL = 'kubernetes.io/metadata.name'
export const POD_SECURITY_ENFORCE_LABEL = 'pod-security.kubernetes.io/enforce'

// Pods and workloads
export const POD_TEMPLATE_HASH_LABEL = 'pod-template-hash'
export const POD_TEMPLATE_GENERATION_LABEL = 'pod-template-generation'
/** Names a Pod's ControllerRevision. */
export const REVISION_HASH_LABEL = 'controller-revision-hash'
export const CONTROLLER_HASH_LABEL = 'controller.kubernetes.io/hash'
export const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index'
export const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name'
export const JOB_NAME_LABEL = 'batch.kubernetes.io/job-name'
/** Both a label and an annotation. */
export const JOB_COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index'
/** Keeps a Pod until its Job has counted it, which the Job controller does at once. */
export const JOB_TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking'
export const REVISION_ANNOTATION = 'deployment.kubernetes.io/revision'
export const REVISION_HISTORY_ANNOTATION = 'deployment.kubernetes.io/revision-history'
export const DESIRED_REPLICAS_ANNOTATION = 'deployment.kubernetes.io/desired-replicas'
export const MAX_REPLICAS_ANNOTATION = 'deployment.kubernetes.io/max-replicas'
export const DELETION_COST_ANNOTATION = 'controller.kubernetes.io/pod-deletion-cost'
/** Holds the static Pod's UID. */
export const MIRROR_POD_ANNOTATION = 'kubernetes.io/config.mirror'
export const CONFIG_SEEN_ANNOTATION = 'kubernetes.io/config.seen'
export const CONFIG_SOURCE_ANNOTATION = 'kubernetes.io/config.source'

// Services and Ingresses
export const SERVICE_NAME_LABEL = 'kubernetes.io/service-name'
export const CLUSTER_SERVICE_NAME_LABEL = 'kubernetes.io/name'
export const SLICE_MANAGED_BY_LABEL = 'endpointslice.kubernetes.io/managed-by'
export const SKIP_MIRROR_LABEL = 'endpointslice.kubernetes.io/skip-mirror'
export const IP_FAMILY_LABEL = 'ipaddress.kubernetes.io/ip-family'
export const IP_MANAGED_BY_LABEL = 'ipaddress.kubernetes.io/managed-by'
export const TOPOLOGY_MODE_ANNOTATION = 'service.kubernetes.io/topology-mode'
export const TOPOLOGY_HINTS_ANNOTATION = 'service.kubernetes.io/topology-aware-hints'
export const INGRESS_CLASS_ANNOTATION = 'kubernetes.io/ingress.class'
export const DEFAULT_INGRESS_CLASS_ANNOTATION = 'ingressclass.kubernetes.io/is-default-class'
export const TLS_ACME_ANNOTATION = 'kubernetes.io/tls-acme'
export const SERVICE_CIDR_FINALIZER = 'networking.k8s.io/service-cidr-finalizer'

// Storage
export const DEFAULT_STORAGE_CLASS_ANNOTATION = 'storageclass.kubernetes.io/is-default-class'
export const BETA_STORAGE_CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class'
export const SELECTED_NODE_ANNOTATION = 'volume.kubernetes.io/selected-node'
export const STORAGE_PROVISIONER_ANNOTATION = 'volume.kubernetes.io/storage-provisioner'
export const PROVISIONED_BY_ANNOTATION = 'pv.kubernetes.io/provisioned-by'
export const BIND_COMPLETED_ANNOTATION = 'pv.kubernetes.io/bind-completed'
export const BOUND_BY_CONTROLLER_ANNOTATION = 'pv.kubernetes.io/bound-by-controller'
export const PV_PROTECTION_FINALIZER = 'kubernetes.io/pv-protection'
export const PVC_PROTECTION_FINALIZER = 'kubernetes.io/pvc-protection'
export const VAC_PROTECTION_FINALIZER = 'kubernetes.io/vac-protection'
export const NO_PROVISIONER = 'kubernetes.io/no-provisioner'

// Secrets, ServiceAccounts and certificates
export const BASIC_AUTH_SECRET_TYPE = 'kubernetes.io/basic-auth'
export const SSH_AUTH_SECRET_TYPE = 'kubernetes.io/ssh-auth'
export const TLS_SECRET_TYPE = 'kubernetes.io/tls'
export const DOCKERCFG_SECRET_TYPE = 'kubernetes.io/dockercfg'
export const DOCKER_CONFIG_SECRET_TYPE = 'kubernetes.io/dockerconfigjson'
export const BOOTSTRAP_TOKEN_SECRET_TYPE = 'bootstrap.kubernetes.io/token'
export const ACCOUNT_TOKEN_SECRET_TYPE = 'kubernetes.io/service-account-token'
export const ACCOUNT_NAME_ANNOTATION = 'kubernetes.io/service-account.name'
export const ACCOUNT_UID_ANNOTATION = 'kubernetes.io/service-account.uid'
export const MOUNTABLE_SECRETS_ANNOTATION = 'kubernetes.io/enforce-mountable-secrets'
export const CREDENTIAL_ID_KEY = 'authentication.kubernetes.io/credential-id'
export const NODE_NAME_KEY = 'authentication.kubernetes.io/node-name'
export const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client'
export const KUBELET_CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client-kubelet'
export const KUBELET_SERVING_SIGNER = 'kubernetes.io/kubelet-serving'
export const LEGACY_UNKNOWN_SIGNER = 'kubernetes.io/legacy-unknown'

// The control plane
export const BOOTSTRAPPING_LABEL = 'kubernetes.io/bootstrapping'
export const AUTO_MANAGED_LABEL = 'kube-aggregator.kubernetes.io/automanaged'
export const RBAC_AUTOUPDATE_ANNOTATION = 'rbac.authorization.kubernetes.io/autoupdate'
/** Marks Endpoints that serve as a lock. Those are not mirrored to EndpointSlices. */
export const LEADER_ELECTION_ANNOTATION = 'control-plane.alpha.kubernetes.io/leader'
export const ETCD_CLIENT_URLS_ANNOTATION = 'kubeadm.kubernetes.io/etcd.advertise-client-urls'

// Recommended labels
export const APP_NAME_LABEL = 'app.kubernetes.io/name'
export const APP_INSTANCE_LABEL = 'app.kubernetes.io/instance'
export const APP_VERSION_LABEL = 'app.kubernetes.io/version'
export const APP_MANAGED_BY_LABEL = 'app.kubernetes.io/managed-by'

// kubectl and kustomize
/** Client-side apply stores the applied object here, as JSON. */
export const LAST_APPLIED_ANNOTATION = 'kubectl.kubernetes.io/last-applied-configuration'
export const RESTARTED_AT_ANNOTATION = 'kubectl.kubernetes.io/restartedAt'
export const DEFAULT_CONTAINER_ANNOTATION = 'kubectl.kubernetes.io/default-container'
export const LOCAL_CONFIG_ANNOTATION = 'config.kubernetes.io/local-config'

// Helm
export const HELM_CHART_LABEL = 'helm.sh/chart'
export const HELM_HOOK_ANNOTATION = 'helm.sh/hook'
export const HELM_HOOK_WEIGHT_ANNOTATION = 'helm.sh/hook-weight'
export const HELM_HOOK_DELETE_POLICY_ANNOTATION = 'helm.sh/hook-delete-policy'
export const HELM_RESOURCE_POLICY_ANNOTATION = 'helm.sh/resource-policy'
export const HELM_RELEASE_NAME_ANNOTATION = 'meta.helm.sh/release-name'
export const HELM_RELEASE_NAMESPACE_ANNOTATION = 'meta.helm.sh/release-namespace'
export const HELM_RELEASE_SECRET_TYPE = 'helm.sh/release.v1'

/** The name under which Argo CD appears in `managedFields`. */
export const ARGOCD_MANAGER = 'argocd-controller'

export const BACKEND_PROTOCOL_ANNOTATION = 'nginx.ingress.kubernetes.io/backend-protocol'
