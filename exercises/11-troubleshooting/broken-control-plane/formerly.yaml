tasks:
  silence: missing-file
  memory: api-server
  manager: controller-manager
