# catches: cronjob
# message: concurrent-runs
kubectl create cronjob cleanup --image=busybox --schedule='*/10 * * * *' -- echo cleaned
