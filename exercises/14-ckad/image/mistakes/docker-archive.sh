# catches: saved
# message: other-format
sed -i '/^CMD/i USER 1000' scene/ferry/Dockerfile
podman build -t ferry:2.1 scene/ferry
podman save -o ferry.tar ferry:2.1
