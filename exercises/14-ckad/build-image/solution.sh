sed -i '/^CMD/i USER 1000' scene/status-page/Dockerfile
podman build -t status-page:2.1 scene/status-page
podman save --format oci-archive -o status-page.tar status-page:2.1
podman push status-page:2.1 docker.io/learner/status-page:2.1
kubectl run status-page --image=docker.io/learner/status-page:2.1
kubectl wait --for=condition=Ready pod/status-page
