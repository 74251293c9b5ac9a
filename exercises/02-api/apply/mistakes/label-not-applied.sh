# catches: robes
# message: not-applied
sed -i 's/^        app: choir/&\n        robe: red/' scene/choir.yaml
