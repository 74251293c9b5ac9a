# catches: sweep
# message: when
kubectl create cronjob sweep --image=busybox --schedule='*/10 0 * * *' -- echo swept
