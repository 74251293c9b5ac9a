# catches: weight
# message: no-minimum
cat > parcels.yaml <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: parcels.shipping.example.com }
spec:
  group: shipping.example.com
  scope: Namespaced
  names: { kind: Parcel, plural: parcels, singular: parcel }
  versions:
  - name: v1
    served: true
    storage: true
    additionalPrinterColumns:
    - { name: To, type: string, jsonPath: .spec.to }
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [to]
            x-kubernetes-preserve-unknown-fields: true
            properties:
              to: { type: string }
              grams: { type: integer }
              express: { type: boolean, default: false }
END
kubectl apply -f parcels.yaml
