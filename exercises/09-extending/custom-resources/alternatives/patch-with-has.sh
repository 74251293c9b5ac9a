cat > patch.yaml <<END
- op: replace
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec
  value:
    type: object
    required: [to, grams]
    properties:
      to: { type: string, minLength: 1 }
      grams:
        type: integer
        x-kubernetes-validations: [{ rule: "self >= 1 && self <= 20000" }]
      express: { type: boolean }
    x-kubernetes-validations:
    - { rule: "has(self.express) && self.express ? self.grams <= 2000 : true", message: too heavy for express }
- op: add
  path: /spec/versions/0/additionalPrinterColumns
  value: [{ name: Recipient, type: string, jsonPath: .spec.to }]
END
kubectl patch crd parcels.shipping.example.com --type=json --patch-file patch.yaml
