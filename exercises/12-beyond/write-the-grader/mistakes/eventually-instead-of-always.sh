# catches: silence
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
  - eventually: answers('radio:80')
  - eventually: pods.labelled('app=radio').all(p, p.spec.containers[0].image == 'nginx:1.28')
END
