# catches: fix-image
# message: image-invalid
kubectl set image pod -l app=storefront storefront=nginx:1.27
