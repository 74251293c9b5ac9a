# catches: no-outage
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
  - eventually: answers('web:80')
  - eventually: pods.labelled('app=web').all(p, p.spec.containers[0].image == 'nginx:1.28')
END
