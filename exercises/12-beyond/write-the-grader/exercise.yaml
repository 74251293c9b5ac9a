id: beyond/write-the-grader
level: build
minutes: 25
world: { nodes: 1, seed: 61 }
scene:
  files:
    - scene/few/chess.yaml
    - scene/few/whale.yaml
    - scene/good/classic.yaml
    - scene/good/jazz.yaml
    - scene/good/news.yaml
    - scene/silent/echo.yaml
    - scene/silent/opera.yaml
    - scene/silent/sports.yaml
    - scene/stuck/thunder.yaml
    - scene/stuck/tower.yaml
  verify:
    - { command: ls scene, contains: "few\ngood\nsilent\nstuck" }
protect: true
tasks:
  silence:
    mode: level
    weight: 2
    check:
      all:
        - { finds: licence.yaml, in: scene/silent, runs: 1 }
        - { command: "grep -E '^[^#]*nginx:1[.]28\\b' licence.yaml", contains: "nginx:1.28", message: other-image }
  studios:
    mode: level
    weight: 2
    check: { finds: licence.yaml, in: scene/few, runs: 1 }
  arrives:
    mode: level
    weight: 2
    check: { finds: licence.yaml, in: scene/stuck, runs: 1 }
  fair:
    mode: level
    weight: 3
    check: { finds: licence.yaml, in: scene/good, not: true, runs: 1 }
