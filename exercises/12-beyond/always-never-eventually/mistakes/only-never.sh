# catches: lost
# message: too-lax
cat > law.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: law }
spec:
  duration: 20s
  steps:
  - run: kubectl create configmap rent && kubectl label configmap rent order=open
  faults: { kinds: [ContainerCrash] }
  expect:
  - never: configmaps.filter(c, c.metadata.name.startsWith('payment-')).size() > 1
END
