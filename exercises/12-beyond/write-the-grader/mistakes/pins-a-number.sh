# catches: studios
# message: too-lax
cat > licence.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: licence }
spec:
  duration: 45s
  steps:
  - run: kubectl set image deployments --all '*=nginx:1.28'
  expect:
  - always: answers('radio:80')
  - always: deployments.all(d, d.spec.replicas >= 3)
END
