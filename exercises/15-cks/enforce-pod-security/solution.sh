kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
kubectl patch deployment worker -p '
spec:
  template:
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
      - name: main
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: { drop: [ALL] }'
