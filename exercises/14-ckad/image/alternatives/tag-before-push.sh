echo 'USER 1000:1000' >> scene/ferry/Dockerfile
podman build -t ferry:2.1 scene/ferry
podman tag ferry:2.1 docker.io/learner/ferry:2.1
podman push docker.io/learner/ferry:2.1
podman save --format oci-archive -o ferry.tar docker.io/learner/ferry:2.1
kubectl run ferry --image=learner/ferry:2.1
kubectl wait --for=condition=Ready pod/ferry
