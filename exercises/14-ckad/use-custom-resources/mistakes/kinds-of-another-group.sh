# catches: kinds
# message: wrong-kinds
printf 'BackupLocation\nBackupPolicy\nDashboard\n' > kinds.txt
