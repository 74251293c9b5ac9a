# catches: sweep
# message: two-brooms
kubectl create cronjob sweep --image=busybox --schedule='*/10 * * * *' -- echo swept
