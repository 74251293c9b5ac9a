kubectl create namespace tower
cat > values.yaml <<END
bells: 2
noon: "12"
END
helm upgrade --install bells scene/bells -n tower -f values.yaml --wait
helm template storm scene/bells -f values.yaml --set bells=5 > storm.yaml
