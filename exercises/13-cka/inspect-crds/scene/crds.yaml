apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: backuppolicies.db.example.com }
spec:
  group: db.example.com
  scope: Namespaced
  names: { kind: BackupPolicy, plural: backuppolicies, singular: backuppolicy }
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
            required: [tier, retention]
            properties:
              tier: { type: string, enum: [hot, cold, archive], description: The storage tier of the backups. }
              retention:
                type: array
                minItems: 2
                maxItems: 2
                items: { type: integer, minimum: 1 }
                description: The number of daily backups to keep, followed by the number of weekly backups.
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: databases.db.example.com }
spec:
  group: db.example.com
  scope: Namespaced
  names: { kind: Database, plural: databases, singular: database }
  versions:
  - name: v1
    served: true
    storage: true
    schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: queues.messaging.example.com }
spec:
  group: messaging.example.com
  scope: Namespaced
  names: { kind: Queue, plural: queues, singular: queue }
  versions:
  - name: v1
    served: true
    storage: true
    schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
