# catches: envelope
# message: inner
answer envelope 10.244.1.3
