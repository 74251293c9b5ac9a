# Custom metrics: http_requests_per_second, and each annotation metrics.kubefold.example/NAME of an object.
# External metrics: each key of the ConfigMap external-metrics, whose value is a quantity or redis://HOST/LIST.
apiVersion: v1
kind: ServiceAccount
metadata: {name: metrics-adapter, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: metrics-adapter}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {kind: ServiceAccount, name: metrics-adapter, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: metrics-adapter, namespace: kube-system}
spec:
  selector:
    matchLabels: {app: metrics-adapter}
  template:
    metadata:
      labels: {app: metrics-adapter}
    spec:
      serviceAccountName: metrics-adapter
      containers:
      - name: adapter
        image: kubefold/metrics-adapter:1
        readinessProbe:
          tcpSocket: {port: 6443}
---
apiVersion: v1
kind: Service
metadata: {name: metrics-adapter, namespace: kube-system}
spec:
  selector: {app: metrics-adapter}
  ports:
  - {name: https, port: 443, targetPort: 6443}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.custom.metrics.k8s.io}
spec:
  group: custom.metrics.k8s.io
  version: v1beta1
  service: {name: metrics-adapter, namespace: kube-system}
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 100
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta2.custom.metrics.k8s.io}
spec:
  group: custom.metrics.k8s.io
  version: v1beta2
  service: {name: metrics-adapter, namespace: kube-system}
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 200
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.external.metrics.k8s.io}
spec:
  group: external.metrics.k8s.io
  version: v1beta1
  service: {name: metrics-adapter, namespace: kube-system}
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 100
