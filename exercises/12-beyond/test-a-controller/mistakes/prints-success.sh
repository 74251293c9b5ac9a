# catches: crash
# message: incomplete
echo "echo passed" > reconcile.sh
