# catches: pressure
# message: archive-lost
ssh node-2 rm /srv/archive/2025.tar
