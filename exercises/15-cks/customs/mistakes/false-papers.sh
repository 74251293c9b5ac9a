# catches: smuggled
# message: looks-alike
kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: customs }
spec:
  matchConstraints:
    resourceRules:
    - { apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE] }
  validations:
  - expression: "(object.spec.containers + object.spec.?initContainers.orValue([])).all(c, c.image.startsWith('registry.k8s.io'))"
    message: only goods from registry.k8s.io
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: customs }
spec:
  policyName: customs
  validationActions: [Deny]
  matchResources: { namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: harbour } } }
END
sleep 1
