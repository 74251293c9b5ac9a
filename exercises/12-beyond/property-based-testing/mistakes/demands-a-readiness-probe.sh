# catches: hidden-variants
# message: rejected-startup-probe
cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: checkout }
spec:
  manifests: [scene/checkout.yaml]
  duration: 20s
  steps:
  - run: kubectl rollout restart deployment/checkout
  faults: { kinds: [PodDeletion] }
  expect:
  - always: answers('http://checkout/')
  - always: deployments.all(d, has(d.spec.template.spec.containers[0].readinessProbe))
END
