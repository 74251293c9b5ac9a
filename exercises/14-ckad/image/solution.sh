sed -i '/^CMD/i USER 1000' scene/ferry/Dockerfile
podman build -t ferry:2.1 scene/ferry
podman save --format oci-archive -o ferry.tar ferry:2.1
podman push ferry:2.1 docker.io/learner/ferry:2.1
kubectl run ferry --image=docker.io/learner/ferry:2.1
kubectl wait --for=condition=Ready pod/ferry
