resources: [deployment.yaml]
configMapGenerator:
- name: web-config
  literals: [LOG_LEVEL=info]
