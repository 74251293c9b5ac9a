# catches: other-hosts
# message: shows-else
kubectl create ingress extra --class=generic --rule='/orders*=orders:80' --rule='/*=fallback:80'
