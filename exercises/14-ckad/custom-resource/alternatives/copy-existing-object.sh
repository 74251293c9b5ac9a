printf 'Lamp\nFoghorn' > kinds.txt
sed 's/north/south/; s/white/red/; s/flashes: 1/flashes: 3/; s/everySeconds: 5/everySeconds: 12/' scene/north.yaml | kubectl create -f -
sed 's/flashes: 1/flashes: 2/' scene/north.yaml | kubectl apply -f -
