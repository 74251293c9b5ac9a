apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: lanterns.sea.example.com }
spec:
  group: sea.example.com
  scope: Namespaced
  names: { kind: Lantern, plural: lanterns, singular: lantern }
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
            required: [colour, rhythm]
            properties:
              colour: { type: string, enum: [red, green, white], description: What ships see. }
              rhythm:
                type: array
                minItems: 2
                maxItems: 2
                items: { type: integer, minimum: 1 }
                description: Seconds of light, and then seconds of darkness.
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: buoys.sea.example.com }
spec:
  group: sea.example.com
  scope: Namespaced
  names: { kind: Buoy, plural: buoys, singular: buoy }
  versions:
  - name: v1
    served: true
    storage: true
    schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: gulls.air.example.com }
spec:
  group: air.example.com
  scope: Namespaced
  names: { kind: Gull, plural: gulls, singular: gull }
  versions:
  - name: v1
    served: true
    storage: true
    schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
