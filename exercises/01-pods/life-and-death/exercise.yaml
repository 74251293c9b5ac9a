id: pods/life-and-death
level: fix
minutes: 15
world: { nodes: 2, seed: 8 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, scene/web.yaml, scene/apps.yaml]
  verify:
    - { object: { resource: pods, name: db-migrate }, where: { status.phase: Succeeded } }
    - { object: { resource: deployments.apps, name: mailer }, where: { spec.replicas: 1 } }
protect: true
tasks:
  missing-variable:
    mode: answer
    check: { oneOf: [SMTP_HOST, $SMTP_HOST], message: not-in-the-log }
  set-variable:
    mode: eventually
    within: 60
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: mailer }, paths: ["spec.template.spec.containers[0].command"], replaceable: true, message: command-changed }
    check:
      all:
        - { object: { resource: deployments.apps, name: mailer }, where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent }, message: variable-missing }
        - { command: 'kubectl exec deployment/mailer -- sh -c ''echo "${SMTP_HOST:+variable-is-set}"''', contains: variable-is-set, message: variable-missing }
  fix-image:
    mode: eventually
    within: 60
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: web }
          where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent, "spec.template.spec.containers[*].image": "*wordpress*" }
          message: image-invalid
        - absent: { resource: deployments.apps, name: web }
          where: { "spec.template.spec.containers[*].image": "*:8.6" }
          message: image-invalid
        - { command: kubectl exec deploy/web -- curl -sI localhost, contains: 302 Found, message: no-shop }
        - { routes: { name: web }, to: { labels: { app: web } } }
  has-failed:
    mode: answer
    check: { choice: "no", options: ["yes", "no"], accept: ["n", "false", 没有, 不是, 否, 没有失败] }
