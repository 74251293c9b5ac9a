# catches: cronjob
# message: wrong-schedule
kubectl create cronjob cleanup --image=busybox --schedule='*/10 0 * * *' -- echo cleaned
