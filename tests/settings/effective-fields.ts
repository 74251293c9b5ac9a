/**
 * The fields of Pods, Services and volumes that take effect: for each type, the file below engine/ that acts on them.
 * A field that the API server drops because its feature gate is off is listed under disabled-fields.ts.
 */
const KUBELET = 'node/kubelet'
const VOLUME_CONTENT = `${KUBELET}/volumes/volume-content`
const ENVIRONMENT = `${KUBELET}/envvars/environment`
const ENVIRONMENT_REFERENCE = `${KUBELET}/envvars/environment-reference`
const POD_DNS = `${KUBELET}/network/pod-dns`
const USER = `${KUBELET}/kuberuntime/container-user`
const CONFIGURATION = `${KUBELET}/kuberuntime/container-configuration`
const CAPABILITIES = `${KUBELET}/kuberuntime/capabilities`
const CLAIMS = `${KUBELET}/volumes/csi-and-pvc`
const SOCKET_PROBES = `${KUBELET}/prober/exec-tcp-grpc`
const DISABLED = 'kinds/core/pod/disabled-fields'
const AFFINITY_TERMS = 'scheduler/plugins/inter-pod-affinity-terms'
const BINDER = 'controllers/volume/persistentvolume/controller'
const PROVISIONING = 'controllers/csi/provisioning'
const SERVICE_PORT = 'node/proxy/service-port'

const POD_AFFINITY = {
  'scheduler/affinity-terms':
    'requiredDuringSchedulingIgnoredDuringExecution preferredDuringSchedulingIgnoredDuringExecution',
}

export const EFFECTIVE_FIELDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  PodSpec: {
    [`${KUBELET}/volumes/volume-manager`]: 'volumes',
    [`${KUBELET}/kuberuntime/container-kind`]: 'containers initContainers ephemeralContainers',
    [`${KUBELET}/kuberuntime/pod-actions`]: 'restartPolicy',
    [`${KUBELET}/kuberuntime/stop-container`]: 'terminationGracePeriodSeconds',
    [`${KUBELET}/lifecycle/active-deadline`]: 'activeDeadlineSeconds',
    [POD_DNS]: 'dnsPolicy dnsConfig hostname subdomain hostAliases setHostnameAsFQDN hostnameOverride hostNetwork',
    [`${KUBELET}/lifecycle/admission`]: 'nodeSelector affinity os',
    [`${KUBELET}/images/pull-credentials`]: 'imagePullSecrets',
    [`${KUBELET}/envvars/service-environment`]: 'enableServiceLinks',
    [`${KUBELET}/status/pod-conditions`]: 'readinessGates',
    [`${KUBELET}/cm/pod-resources`]: 'resources',
    [USER]: 'securityContext',
    'node/host/runtime-handlers': 'runtimeClassName',
    'node/programs/tools/processes': 'hostPID shareProcessNamespace',
    'node/programs/shell-files': 'hostUsers',
    'apiserver/admission/service-account': 'serviceAccountName automountServiceAccountToken',
    'apiserver/admission/priority': 'priorityClassName',
    'apiserver/bind-pod': 'nodeName',
    'kinds/core/pod/defaults': 'serviceAccount',
    'api/pod-resources': 'overhead',
    'scheduler/configured/profiles': 'schedulerName',
    'scheduler/plugins/taint-toleration': 'tolerations',
    'scheduler/preemption': 'priority preemptionPolicy',
    'scheduler/spread-constraints': 'topologySpreadConstraints',
    'scheduler/plugins/scheduling-gates': 'schedulingGates',
    [DISABLED]: 'schedulingGroup',
  },
  Container: {
    [`${KUBELET}/kuberuntime/container-kind`]: 'name restartPolicy',
    [`${KUBELET}/images/image-manager`]: 'image imagePullPolicy',
    [`${KUBELET}/kuberuntime/process-context`]: 'command args workingDir tty',
    [`${KUBELET}/kuberuntime/container-process`]: 'stdin',
    [`${KUBELET}/kuberuntime/container-ports`]: 'ports',
    [ENVIRONMENT]: 'env envFrom',
    [`${KUBELET}/cm/pod-resources`]: 'resources',
    [`${KUBELET}/allocation/resize`]: 'resizePolicy',
    [`${KUBELET}/kuberuntime/restart-rules`]: 'restartPolicyRules',
    [`${KUBELET}/kuberuntime/container-files`]: 'volumeMounts',
    [`${KUBELET}/prober/schedule`]: 'livenessProbe readinessProbe startupProbe',
    [`${KUBELET}/kuberuntime/stop-container`]: 'lifecycle',
    [`${KUBELET}/kuberuntime/termination-message`]: 'terminationMessagePath terminationMessagePolicy',
    [USER]: 'securityContext',
  },
  EphemeralContainer: { 'node/programs/tools/processes': 'targetContainerName' },
  ContainerPort: { [`${KUBELET}/kuberuntime/container-ports`]: 'name hostPort containerPort protocol hostIP' },
  EnvFromSource: { [ENVIRONMENT]: 'prefix configMapRef secretRef' },
  ConfigMapEnvSource: { [ENVIRONMENT]: 'name optional' },
  SecretEnvSource: { [ENVIRONMENT]: 'name optional' },
  EnvVar: { [ENVIRONMENT]: 'name value valueFrom' },
  EnvVarSource: { [ENVIRONMENT_REFERENCE]: 'fieldRef resourceFieldRef configMapKeyRef secretKeyRef fileKeyRef' },
  ConfigMapKeySelector: { [ENVIRONMENT_REFERENCE]: 'name key optional' },
  SecretKeySelector: { [ENVIRONMENT_REFERENCE]: 'name key optional' },
  FileKeySelector: { [`${KUBELET}/envvars/environment-file`]: 'volumeName path key optional' },
  ObjectFieldSelector: { [ENVIRONMENT_REFERENCE]: 'fieldPath', 'kinds/core/pod/validate-env': 'apiVersion' },
  ResourceFieldSelector: {
    [ENVIRONMENT_REFERENCE]: 'containerName',
    [`${KUBELET}/envvars/downward-api`]: 'resource divisor',
  },
  ResourceRequirements: { [`${KUBELET}/cm/pod-resources`]: 'limits requests' },
  ContainerResizePolicy: { [`${KUBELET}/allocation/resize`]: 'resourceName restartPolicy' },
  ContainerRestartRule: {
    [`${KUBELET}/kuberuntime/restart-all`]: 'action',
    [`${KUBELET}/kuberuntime/restart-rules`]: 'exitCodes',
  },
  ContainerRestartRuleOnExitCodes: { [`${KUBELET}/kuberuntime/restart-rules`]: 'operator values' },
  VolumeMount: {
    [`${KUBELET}/kuberuntime/container-files`]: 'name readOnly mountPath',
    [`${KUBELET}/volumes/sub-path`]: 'subPath subPathExpr',
  },
  Probe: {
    [`${KUBELET}/prober/prober`]: 'exec httpGet initialDelaySeconds',
    [SOCKET_PROBES]: 'tcpSocket grpc',
    [`${KUBELET}/prober/results`]: 'timeoutSeconds',
    [`${KUBELET}/prober/worker`]: 'periodSeconds successThreshold failureThreshold',
    [`${KUBELET}/kuberuntime/stop-container`]: 'terminationGracePeriodSeconds',
  },
  ExecAction: { [SOCKET_PROBES]: 'command' },
  HTTPGetAction: { [`${KUBELET}/prober/prober`]: 'path port httpHeaders' },
  HTTPHeader: { [`${KUBELET}/prober/results`]: 'name value' },
  TCPSocketAction: { [SOCKET_PROBES]: 'port' },
  GRPCAction: { [SOCKET_PROBES]: 'port service' },
  Lifecycle: {
    [`${KUBELET}/kuberuntime/start-containers`]: 'postStart',
    [`${KUBELET}/kuberuntime/stop-container`]: 'preStop',
    [DISABLED]: 'stopSignal',
  },
  LifecycleHandler: { [`${KUBELET}/lifecycle/hooks`]: 'exec httpGet sleep tcpSocket' },
  SleepAction: { [`${KUBELET}/lifecycle/hooks`]: 'seconds' },
  SecurityContext: {
    [CAPABILITIES]: 'capabilities privileged allowPrivilegeEscalation',
    [USER]: 'runAsUser runAsGroup',
    [CONFIGURATION]: 'runAsNonRoot',
    [`${KUBELET}/kuberuntime/container-files`]: 'readOnlyRootFilesystem',
  },
  Capabilities: { [CAPABILITIES]: 'add drop' },
  PodSecurityContext: {
    [USER]: 'runAsUser runAsGroup supplementalGroups supplementalGroupsPolicy',
    [`${KUBELET}/volumes/fs-group`]: 'fsGroup fsGroupChangePolicy',
    [CONFIGURATION]: 'runAsNonRoot',
  },
  Affinity: { 'scheduler/plugins/node-affinity': 'nodeAffinity', [AFFINITY_TERMS]: 'podAffinity podAntiAffinity' },
  NodeAffinity: {
    'scheduler/node-selector': 'requiredDuringSchedulingIgnoredDuringExecution',
    'scheduler/plugins/node-affinity': 'preferredDuringSchedulingIgnoredDuringExecution',
  },
  NodeSelector: { 'scheduler/node-selector': 'nodeSelectorTerms' },
  NodeSelectorTerm: { 'scheduler/node-selector': 'matchExpressions matchFields' },
  NodeSelectorRequirement: { 'scheduler/node-selector': 'key operator values' },
  PreferredSchedulingTerm: { 'scheduler/plugins/node-affinity': 'weight preference' },
  PodAffinity: POD_AFFINITY,
  PodAntiAffinity: POD_AFFINITY,
  PodAffinityTerm: {
    'scheduler/affinity-terms': 'labelSelector namespaces namespaceSelector',
    [AFFINITY_TERMS]: 'topologyKey',
    'kinds/core/pod/label-keys': 'matchLabelKeys mismatchLabelKeys',
  },
  WeightedPodAffinityTerm: { [AFFINITY_TERMS]: 'weight podAffinityTerm' },
  Toleration: {
    'scheduler/tolerations': 'key operator value effect',
    'controllers/tainteviction/evict': 'tolerationSeconds',
  },
  HostAlias: { [POD_DNS]: 'ip hostnames' },
  PodDNSConfig: { [POD_DNS]: 'nameservers searches options' },
  PodDNSConfigOption: { [POD_DNS]: 'name value' },
  PodReadinessGate: { [`${KUBELET}/status/readiness-gates`]: 'conditionType' },
  TopologySpreadConstraint: {
    'scheduler/spread-constraints':
      'maxSkew topologyKey whenUnsatisfiable labelSelector minDomains nodeAffinityPolicy nodeTaintsPolicy matchLabelKeys',
  },
  PodOS: { [`${KUBELET}/lifecycle/admission-predicates`]: 'name' },
  PodSchedulingGate: { 'scheduler/plugins/scheduling-gates': 'name' },

  Volume: {
    [`${KUBELET}/kuberuntime/container-files`]: 'name hostPath image',
    [`${KUBELET}/volumes/volume-manager`]: 'emptyDir',
    [VOLUME_CONTENT]: 'secret configMap downwardAPI projected',
    'kinds/core/persistentvolumeclaim/claim-name': 'persistentVolumeClaim',
    'controllers/volume/ephemeral': 'ephemeral',
  },
  HostPathVolumeSource: { [`${KUBELET}/volumes/host-path`]: 'path type' },
  EmptyDirVolumeSource: { [`${KUBELET}/eviction/local-storage`]: 'sizeLimit' },
  SecretVolumeSource: { [VOLUME_CONTENT]: 'secretName items defaultMode optional' },
  ConfigMapVolumeSource: { [VOLUME_CONTENT]: 'name items defaultMode optional' },
  KeyToPath: { [VOLUME_CONTENT]: 'key path mode' },
  PersistentVolumeClaimVolumeSource: {
    'kinds/core/persistentvolumeclaim/claim-name': 'claimName',
    [`${KUBELET}/kuberuntime/container-files`]: 'readOnly',
  },
  DownwardAPIVolumeSource: { [VOLUME_CONTENT]: 'items defaultMode' },
  DownwardAPIVolumeFile: { [VOLUME_CONTENT]: 'path fieldRef resourceFieldRef mode' },
  ProjectedVolumeSource: { [VOLUME_CONTENT]: 'sources defaultMode' },
  VolumeProjection: {
    [VOLUME_CONTENT]: 'secret downwardAPI configMap serviceAccountToken',
    [DISABLED]: 'clusterTrustBundle podCertificate',
  },
  SecretProjection: { [VOLUME_CONTENT]: 'name items optional' },
  ConfigMapProjection: { [VOLUME_CONTENT]: 'name items optional' },
  DownwardAPIProjection: { [VOLUME_CONTENT]: 'items' },
  ServiceAccountTokenProjection: { [VOLUME_CONTENT]: 'audience expirationSeconds path' },
  EphemeralVolumeSource: { 'controllers/volume/ephemeral': 'volumeClaimTemplate' },
  PersistentVolumeClaimTemplate: { 'controllers/volume/ephemeral': 'metadata spec' },
  ImageVolumeSource: { [`${KUBELET}/volumes/image-volume-source`]: 'reference pullPolicy' },

  PersistentVolumeClaimSpec: {
    [PROVISIONING]: 'accessModes resources storageClassName',
    [BINDER]: 'volumeName',
    'kinds/core/persistentvolume/match': 'selector',
    'controllers/csi/snapshots/data-source': 'dataSource',
  },
  VolumeResourceRequirements: { [PROVISIONING]: 'requests' },
  TypedLocalObjectReference: {
    'controllers/csi/snapshots/data-source': 'kind name',
    'kinds/core/persistentvolumeclaim/defaults': 'apiGroup',
  },
  PersistentVolumeSpec: {
    [BINDER]: 'capacity accessModes claimRef storageClassName volumeAttributesClassName',
    'controllers/volume/persistentvolume/reclaim': 'persistentVolumeReclaimPolicy hostPath',
    [CLAIMS]: 'local csi',
    'scheduler/plugins/volume-binding': 'nodeAffinity',
  },
  LocalVolumeSource: { [CLAIMS]: 'path' },
  CSIPersistentVolumeSource: { [CLAIMS]: 'driver volumeHandle' },
  VolumeNodeAffinity: { 'scheduler/plugins/volume-binding': 'required' },
  StorageClass: {
    [PROVISIONING]: 'provisioner reclaimPolicy volumeBindingMode',
    'apiserver/admission/pvc-resize': 'allowVolumeExpansion',
    'scheduler/plugins/volume-binding': 'allowedTopologies',
  },
  TopologySelectorTerm: { 'scheduler/plugins/volume-binding': 'matchLabelExpressions' },
  TopologySelectorLabelRequirement: { 'scheduler/plugins/volume-binding': 'key values' },

  ServiceSpec: {
    [SERVICE_PORT]:
      'ports clusterIP type externalIPs sessionAffinity sessionAffinityConfig loadBalancerSourceRanges externalTrafficPolicy healthCheckNodePort internalTrafficPolicy',
    'controllers/endpointslice/controller': 'selector',
    'controllers/endpointslice/endpoint': 'publishNotReadyAddresses',
    'controllers/endpointslice/hints': 'trafficDistribution',
    'controllers/cloud/service-controller': 'loadBalancerIP loadBalancerClass',
    'node/dns/kubernetes-plugin': 'externalName',
    'kinds/core/service/ip-allocator': 'clusterIPs',
    'kinds/core/service/ip-families': 'ipFamilies ipFamilyPolicy',
    'kinds/core/service/types': 'allocateLoadBalancerNodePorts',
  },
  ServicePort: {
    [SERVICE_PORT]: 'name protocol port nodePort',
    'controllers/endpointslice/endpoint': 'targetPort appProtocol',
  },
  SessionAffinityConfig: { [SERVICE_PORT]: 'clientIP' },
}
