### password-in-env
# A path to a password file is not reported.
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  containers:
  - name: db
    image: redis:7
    env:
    - {name: DB_PASSWORD, value: hunter2} # fix: {name: DB_PASSWORD, value: /run/secrets/password}
### password-in-configmap
apiVersion: v1
kind: ConfigMap
metadata: {name: db}
data:
  host: db
  password: hunter2 # fix: user: web
### secret-in-environment
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: hunter2}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: nginx:1.27
    envFrom: [{secretRef: {name: db}}] # fix: volumeMounts: [{name: db, mountPath: /run/db}]
  volumes: [{name: db, secret: {secretName: db}}]
### missing-service
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: database # fix: serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: 'redis:7'}]}
### webhook-deadlock
apiVersion: v1
kind: Service
metadata: {name: guard}
spec: {selector: {app: guard}, ports: [{port: 443}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: guard}
spec:
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}}
    spec: {containers: [{name: guard, image: 'nginx:1.27'}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: guard, namespace: default}}
  rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
  # fix: namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [default]}]}
### blocked-webhook
apiVersion: v1
kind: Service
metadata: {name: guard}
spec: {selector: {app: guard}, ports: [{port: 443}]}
---
apiVersion: v1
kind: Pod
metadata: {name: guard, labels: {app: guard}}
spec: {containers: [{name: guard, image: 'nginx:1.27'}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny}
spec:
  podSelector: {}
  policyTypes: [Ingress]
  # fix: ingress: [{ports: [{port: 443}]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: guard, namespace: default}}
  rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}]
### default-namespace
apiVersion: v1
kind: Pod
metadata:
  name: web
  # fix: namespace: shop
spec:
  containers: [{name: web, image: 'nginx:1.27'}]
### unknown-sub-path
apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data: {settings.yaml: 'debug: false'}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: config, configMap: {name: web}}]
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts:
    - name: config
      mountPath: /etc/web/settings.yaml
      subPath: settings.yml # fix: subPath: settings.yaml
### unmounted-volume
apiVersion: v1
kind: ConfigMap
metadata: {name: web}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: config, configMap: {name: web}}]
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts: [] # fix: volumeMounts: [{name: config, mountPath: /etc/web}]
