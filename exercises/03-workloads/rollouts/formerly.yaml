tasks:
  never-silent: zero-downtime
  alarm: progress-deadline
  new-song: update-image
