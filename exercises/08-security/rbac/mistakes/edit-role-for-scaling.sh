# catches: caretaker
# message: more-than-scale
kubectl create rolebinding otto-edits --clusterrole=edit --user=otto
