# catches: shines
# message: prints-else
cd scene/lighthouse
cat > Dockerfile <<END
FROM busybox:1.36
COPY page.txt /www/index.html
USER 1000
CMD ["httpd", "-f", "-p", "8080", "-h", "/www"]
END
podman build -t docker.io/learner/lighthouse .
podman push docker.io/learner/lighthouse
kubectl rollout restart deployment lighthouse
sleep 10
