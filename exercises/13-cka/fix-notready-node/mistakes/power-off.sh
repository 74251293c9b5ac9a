# catches: persistent
# message: not-enabled
poweroff node-2
