ids: [cka/dark-stage]
tasks:
  tomorrow: persistent
  actors: schedulable
