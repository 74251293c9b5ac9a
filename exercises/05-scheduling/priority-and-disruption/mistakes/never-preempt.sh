# catches: tower
# message: no-tower
kubectl create priorityclass safety --value=1000 --preemption-policy=Never
kubectl patch deployment tower -p '{"spec":{"template":{"spec":{"priorityClassName":"safety"}}}}'
