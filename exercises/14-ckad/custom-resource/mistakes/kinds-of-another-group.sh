# catches: kinds
# message: other-kinds
printf 'Foghorn\nGull\nLamp\n' > kinds.txt
