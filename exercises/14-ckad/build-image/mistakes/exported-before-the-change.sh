# catches: export
# message: stale-archive
podman build -t status-page:2.1 scene/status-page
podman save --format oci-archive -o status-page.tar status-page:2.1
echo 'USER 1000' >> scene/status-page/Dockerfile
podman build -t status-page:2.1 scene/status-page
