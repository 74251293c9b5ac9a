apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.15.0
    api-approved.kubernetes.io: https://github.com/kubernetes-csi/external-snapshotter/pull/814
  name: volumesnapshots.snapshot.storage.k8s.io
spec:
  group: snapshot.storage.k8s.io
  names:
    kind: VolumeSnapshot
    listKind: VolumeSnapshotList
    plural: volumesnapshots
    shortNames: [vs]
    singular: volumesnapshot
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - {jsonPath: .status.readyToUse, name: ReadyToUse, type: boolean}
    - {jsonPath: .spec.source.persistentVolumeClaimName, name: SourcePVC, type: string}
    - jsonPath: .spec.source.volumeSnapshotContentName
      name: SourceSnapshotContent
      type: string
    - {jsonPath: .status.restoreSize, name: RestoreSize, type: string}
    - {jsonPath: .spec.volumeSnapshotClassName, name: SnapshotClass, type: string}
    - {jsonPath: .status.boundVolumeSnapshotContentName, name: SnapshotContent, type: string}
    - {jsonPath: .status.creationTime, name: CreationTime, type: date}
    - {jsonPath: .metadata.creationTimestamp, name: Age, type: date}
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            properties:
              source:
                properties:
                  persistentVolumeClaimName:
                    type: string
                    x-kubernetes-validations: [{message: persistentVolumeClaimName is immutable, rule: self == oldSelf}]
                  volumeSnapshotContentName:
                    type: string
                    x-kubernetes-validations: [{message: volumeSnapshotContentName is immutable, rule: self == oldSelf}]
                type: object
                x-kubernetes-validations:
                - message: persistentVolumeClaimName is required once set
                  rule: "!has(oldSelf.persistentVolumeClaimName) || has(self.persistentVolumeClaimName)"
                - message: volumeSnapshotContentName is required once set
                  rule: "!has(oldSelf.volumeSnapshotContentName) || has(self.volumeSnapshotContentName)"
                - message: exactly one of volumeSnapshotContentName and persistentVolumeClaimName must be set
                  rule: (has(self.volumeSnapshotContentName) && !has(self.persistentVolumeClaimName)) || (!has(self.volumeSnapshotContentName) &&
                    has(self.persistentVolumeClaimName))
              volumeSnapshotClassName:
                type: string
                x-kubernetes-validations:
                - message: volumeSnapshotClassName must not be the empty string when set
                  rule: size(self) > 0
            required: [source]
            type: object
          status:
            properties:
              boundVolumeSnapshotContentName: {type: string}
              creationTime: {format: date-time, type: string}
              error:
                properties: {message: {type: string}, time: {format: date-time, type: string}}
                type: object
              readyToUse: {type: boolean}
              restoreSize:
                type: string
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                x-kubernetes-int-or-string: true
              volumeGroupSnapshotName: {type: string}
            type: object
        required: [spec]
        type: object
    served: true
    storage: true
    subresources: {status: {}}
