resources: [web.yaml]
secretGenerator:
  - name: web-settings
    files: [shop.conf]
patches:
  - target: { kind: Deployment, name: web }
    patch: |
      - op: replace
        path: /spec/template/spec/volumes/0
        value: { name: settings, secret: { secretName: web-settings } }
