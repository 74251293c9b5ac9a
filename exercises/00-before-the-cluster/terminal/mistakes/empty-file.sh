# catches: list
# message: some-missing
touch node-2.txt
