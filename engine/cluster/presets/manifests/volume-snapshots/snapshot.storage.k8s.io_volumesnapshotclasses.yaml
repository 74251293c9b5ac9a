apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-csi/external-snapshotter/pull/814
    controller-gen.kubebuilder.io/version: v0.15.0
  name: volumesnapshotclasses.snapshot.storage.k8s.io
spec:
  group: snapshot.storage.k8s.io
  names:
    kind: VolumeSnapshotClass
    listKind: VolumeSnapshotClassList
    plural: volumesnapshotclasses
    shortNames: [vsclass, vsclasses]
    singular: volumesnapshotclass
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - {jsonPath: .driver, name: Driver, type: string}
    - {jsonPath: .deletionPolicy, name: DeletionPolicy, type: string}
    - {jsonPath: .metadata.creationTimestamp, name: Age, type: date}
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          apiVersion: {type: string}
          deletionPolicy: {enum: [Delete, Retain], type: string}
          driver: {type: string}
          kind: {type: string}
          metadata: {type: object}
          parameters: {additionalProperties: {type: string}, type: object}
        required: [deletionPolicy, driver]
        type: object
    served: true
    storage: true
    subresources: {}
