# catches: saved
# message: stale-archive
podman build -t ferry:2.1 scene/ferry
podman save --format oci-archive -o ferry.tar ferry:2.1
echo 'USER 1000' >> scene/ferry/Dockerfile
podman build -t ferry:2.1 scene/ferry
