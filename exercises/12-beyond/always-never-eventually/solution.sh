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
    because: no order is paid twice
  - eventually: configmaps.exists(c, c.metadata.name.startsWith('payment-'))
    within: 30s
    because: every order is paid
END
sed 's/payment-$RANDOM/payment-$order/' scene/banks/eager.yaml > bank.yaml
kubefold check law.yaml --runs 12 --each scene/banks,bank.yaml  # exit 1
