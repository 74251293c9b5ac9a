# A leftover webhook configuration. Its server no longer exists.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: image-scanner
webhooks:
- name: scanner.security.example.com
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods]
    operations: [CREATE]
  clientConfig:
    service: { namespace: default, name: image-scanner, path: /validate }
  admissionReviewVersions: [v1]
  sideEffects: None
