# catches: resume-version
# message: resume-version.now
answer resume-version now
