cat > check.yaml <<END
apiVersion: kubefold/v1
kind: Check
metadata: { name: rollout }
spec:
  duration: 40s
  steps:
  - run: kubectl set image deployments --all '*=nginx:1.28'
  expect:
  - never: "!answers('web:80')"
  - never: pods.labelled('app=web').ready().size() < 3
  - eventually: rolledOut()
    within: 1m
END
