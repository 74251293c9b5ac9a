# catches: file
# message: wrong-file
answer file /srv/archive/2025.tar
