id: extending/custom-resources
level: build
minutes: 25
world: { nodes: 1, seed: 45 }
scene:
  apply: [scene/parcels.yaml, scene/order-1042.yaml]
  verify:
    - { object: { resource: customresourcedefinitions.apiextensions.k8s.io, name: parcels.shipping.example.com } }
    - { object: { resource: parcels.shipping.example.com, name: order-1042 } }
protect: true
tasks:
  recipient:
    keep:
      - { object: { resource: parcels.shipping.example.com, name: order-1042 }, paths: [spec.to, spec.grams] }
    mode: level
    weight: 2
    check:
      all:
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { grams: 500 } }
          not: true
          message: to-not-required
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 500 } }
          message: valid-rejected
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: 42, grams: 500 } }
          not: true
          message: not-a-string
  weight:
    mode: level
    weight: 2
    check:
      all:
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: a lot } }
          not: true
          message: not-an-integer
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 0 } }
          not: true
          message: no-minimum
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 20001 } }
          not: true
          message: no-maximum
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 20000 } }
          message: valid-rejected
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 1 } }
          message: valid-rejected
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 1.5 } }
          not: true
          message: not-an-integer
  express:
    mode: level
    weight: 2
    check:
      all:
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 2001, express: true } }
          not: true
          # The word may start a sentence.
          contains: xpress
          message: no-express-rule
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 2000, express: true } }
          message: valid-rejected
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 9000 } }
          message: valid-rejected
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 9000, express: false } }
          message: valid-rejected
        - admits: { apiVersion: shipping.example.com/v1, kind: Parcel, metadata: { name: grader-trial }, spec: { to: Ben, grams: 500, express: overnight } }
          not: true
          message: not-a-boolean
  columns:
    mode: level
    check: { command: "kubectl get parcels | grep -E ' Anna( |$)'", contains: Anna, message: no-column }
