cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: checkout }
spec:
  manifests: [scene/checkout.yaml]
  duration: 20s
  steps:
  - run: kubectl set image deployment/checkout checkout=nginx:1.28
  faults: { kinds: [PodDeletion] }
  expect:
  - never: "!answers('checkout:80')"
  - eventually: rolledOut()
    within: 2m
END
