sed -i 's/person: cook/person: cook, apron: "yes"/; s/labels: { app: kitchen/&, room: kitchen/; s/labels: { app: chest/&, gold: inside/' scene/people.yaml
kubectl apply -f scene/people.yaml
