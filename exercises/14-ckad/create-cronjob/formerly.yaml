ids: [ckad/cronjob]
tasks:
  measures: cronjob
  patience: deadline
  now: manual-job
