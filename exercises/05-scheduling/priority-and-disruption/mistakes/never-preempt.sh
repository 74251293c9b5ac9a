# catches: preempt
# message: not-running
kubectl create priorityclass business-critical --value=1000 --preemption-policy=Never
kubectl patch deployment payments -p '{"spec":{"template":{"spec":{"priorityClassName":"business-critical"}}}}'
