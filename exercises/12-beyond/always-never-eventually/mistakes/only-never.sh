# catches: always-paid
# message: too-lax
cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: payments }
spec:
  duration: 20s
  steps:
  - run: kubectl create configmap order-1 && kubectl label configmap order-1 order=open
  faults: { kinds: [ContainerCrash] }
  expect:
  - never: configmaps.filter(c, c.metadata.name.startsWith('payment-')).size() > 1
END
