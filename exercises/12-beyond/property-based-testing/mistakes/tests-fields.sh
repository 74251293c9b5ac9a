# catches: hidden-mutants
# message: missed-release
cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: checkout }
spec:
  manifests: [scene/checkout.yaml]
  expect:
  - always: deployments.all(d, d.spec.replicas >= 2)
  - always: deployments.all(d, d.spec.strategy.type == 'RollingUpdate')
  - always: deployments.all(d, has(d.spec.template.spec.containers[0].readinessProbe))
END
