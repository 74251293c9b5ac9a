apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: parcels.shipping.example.com
spec:
  group: shipping.example.com
  scope: Namespaced
  names:
    kind: Parcel
    plural: parcels
    singular: parcel
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-preserve-unknown-fields: true
