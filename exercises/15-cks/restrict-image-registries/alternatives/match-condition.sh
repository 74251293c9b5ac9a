kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: allowed-registry }
spec:
  matchConstraints:
    resourceRules:
    - { apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE] }
  matchConditions:
  - { name: scope, expression: "request.namespace == 'production'" }
  validations:
  - expression: "object.spec.containers.all(c, c.image.split('/')[0] == 'registry.k8s.io')"
  - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.k8s.io/'))"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: allowed-registry }
spec:
  policyName: allowed-registry
  validationActions: [Deny]
END
