printf 'BackupPolicy\nBackupLocation' > kinds.txt
sed 's/orders/payments/; s/standard/cold/; s/copies: 1/copies: 3/; s/everyHours: 5/everyHours: 12/' scene/orders.yaml | kubectl create -f -
sed 's/copies: 1/copies: 2/' scene/orders.yaml | kubectl apply -f -
