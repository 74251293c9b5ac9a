tasks:
  how-many: pod-count
  cake: fix-job
  rolls: indexed-job
  sweep: cronjob
  swept: first-run
