# A leftover webhook configuration. Its server no longer exists.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: guard
webhooks:
- name: guard.toys.example.com
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods]
    operations: [CREATE]
  clientConfig:
    service: { namespace: default, name: guard, path: /ask }
  admissionReviewVersions: [v1]
  sideEffects: None
