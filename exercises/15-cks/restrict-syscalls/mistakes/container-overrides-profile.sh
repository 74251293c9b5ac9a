# catches: seccomp
# message: no-seccomp
kubectl patch deployment thumbnailer -p '
spec:
  template:
    spec:
      securityContext:
        seccompProfile: { type: RuntimeDefault }
      containers:
      - name: main
        securityContext:
          seccompProfile: { type: Unconfined }'
