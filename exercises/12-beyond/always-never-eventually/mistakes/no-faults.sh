# catches: paid-once
# message: too-lax
cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: payments }
spec:
  duration: 20s
  steps:
  - run: kubectl create configmap order-1 && kubectl label configmap order-1 order=open
  runs: 12
  expect:
  - never: configmaps.filter(c, c.metadata.name.startsWith('payment-')).size() > 1
  - eventually: configmaps.exists(c, c.metadata.name.startsWith('payment-'))
    within: 30s
END
