apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: kiosks.town.example.com }
spec:
  group: town.example.com
  scope: Namespaced
  names: { kind: Kiosk, plural: kiosks, singular: kiosk }
  versions:
  - name: v1
    served: true
    storage: true
    subresources: { status: {} }
    additionalPrinterColumns:
    - { name: Clerks, type: integer, jsonPath: .spec.clerks }
    - { name: At work, type: integer, jsonPath: .status.atWork }
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [clerks]
            properties:
              clerks: { type: integer, minimum: 0 }
          status:
            type: object
            properties:
              atWork: { type: integer }
              observedGeneration: { type: integer }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: operator }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: operator }
rules:
- apiGroups: [town.example.com]
  resources: [kiosks, kiosks/status, kiosks/finalizers]
  verbs: [get, list, watch, update, patch]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: operator }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator }
subjects: [{ kind: ServiceAccount, name: operator, namespace: default }]
---
apiVersion: v1
kind: Pod
metadata: { name: operator }
spec:
  serviceAccountName: operator
  containers:
  - name: operator
    image: alpine/k8s:1.36.3
    command: [sh, -c]
    args:
    - |
      while sleep 3; do
        kubectl get kiosks -o json | jq '.items[] | {
          apiVersion: "apps/v1", kind: "Deployment", metadata: {name: .metadata.name},
          spec: {
            replicas: .spec.clerks,
            selector: {matchLabels: {kiosk: .metadata.name}},
            template: {
              metadata: {labels: {kiosk: .metadata.name}},
              spec: {containers: [{name: "clerk", image: "nginx:1.27"}]}}}}' | kubectl apply -f -
      done
