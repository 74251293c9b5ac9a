# catches: postman
# message: no-letterbox
kubectl run postman --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}'
