# catches: twigs
# message: eggs-gone
sed -i '/resourceVersion/d' scene/note.yaml
kubectl replace -f scene/note.yaml
