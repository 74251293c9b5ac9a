/** The feature gates of fields whose `+featureGate` tag is missing or wrong. They are read from the code in pkg/api and pkg/registry. */

export const FIELD_GATES: ReadonlyMap<string, string> = new Map([
  ['apiextensions.v1.CustomResourceDefinitionVersion.selectableFields', 'CustomResourceFieldSelectors'],
  ['authorization.v1.ResourceAttributes.fieldSelector', 'AuthorizeWithSelectors'],
  ['authorization.v1.ResourceAttributes.labelSelector', 'AuthorizeWithSelectors'],
  ['batch.v1.JobSpec.managedBy', 'JobManagedBy'],
  ['batch.v1.JobSpec.successPolicy', 'JobSuccessPolicy'],
  ['core.v1.Lifecycle.stopSignal', 'ContainerStopSignals'],
  ['core.v1.PodAffinityTerm.matchLabelKeys', 'MatchLabelKeysInPodAffinity'],
  ['core.v1.PodAffinityTerm.mismatchLabelKeys', 'MatchLabelKeysInPodAffinity'],
  ['core.v1.PodSpec.hostUsers', 'UserNamespacesSupport'],
  ['core.v1.Volume.image', 'ImageVolume'],
  ['core.v1.VolumeProjection.podCertificate', 'PodCertificateRequest'],
  ['discovery.v1.EndpointHints.forNodes', 'PreferSameTrafficDistribution'],
])

/** Fields that one minor version stores although their gate is off. */
export const KEPT_DESPITE_GATE: ReadonlyMap<string, number> = new Map([
  ['resource.v1.DeviceSubRequest.tolerations', 34],
  ['resource.v1.ExactDeviceRequest.tolerations', 34],
])
