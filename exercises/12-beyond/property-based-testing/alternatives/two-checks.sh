cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: checkout }
spec:
  manifests: [scene/checkout.yaml]
  duration: 20s
  steps:
  - run: kubectl rollout restart deployment/checkout
  expect:
  - always: answers('http://checkout/')
---
apiVersion: kubefold/v1
kind: Check
metadata: { name: deletion }
spec:
  manifests: [scene/checkout.yaml]
  duration: 20s
  faults: { kinds: [PodDeletion] }
  expect:
  - always: answers('http://checkout/')
END
