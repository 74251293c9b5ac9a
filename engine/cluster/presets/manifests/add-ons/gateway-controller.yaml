apiVersion: v1
kind: ServiceAccount
metadata:
  name: gateway-controller
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gateway-controller
rules:
- apiGroups: [""]
  resources: [services, secrets, namespaces, pods]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, update]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses, gateways, httproutes, referencegrants]
  verbs: [get, list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses/status, gateways/status, httproutes/status]
  verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gateway-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gateway-controller
subjects:
- kind: ServiceAccount
  name: gateway-controller
  namespace: kube-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway-controller
  namespace: kube-system
  labels:
    app: gateway-controller
spec:
  selector:
    matchLabels:
      app: gateway-controller
  template:
    metadata:
      labels:
        app: gateway-controller
    spec:
      serviceAccountName: gateway-controller
      containers:
      - name: controller
        image: kubefold/gateway-controller:1
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: generic
spec:
  controllerName: kubefold.example/gateway-controller
