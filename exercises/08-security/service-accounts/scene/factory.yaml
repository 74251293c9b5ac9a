# Added as a workaround for a permission error in counter.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: now-it-works
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: edit
subjects:
- kind: ServiceAccount
  name: default
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: counter
spec:
  selector:
    matchLabels:
      app: counter
  template:
    metadata:
      labels:
        app: counter
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: counter
        image: curlimages/curl
        command:
        - sh
        - -c
        - |
          cd /var/run/secrets/kubernetes.io/serviceaccount
          while sleep 5; do
            curl -s --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes/api/v1/namespaces/default/pods > /tmp/answer
            grep -q '"kind": "PodList"' /tmp/answer && echo "$(grep -c '"hostIP"' /tmp/answer) robots at work" || echo "I may not count"
          done
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: sweeper
spec:
  selector:
    matchLabels:
      app: sweeper
  template:
    metadata:
      labels:
        app: sweeper
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: sweeper
        image: busybox:1.36
        command: [sleep, infinity]
