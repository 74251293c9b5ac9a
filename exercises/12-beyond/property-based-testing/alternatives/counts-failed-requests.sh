cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: checkout }
spec:
  manifests: [scene/checkout.yaml]
  duration: 20s
  traffic:
  - { name: customers, url: 'http://checkout/', rate: 10/s }
  steps:
  - run: kubectl set env deployment/checkout SALE=spring
  faults: { kinds: [PodDeletion] }
  expect:
  - always: failedRequests('customers') == 0
END
