# catches: hidden-variants
# message: rejected-canary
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
  - always: deployments.all(d, d.spec.replicas >= 2)
END
