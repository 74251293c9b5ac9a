# catches: bank
# message: too-strict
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
  - eventually: configmaps.exists(c, c.metadata.name.startsWith('payment-'))
    within: 30s
END
cp scene/banks/tidy.yaml bank.yaml
