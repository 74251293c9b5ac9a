apiVersion: apps/v1
kind: Deployment
metadata: { name: telescope }
spec:
  selector: { matchLabels: { app: telescope } }
  template:
    metadata: { labels: { app: telescope } }
    spec:
      containers:
      - { name: mirror, image: "nginx:1.27" }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: astronomers }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects:
- { apiGroup: rbac.authorization.k8s.io, kind: Group, name: astronomers }
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: window-cleaner }
spec:
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIMU1JR2NBZ0VBTURveEh6QWRCZ05WQkFvTUZtdDFZbVZoWkcwNlkyeDFjM1JsY2kxaFpHMXBibk14RnpBVgpCZ05WQkFNTURuZHBibVJ2ZHkxamJHVmhibVZ5TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFCmU2UFU1c2dacENyMzVYZmdMNU5rQzlVOHZvMG9hN3BHcVdWcFRaWnZNNElkYmhLOFNENzZsM0RNOEtOUENHSGUKa0R0SVJ0T1BEMFk0SDdINGJiUGpSS0FBTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUIrYlA5TDlDLy9lV3pPbwpNaXY2TGNKL3VMTE9PUlNUMFJ1dWpKZGJLQ3lIQWlFQTZxQXV1YnlHS1BVR2UyZ3hQK25pc2hmR0syQ1JIU2lNCk5EVkJzTmNhVk9VPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
