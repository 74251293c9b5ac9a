kubectl create configmap mailer --from-literal=SMTP_HOST=mail.example.com
kubectl set env deployment/mailer --from=configmap/mailer
kubectl patch deployment storefront -p '{"spec":{"template":{"spec":{"containers":[{"name":"storefront","image":"nginx:1.28"}]}}}}'
sleep 30
answer missing-variable smtp_host
answer has-failed No
