# catches: twice
# message: too-lax
cat > law.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: law }
spec:
  duration: 20s
  steps:
  - run: kubectl create configmap rent && kubectl label configmap rent order=open
  runs: 12
  expect:
  - never: configmaps.filter(c, c.metadata.name.startsWith('payment-')).size() > 1
  - eventually: configmaps.exists(c, c.metadata.name.startsWith('payment-'))
    within: 30s
END
