ids: [cks/stage-door]
tasks:
  strangers: revoke
  prompter: grant
