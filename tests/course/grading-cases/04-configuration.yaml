configmaps-and-secrets:
  - title: overridden in deployment
    task: reopen
    failsWith: old-value
    run: |
      kubectl patch configmap web-settings -p '{"data":{"WORDPRESS_DB_HOST":"mysql"}}'
      kubectl set env deployment/web WORDPRESS_DB_HOST=db
  - title: three replicas
    task: ready
    run: |
      kubectl create secret generic billing-db --from-literal=password=k9-Tr4ck2
      kubectl create configmap billing-settings --from-literal=language=
      kubectl scale deployment billing --replicas=3
  - title: another container comes first
    task: ready
    run: |
      kubectl create secret generic billing-db --from-literal=password=k9-Tr4ck2
      kubectl create configmap billing-settings --from-literal=language=en
      kubectl patch deployment billing -p '{"spec":{"template":{"spec":{"containers":[{"name":"helper","image":"busybox:1.36","command":["sleep","1d"]}]}}}}'
helm:
  - title: fixed number
    task: chart
    failsWith: fixed-value
    run: |
      sed -i.bak 's/ indent 4/ nindent 4/; s/{{ .Values.maxage }}/7/' scene/frontend/templates/deployment.yaml
      rm scene/frontend/templates/deployment.yaml.bak
  - title: during failed upgrade
    task: change-value
    run: |
      sed -i.bak 's/ indent 4/ nindent 4/; s/maxage/maxAge/' scene/frontend/templates/deployment.yaml
      rm scene/frontend/templates/deployment.yaml.bak
      helm install shop scene/frontend -f scene/shop-values.yaml --wait
      helm upgrade shop scene/frontend --reuse-values --set maxAge=300 --wait
      helm upgrade shop scene/frontend --reuse-values --set tag=9.9 --wait --timeout 8s
kustomize:
  - title: longer banner
    task: override-config
    failsWith: old-value
    run: |
      mkdir scene/prod
      cat > scene/prod/kustomization.yaml <<END
      resources:
      - ../base
      namePrefix: prod-
      labels:
      - pairs: { env: prod }
        includeSelectors: true
      replicas:
      - name: web
        count: 3
      images:
      - name: wordpress
        newTag: "6.8"
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - BANNER=welcome-back
      END
      kubectl apply -k scene/staging
      kubectl apply -k scene/prod
      sed -i s/-back// scene/prod/kustomization.yaml
  - title: only deployment renamed
    task: overlay
    failsWith: no-prefix
    run: |
      mkdir scene/prod
      cat > scene/prod/kustomization.yaml <<END
      resources:
      - ../base
      patches:
      - target: { kind: Deployment }
        patch: '[{"op":"replace","path":"/metadata/name","value":"prod-web"}]'
      labels:
      - pairs: { env: prod }
        includeSelectors: true
      replicas:
      - name: web
        count: 3
      images:
      - name: wordpress
        newTag: "6.8"
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - BANNER=welcome
      END
