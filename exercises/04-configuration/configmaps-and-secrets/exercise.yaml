id: configuration/configmaps-and-secrets
level: fix
minutes: 15
world: { nodes: 2, seed: 6 }
scene:
  apply: [scene/menu.yaml]
  verify:
    - { object: { resource: deployments.apps, name: menu }, where: { spec.replicas: 2, status.readyReplicas: absent } }
protect: true
tasks:
  password:
    mode: level
    weight: 2
    check:
      object: { resource: secrets, name: till }
      where: { data.password: c3dvcmRmaXNo }
      message: wrong-password
  language:
    mode: level
    weight: 2
    check:
      object: { resource: configmaps, name: menu-settings }
      where: { data.language: present }
      message: no-language
  opens:
    keep:
      - { object: { resource: deployments.apps, name: menu }, paths: ["spec.template.spec.containers[0].env", "spec.template.spec.containers[0].volumeMounts", spec.template.spec.volumes], replaceable: true, message: references-changed }
    mode: eventually
    within: 180
    weight: 2
    needs: [password, language]
    check: { object: { resource: deployments.apps, name: menu }, where: { status.readyReplicas: 2 } }
  who-notices:
    mode: answer
    check:
      choice: file
      options: [env, file, both, neither]
      accept: [files, volume, volumes, 文件, 卷]
