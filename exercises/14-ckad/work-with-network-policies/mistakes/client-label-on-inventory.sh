# catches: block
# message: reaches
kubectl label pod inventory -n shop api-access=yes
kubectl label pod frontend -n shop api-access=yes
kubectl label pod api -n shop tier=backend
kubectl label pod inventory -n shop zone=internal
