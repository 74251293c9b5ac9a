apiVersion: kubefold/v1
kind: Check
metadata: {name: a}
spec:
  manifests:
  - app.yaml
  images: # Inferred from the manifests. Correct what is wrong.
  - {match: "registry.example.com/db:*", container: main, keepsData: true}
  # kubefold tries several behaviours for these images. To state how yours behave, fill that in, and remove any "# ".
  # - {match: "registry.example.com/web:*", startup: 10s, onSigterm: drain, request: {latency: 20ms}}
  traffic: # Set your own paths and rates.
  - {name: web, url: "http://web/", rate: 10/s}
  steps: # Replace the restart with your own release, such as `kubectl apply` or `helm upgrade`.
  - run: kubectl rollout restart deployment/web
  - {wait: rolledOut(), within: 15m}
  faults: # One in each run, at varying times. With NodeCrash, expect a recovery: some requests always fail.
    kinds: [PodDeletion, NodeDrain]
  expect: # Each condition is a CEL expression or a partial object.
  - always: failedRequests('web') == 0
  - eventually: ready
  - eventually: >-
      poddisruptionbudgets.all(b, b.status.disruptionsAllowed > 0 ||
      b.status.expectedPods + b.status.currentHealthy == 0 && b.status.conditions.all(c, c.reason != 'SyncFailed'))
    because: a PodDisruptionBudget that allows no eviction blocks every drain
