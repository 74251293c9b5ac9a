id: configuration/configmaps-and-secrets
level: fix
minutes: 15
world: { nodes: 2, seed: 6 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml, shop/web.yaml, scene/billing.yaml]
  command: >-
    kubectl patch configmap web-settings -p '{"data":{"WORDPRESS_DB_HOST":"test-db"}}';
    kubectl rollout restart deployment web;
    sleep 30
  verify:
    - { object: { resource: deployments.apps, name: billing }, where: { spec.replicas: 2, status.readyReplicas: absent } }
protect: true
tasks:
  reopen:
    mode: level
    weight: 2
    check:
      all:
        - { absent: { resource: configmaps, name: web-settings }, where: { data.WORDPRESS_DB_HOST: test-db }, message: wrong-setting }
        - command: >-
            host=$(kubectl get configmap web-settings -o jsonpath='{.data.WORDPRESS_DB_HOST}');
            for pod in $(kubectl get pods -l app=web -o name); do [ "$(kubectl exec $pod -- printenv WORDPRESS_DB_HOST)" = "$host" ] || echo differs; done
          contains: differs
          not: true
          message: old-value
        - command: kubectl exec deploy/web -- curl -sI -m 3 http://web
          contains: 302 Found
          message: shop-closed
  password:
    mode: level
    weight: 2
    check:
      object: { resource: secrets, name: billing-db }
      where: { data.password: azktVHI0Y2sy }
      message: wrong-password
  language:
    mode: level
    weight: 2
    check:
      object: { resource: configmaps, name: billing-settings }
      where: { data.language: present }
      message: no-language
  ready:
    keep:
      - { object: { resource: deployments.apps, name: billing }, paths: ["spec.template.spec.containers[0].env", "spec.template.spec.containers[0].volumeMounts", spec.template.spec.volumes], replaceable: true, message: references-changed }
    mode: eventually
    within: 180
    weight: 2
    needs: [password, language]
    check: { object: { resource: deployments.apps, name: billing }, where: { status.readyReplicas: ">=2" } }
  live-update:
    mode: answer
    check:
      choice: file
      options: [env, file, both, neither]
      accept: [files, volume, volumes, 文件, 卷]
