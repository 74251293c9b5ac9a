apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: backuppolicies.backup.example }
spec:
  group: backup.example
  scope: Namespaced
  names: { plural: backuppolicies, singular: backuppolicy, kind: BackupPolicy }
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [tier]
            properties:
              tier: { type: string, enum: [standard, cold, archive], description: The storage tier of the backups. }
              schedule:
                type: object
                description: When backups are taken and how many are kept.
                properties:
                  copies: { type: integer, minimum: 1, maximum: 5, description: The number of backups to keep. }
                  everyHours: { type: integer, minimum: 3, description: The hours between two backups. }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: backuplocations.backup.example }
spec:
  group: backup.example
  scope: Cluster
  names: { plural: backuplocations, singular: backuplocation, kind: BackupLocation }
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: dashboards.monitoring.example }
spec:
  group: monitoring.example
  scope: Namespaced
  names: { plural: dashboards, singular: dashboard, kind: Dashboard }
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
