echo 'USER 1000:1000' >> scene/status-page/Dockerfile
podman build -t status-page:2.1 scene/status-page
podman tag status-page:2.1 docker.io/learner/status-page:2.1
podman push docker.io/learner/status-page:2.1
podman save --format oci-archive -o status-page.tar docker.io/learner/status-page:2.1
kubectl run status-page --image=learner/status-page:2.1
kubectl wait --for=condition=Ready pod/status-page
