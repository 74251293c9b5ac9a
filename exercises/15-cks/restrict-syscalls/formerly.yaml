ids: [cks/beehive]
tasks:
  filtered: seccomp
  powers: capabilities
