resources: [stall.yaml]
configMapGenerator:
- name: board
  literals: [TODAY=apples]
