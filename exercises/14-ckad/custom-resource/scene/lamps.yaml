apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: lamps.coast.example }
spec:
  group: coast.example
  scope: Namespaced
  names: { plural: lamps, singular: lamp, kind: Lamp }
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
            required: [colour]
            properties:
              colour: { type: string, enum: [white, red, green], description: What sailors see. }
              rhythm:
                type: object
                description: How it is told from other lamps.
                properties:
                  flashes: { type: integer, minimum: 1, maximum: 5, description: In one group. }
                  everySeconds: { type: integer, minimum: 3, description: From one group to the next. }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: foghorns.coast.example }
spec:
  group: coast.example
  scope: Cluster
  names: { plural: foghorns, singular: foghorn, kind: Foghorn }
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: gulls.birds.example }
spec:
  group: birds.example
  scope: Namespaced
  names: { plural: gulls, singular: gull, kind: Gull }
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
