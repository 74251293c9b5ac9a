# catches: its-name
# message: wrong-name
answer its-name till
