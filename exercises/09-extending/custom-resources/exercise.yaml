id: extending/custom-resources
level: build
minutes: 25
world: { nodes: 1, seed: 45 }
scene:
  apply: [scene/parcels.yaml, scene/for-anna.yaml]
  verify:
    - { object: { resource: customresourcedefinitions.apiextensions.k8s.io, name: parcels.post.example.com } }
    - { object: { resource: parcels.post.example.com, name: for-anna } }
tasks:
  address:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: parcels.post.example.com, name: for-anna }, message: missing }
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { grams: 500 } }
          not: true
          contains: spec.to
          message: to-not-required
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { to: Ben, grams: 500 } }
          message: valid-rejected
  weight:
    mode: level
    weight: 2
    check:
      all:
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { to: Ben, grams: a lot } }
          not: true
          contains: spec.grams
          message: not-an-integer
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { to: Ben, grams: 0 } }
          not: true
          contains: spec.grams
          message: no-minimum
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { to: Ben, grams: 20001 } }
          not: true
          contains: spec.grams
          message: no-maximum
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { to: Ben, grams: 20000 } }
          message: valid-rejected
  express:
    mode: level
    needs: [weight]
    weight: 2
    check:
      all:
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { to: Ben, grams: 2001, express: true } }
          not: true
          contains: express
          message: no-express-rule
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { to: Ben, grams: 2000, express: true } }
          message: valid-rejected
        - admits: { apiVersion: post.example.com/v1, kind: Parcel, metadata: { name: trial }, spec: { to: Ben, grams: 9000 } }
          message: valid-rejected
  columns:
    mode: level
    check: { command: kubectl get parcels, contains: Anna, message: no-column }
