# catches: export
# message: wrong-format
sed -i '/^CMD/i USER 1000' scene/status-page/Dockerfile
podman build -t status-page:2.1 scene/status-page
podman save -o status-page.tar status-page:2.1
