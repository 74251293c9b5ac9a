# allow-mutant value:order because the reason of an expectation is free text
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
    because: no order is paid twice
  - eventually: configmaps.exists(c, c.metadata.name.startsWith('payment-'))
    within: 30s
    because: every order is paid
END
sed 's/payment-$RANDOM/payment-$order/' scene/controllers/pay-first.yaml > controller.yaml
kubefold check check.yaml --runs 12 --each scene/controllers,controller.yaml  # exit 1
