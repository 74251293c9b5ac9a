/** The type of the stored objects of each built-in resource. */
import type { KubeObject, ResourceName } from './object.ts'
import type * as api from './types.generated.ts'

interface StoredTypes {
  readonly componentstatuses: api.ComponentStatus
  readonly configmaps: api.ConfigMap
  readonly endpoints: api.Endpoints
  readonly events: api.Event
  readonly limitranges: api.LimitRange
  readonly namespaces: api.Namespace
  readonly nodes: api.Node
  readonly persistentvolumeclaims: api.PersistentVolumeClaim
  readonly persistentvolumes: api.PersistentVolume
  readonly pods: api.Pod
  readonly podtemplates: api.PodTemplate
  readonly replicationcontrollers: api.ReplicationController
  readonly resourcequotas: api.ResourceQuota
  readonly secrets: api.Secret
  readonly serviceaccounts: api.ServiceAccount
  readonly services: api.Service
  readonly 'apiservices.apiregistration.k8s.io': api.APIService
  readonly 'controllerrevisions.apps': api.ControllerRevision
  readonly 'daemonsets.apps': api.DaemonSet
  readonly 'deployments.apps': api.Deployment
  readonly 'replicasets.apps': api.ReplicaSet
  readonly 'statefulsets.apps': api.StatefulSet
  readonly 'horizontalpodautoscalers.autoscaling': api.HorizontalPodAutoscaler
  readonly 'cronjobs.batch': api.CronJob
  readonly 'jobs.batch': api.Job
  readonly 'certificatesigningrequests.certificates.k8s.io': api.CertificateSigningRequest
  readonly 'ingressclasses.networking.k8s.io': api.IngressClass
  readonly 'ingresses.networking.k8s.io': api.Ingress
  readonly 'ipaddresses.networking.k8s.io': api.IPAddress
  readonly 'networkpolicies.networking.k8s.io': api.NetworkPolicy
  readonly 'servicecidrs.networking.k8s.io': api.ServiceCIDR
  readonly 'poddisruptionbudgets.policy': api.PodDisruptionBudget
  readonly 'clusterrolebindings.rbac.authorization.k8s.io': api.ClusterRoleBinding
  readonly 'clusterroles.rbac.authorization.k8s.io': api.ClusterRole
  readonly 'rolebindings.rbac.authorization.k8s.io': api.RoleBinding
  readonly 'roles.rbac.authorization.k8s.io': api.Role
  readonly 'csidrivers.storage.k8s.io': api.CSIDriver
  readonly 'csinodes.storage.k8s.io': api.CSINode
  readonly 'csistoragecapacities.storage.k8s.io': api.CSIStorageCapacity
  readonly 'storageclasses.storage.k8s.io': api.StorageClass
  readonly 'volumeattachments.storage.k8s.io': api.VolumeAttachment
  readonly 'volumeattributesclasses.storage.k8s.io': api.VolumeAttributesClass
  readonly 'mutatingadmissionpolicies.admissionregistration.k8s.io': api.MutatingAdmissionPolicy
  readonly 'mutatingadmissionpolicybindings.admissionregistration.k8s.io': api.MutatingAdmissionPolicyBinding
  readonly 'mutatingwebhookconfigurations.admissionregistration.k8s.io': api.MutatingWebhookConfiguration
  readonly 'validatingadmissionpolicies.admissionregistration.k8s.io': api.ValidatingAdmissionPolicy
  readonly 'validatingadmissionpolicybindings.admissionregistration.k8s.io': api.ValidatingAdmissionPolicyBinding
  readonly 'validatingwebhookconfigurations.admissionregistration.k8s.io': api.ValidatingWebhookConfiguration
  readonly 'customresourcedefinitions.apiextensions.k8s.io': api.CustomResourceDefinition
  readonly 'priorityclasses.scheduling.k8s.io': api.PriorityClass
  readonly 'leases.coordination.k8s.io': api.Lease
  readonly 'runtimeclasses.node.k8s.io': api.RuntimeClass
  readonly 'endpointslices.discovery.k8s.io': api.EndpointSlice
  readonly 'deviceclasses.resource.k8s.io': api.DeviceClass
  readonly 'resourceclaims.resource.k8s.io': api.ResourceClaim
  readonly 'resourceclaimtemplates.resource.k8s.io': api.ResourceClaimTemplate
  readonly 'resourceslices.resource.k8s.io': api.ResourceSlice
  readonly 'flowschemas.flowcontrol.apiserver.k8s.io': api.FlowSchema
  readonly 'prioritylevelconfigurations.flowcontrol.apiserver.k8s.io': api.PriorityLevelConfiguration
}

/** `StoredObject<'pods'>` is `Pod`. For a name that is only known at run time, it is `KubeObject`. */
export type StoredObject<Resource extends ResourceName> = Resource extends keyof StoredTypes
  ? StoredTypes[Resource]
  : KubeObject
