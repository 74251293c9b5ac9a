# catches: min-ready
# message: too-lax
cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: rollout }
spec:
  duration: 45s
  steps:
  - run: kubectl set image deployments --all '*=nginx:1.28'
  expect:
  - always: answers('web:80')
  - always: deployments.all(d, d.spec.replicas >= 3)
END
