# The image for the Job of `--emit-job`. Build it in a folder that has the tarball of `npm pack`.
FROM node:26-slim
COPY kubefold-0.12.0.tgz /tmp/
RUN npm install --global --no-audit --no-update-notifier /tmp/kubefold-0.12.0.tgz
# Without a working directory, `kubefold check .` would read the whole file system.
WORKDIR /work
# For `kubefold check` and `kubefold explore FILE`, the image needs your files at the same relative paths.
# Add `COPY --chown=1000:1000 . .` here, and list in .dockerignore whatever must not reach the registry.
# The user `node`. The kubelet can verify runAsNonRoot only for a numeric user.
USER 1000:1000
CMD ["kubefold", "--help"]
