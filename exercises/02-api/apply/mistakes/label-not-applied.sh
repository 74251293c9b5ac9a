# catches: add-label
# message: not-applied
sed -i 's/^        app: checkout/&\n        team: payments/' scene/checkout.yaml
