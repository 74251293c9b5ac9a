# catches: scale-only
# message: permission-extra
kubectl create rolebinding otto-edits --clusterrole=edit --user=otto
