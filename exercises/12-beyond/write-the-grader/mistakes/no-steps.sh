# catches: no-outage
# message: too-lax
cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: rollout }
spec:
  duration: 45s
  expect:
  - always: answers('web:80')
  - always: pods.labelled('app=web').ready().size() >= 3
END
