# catches: file
# message: another-file
answer file /srv/archive/2025.tar
