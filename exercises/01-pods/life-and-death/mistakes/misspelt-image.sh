# catches: fix-image
# message: image-invalid
kubectl set image deployment/storefront storefront=ngnix:1.27
