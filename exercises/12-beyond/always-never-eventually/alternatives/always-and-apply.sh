cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: payments }
spec:
  duration: 20s
  steps:
  - run: kubectl create configmap invoice && kubectl label configmap invoice order=open
  faults: { kinds: [ContainerCrash] }
  expect:
  - always: configmaps.filter(c, c.metadata.name.startsWith('payment-')).size() <= 1
  - eventually: configmaps.filter(c, c.metadata.name.startsWith('payment-')).size() >= 1
    within: 30s
END
sed 's/payment-$RANDOM/payment-$order --dry-run=client -o yaml | kubectl apply -f -/' scene/controllers/pay-first.yaml > controller.yaml
