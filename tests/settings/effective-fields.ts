/**
 * The fields of Pods, Services and volumes that take effect: for each type, the file below engine/ that acts on them.
 * A field that the API server drops because its feature gate is off is listed under disabled-fields.ts.
 */
const KUBELET = 'node/kubelet'
const VOLUME_CONTENT = `${KUBELET}/volumes/volume-content`
const ENVIRONMENT = `${KUBELET}/environment`
const ENVIRONMENT_REFERENCE = `${KUBELET}/environment-reference`
const POD_DNS = `${KUBELET}/pod-dns`
const USER = `${KUBELET}/container-user`
const CONFIGURATION = `${KUBELET}/container-configuration`
const CAPABILITIES = `${KUBELET}/capabilities`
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
    [`${KUBELET}/container-kind`]: 'containers initContainers ephemeralContainers',
    [`${KUBELET}/pod-actions`]: 'restartPolicy',
    [`${KUBELET}/stop-container`]: 'terminationGracePeriodSeconds',
    [`${KUBELET}/active-deadline`]: 'activeDeadlineSeconds',
    [POD_DNS]: 'dnsPolicy dnsConfig hostname subdomain hostAliases setHostnameAsFQDN hostnameOverride hostNetwork',
    [`${KUBELET}/admission`]: 'nodeSelector affinity os',
    [`${KUBELET}/pull-credentials`]: 'imagePullSecrets',
    [`${KUBELET}/service-environment`]: 'enableServiceLinks',
    [`${KUBELET}/status/pod-conditions`]: 'readinessGates',
    [`${KUBELET}/pod-resources`]: 'resources',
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
    [`${KUBELET}/container-kind`]: 'name restartPolicy',
    [`${KUBELET}/image-manager`]: 'image imagePullPolicy',
    [`${KUBELET}/process-context`]: 'command args workingDir tty',
    [`${KUBELET}/container-process`]: 'stdin',
    [`${KUBELET}/container-ports`]: 'ports',
    [ENVIRONMENT]: 'env envFrom',
    [`${KUBELET}/pod-resources`]: 'resources',
    [`${KUBELET}/resize`]: 'resizePolicy',
    [`${KUBELET}/restart-rules`]: 'restartPolicyRules',
    [`${KUBELET}/container-files`]: 'volumeMounts',
    [`${KUBELET}/probe-schedule`]: 'livenessProbe readinessProbe startupProbe',
    [`${KUBELET}/stop-container`]: 'lifecycle',
    [`${KUBELET}/termination-message`]: 'terminationMessagePath terminationMessagePolicy',
    [USER]: 'securityContext',
  },
  EphemeralContainer: { 'node/programs/tools/processes': 'targetContainerName' },
  ContainerPort: { [`${KUBELET}/container-ports`]: 'name hostPort containerPort protocol hostIP' },
  EnvFromSource: { [ENVIRONMENT]: 'prefix configMapRef secretRef' },
  ConfigMapEnvSource: { [ENVIRONMENT]: 'name optional' },
  SecretEnvSource: { [ENVIRONMENT]: 'name optional' },
  EnvVar: { [ENVIRONMENT]: 'name value valueFrom' },
  EnvVarSource: { [ENVIRONMENT_REFERENCE]: 'fieldRef resourceFieldRef configMapKeyRef secretKeyRef fileKeyRef' },
  ConfigMapKeySelector: { [ENVIRONMENT_REFERENCE]: 'name key optional' },
  SecretKeySelector: { [ENVIRONMENT_REFERENCE]: 'name key optional' },
  FileKeySelector: { [`${KUBELET}/environment-file`]: 'volumeName path key optional' },
  ObjectFieldSelector: { [ENVIRONMENT_REFERENCE]: 'fieldPath', 'kinds/core/pod/validate-env': 'apiVersion' },
  ResourceFieldSelector: { [ENVIRONMENT_REFERENCE]: 'containerName', [`${KUBELET}/downward-api`]: 'resource divisor' },
  ResourceRequirements: { [`${KUBELET}/pod-resources`]: 'limits requests' },
  ContainerResizePolicy: { [`${KUBELET}/resize`]: 'resourceName restartPolicy' },
  ContainerRestartRule: { [`${KUBELET}/restart-all`]: 'action', [`${KUBELET}/restart-rules`]: 'exitCodes' },
  ContainerRestartRuleOnExitCodes: { [`${KUBELET}/restart-rules`]: 'operator values' },
  VolumeMount: {
    [`${KUBELET}/container-files`]: 'name readOnly mountPath',
    [`${KUBELET}/volumes/sub-path`]: 'subPath subPathExpr',
  },
  Probe: {
    [`${KUBELET}/prober/prober`]: 'exec httpGet initialDelaySeconds',
    [SOCKET_PROBES]: 'tcpSocket grpc',
    [`${KUBELET}/probe-answer`]: 'timeoutSeconds',
    [`${KUBELET}/prober/worker`]: 'periodSeconds successThreshold failureThreshold',
    [`${KUBELET}/stop-container`]: 'terminationGracePeriodSeconds',
  },
  ExecAction: { [SOCKET_PROBES]: 'command' },
  HTTPGetAction: { [`${KUBELET}/prober/prober`]: 'path port httpHeaders' },
  HTTPHeader: { [`${KUBELET}/probe-answer`]: 'name value' },
  TCPSocketAction: { [SOCKET_PROBES]: 'port' },
  GRPCAction: { [SOCKET_PROBES]: 'port service' },
  Lifecycle: {
    [`${KUBELET}/start-containers`]: 'postStart',
    [`${KUBELET}/stop-container`]: 'preStop',
    [DISABLED]: 'stopSignal',
  },
  LifecycleHandler: { [`${KUBELET}/lifecycle-hooks`]: 'exec httpGet sleep tcpSocket' },
  SleepAction: { [`${KUBELET}/lifecycle-hooks`]: 'seconds' },
  SecurityContext: {
    [CAPABILITIES]: 'capabilities privileged allowPrivilegeEscalation',
    [USER]: 'runAsUser runAsGroup',
    [CONFIGURATION]: 'runAsNonRoot',
    [`${KUBELET}/container-files`]: 'readOnlyRootFilesystem',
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
  PodOS: { [`${KUBELET}/admission-predicates`]: 'name' },
  PodSchedulingGate: { 'scheduler/plugins/scheduling-gates': 'name' },

  Volume: {
    [`${KUBELET}/container-files`]: 'name hostPath image',
    [`${KUBELET}/volumes/volume-manager`]: 'emptyDir',
    [VOLUME_CONTENT]: 'secret configMap downwardAPI projected',
    'kinds/core/persistentvolumeclaim/claim-name': 'persistentVolumeClaim',
    'controllers/volume/ephemeral': 'ephemeral',
  },
  HostPathVolumeSource: { [`${KUBELET}/volumes/host-path`]: 'path type' },
  EmptyDirVolumeSource: { [`${KUBELET}/storage-eviction`]: 'sizeLimit' },
  SecretVolumeSource: { [VOLUME_CONTENT]: 'secretName items defaultMode optional' },
  ConfigMapVolumeSource: { [VOLUME_CONTENT]: 'name items defaultMode optional' },
  KeyToPath: { [VOLUME_CONTENT]: 'key path mode' },
  PersistentVolumeClaimVolumeSource: {
    'kinds/core/persistentvolumeclaim/claim-name': 'claimName',
    [`${KUBELET}/container-files`]: 'readOnly',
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
