# catches: signature
# message: not-verified
echo 'cosign verify --key cosign.key registry.example.com/web:1.0' > verify.sh
