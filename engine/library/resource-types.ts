/** Maps the names of built-in resources to the types of their objects. */
import type { KubeObject } from '../api/object.ts'
import type * as api from '../api/types.generated.ts'

type Mutable<T> = T extends object ? { -readonly [Field in keyof T]: Mutable<T[Field]> } : T

/** The API server returns `spec` and `status` of a built-in kind even if they are empty. */
type Returned<T> = Mutable<T & Required<Pick<T, keyof T & ('spec' | 'status')>>>

/** An object whose kind is not known at compile time, such as a custom resource. */
export interface KubernetesObject extends Mutable<KubeObject> {
  // biome-ignore lint/suspicious/noExplicitAny: the fields depend on a CRD, which the compiler cannot see.
  [field: string]: any
}

type Suffix<Group extends string, Version extends string> = Group extends ''
  ? ''
  : '' | `.${Group}` | `.${Version}.${Group}`

interface Resource<T extends KubeObject, Group extends string, Version extends string, Name extends string> {
  readonly object: T
  readonly name: `${Name | T['kind'] | Lowercase<T['kind']>}${Suffix<Group, Version>}`
}

type BuiltIn =
  | Resource<api.ComponentStatus, '', 'v1', 'componentstatuses' | 'cs'>
  | Resource<api.ConfigMap, '', 'v1', 'configmaps' | 'cm'>
  | Resource<api.Endpoints, '', 'v1', 'endpoints' | 'ep'>
  | Resource<api.Event, '', 'v1', 'events' | 'ev'>
  | Resource<api.LimitRange, '', 'v1', 'limitranges' | 'limits'>
  | Resource<api.Namespace, '', 'v1', 'namespaces' | 'ns'>
  | Resource<api.Node, '', 'v1', 'nodes' | 'no'>
  | Resource<api.PersistentVolumeClaim, '', 'v1', 'persistentvolumeclaims' | 'pvc'>
  | Resource<api.PersistentVolume, '', 'v1', 'persistentvolumes' | 'pv'>
  | Resource<api.Pod, '', 'v1', 'pods' | 'po'>
  | Resource<api.PodTemplate, '', 'v1', 'podtemplates'>
  | Resource<api.ReplicationController, '', 'v1', 'replicationcontrollers' | 'rc'>
  | Resource<api.ResourceQuota, '', 'v1', 'resourcequotas' | 'quota'>
  | Resource<api.Secret, '', 'v1', 'secrets'>
  | Resource<api.ServiceAccount, '', 'v1', 'serviceaccounts' | 'sa'>
  | Resource<api.Service, '', 'v1', 'services' | 'svc'>
  | Resource<api.APIService, 'apiregistration.k8s.io', 'v1', 'apiservices'>
  | Resource<api.ControllerRevision, 'apps', 'v1', 'controllerrevisions'>
  | Resource<api.DaemonSet, 'apps', 'v1', 'daemonsets' | 'ds'>
  | Resource<api.Deployment, 'apps', 'v1', 'deployments' | 'deploy'>
  | Resource<api.ReplicaSet, 'apps', 'v1', 'replicasets' | 'rs'>
  | Resource<api.StatefulSet, 'apps', 'v1', 'statefulsets' | 'sts'>
  | Resource<api.HorizontalPodAutoscaler, 'autoscaling', 'v2', 'horizontalpodautoscalers' | 'hpa'>
  | Resource<api.CronJob, 'batch', 'v1', 'cronjobs' | 'cj'>
  | Resource<api.Job, 'batch', 'v1', 'jobs'>
  | Resource<api.CertificateSigningRequest, 'certificates.k8s.io', 'v1', 'certificatesigningrequests' | 'csr'>
  | Resource<api.IngressClass, 'networking.k8s.io', 'v1', 'ingressclasses'>
  | Resource<api.Ingress, 'networking.k8s.io', 'v1', 'ingresses' | 'ing'>
  | Resource<api.IPAddress, 'networking.k8s.io', 'v1', 'ipaddresses' | 'ip'>
  | Resource<api.NetworkPolicy, 'networking.k8s.io', 'v1', 'networkpolicies' | 'netpol'>
  | Resource<api.ServiceCIDR, 'networking.k8s.io', 'v1', 'servicecidrs'>
  | Resource<api.PodDisruptionBudget, 'policy', 'v1', 'poddisruptionbudgets' | 'pdb'>
  | Resource<api.ClusterRoleBinding, 'rbac.authorization.k8s.io', 'v1', 'clusterrolebindings'>
  | Resource<api.ClusterRole, 'rbac.authorization.k8s.io', 'v1', 'clusterroles'>
  | Resource<api.RoleBinding, 'rbac.authorization.k8s.io', 'v1', 'rolebindings'>
  | Resource<api.Role, 'rbac.authorization.k8s.io', 'v1', 'roles'>
  | Resource<api.CSIDriver, 'storage.k8s.io', 'v1', 'csidrivers'>
  | Resource<api.CSINode, 'storage.k8s.io', 'v1', 'csinodes'>
  | Resource<api.CSIStorageCapacity, 'storage.k8s.io', 'v1', 'csistoragecapacities'>
  | Resource<api.StorageClass, 'storage.k8s.io', 'v1', 'storageclasses' | 'sc'>
  | Resource<api.VolumeAttachment, 'storage.k8s.io', 'v1', 'volumeattachments'>
  | Resource<api.VolumeAttributesClass, 'storage.k8s.io', 'v1', 'volumeattributesclasses' | 'vac'>
  | Resource<api.MutatingAdmissionPolicy, 'admissionregistration.k8s.io', 'v1', 'mutatingadmissionpolicies'>
  | Resource<
      api.MutatingAdmissionPolicyBinding,
      'admissionregistration.k8s.io',
      'v1',
      'mutatingadmissionpolicybindings'
    >
  | Resource<api.MutatingWebhookConfiguration, 'admissionregistration.k8s.io', 'v1', 'mutatingwebhookconfigurations'>
  | Resource<api.ValidatingAdmissionPolicy, 'admissionregistration.k8s.io', 'v1', 'validatingadmissionpolicies'>
  | Resource<
      api.ValidatingAdmissionPolicyBinding,
      'admissionregistration.k8s.io',
      'v1',
      'validatingadmissionpolicybindings'
    >
  | Resource<
      api.ValidatingWebhookConfiguration,
      'admissionregistration.k8s.io',
      'v1',
      'validatingwebhookconfigurations'
    >
  | Resource<api.CustomResourceDefinition, 'apiextensions.k8s.io', 'v1', 'customresourcedefinitions' | 'crd' | 'crds'>
  | Resource<api.PriorityClass, 'scheduling.k8s.io', 'v1', 'priorityclasses' | 'pc'>
  | Resource<api.Lease, 'coordination.k8s.io', 'v1', 'leases'>
  | Resource<api.RuntimeClass, 'node.k8s.io', 'v1', 'runtimeclasses'>
  | Resource<api.EndpointSlice, 'discovery.k8s.io', 'v1', 'endpointslices'>
  | Resource<api.DeviceClass, 'resource.k8s.io', 'v1', 'deviceclasses'>
  | Resource<api.ResourceClaim, 'resource.k8s.io', 'v1', 'resourceclaims'>
  | Resource<api.ResourceClaimTemplate, 'resource.k8s.io', 'v1', 'resourceclaimtemplates'>
  | Resource<api.ResourceSlice, 'resource.k8s.io', 'v1', 'resourceslices'>
  | Resource<api.FlowSchema, 'flowcontrol.apiserver.k8s.io', 'v1', 'flowschemas'>
  | Resource<api.PriorityLevelConfiguration, 'flowcontrol.apiserver.k8s.io', 'v1', 'prioritylevelconfigurations'>

type ObjectsByName = { [One in BuiltIn as One['name']]: One['object'] }

/** A name of a built-in resource: `deployments`, `deployment`, `deploy`, `Deployment` or `deployments.apps`. */
export type ResourceName = keyof ObjectsByName

/** The type of the objects of a built-in resource: `ObjectOf<'pods'>`. For `any`, as in `get<any>(…)`, it is `any`. */
export type ObjectOf<Name extends ResourceName> = 0 extends 1 & Name ? Name : Returned<ObjectsByName[Name]>
