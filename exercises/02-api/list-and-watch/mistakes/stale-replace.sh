# catches: twigs
# message: no-twigs
kubectl replace -f scene/note.yaml
