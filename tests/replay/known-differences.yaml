# Every recorded item that kubefold does not reproduce, with the reason and the first difference.
# `node tests/replay/main.ts --update` rewrites everything but the reasons.

- area: api/apply
  id: apply/conflict-with-update-manager
  reason: The request races with a controller, which was at another stage in the recording.
  difference: 'step 1 (PATCH /apis/apps/v1/namespaces/sandbox/deployments/d?fieldManager=applier): metadata.managedFields: expected 2 items, got 3: [{"manager":"applier","operation":"Apply","apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:replicas":{}}}},{"manager":"creator","operation":"Update","apiVersion":"apps/v1","time":"$t","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},"f:app":{}}},"f:spec":{", [{"manager":"applier","operation":"Apply","apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:replicas":{}}}},{"manager":"creator","operation":"Update","apiVersion":"apps/v1","time":"2026-01-05T09:00:32Z","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},"f:app'

- area: api/apply
  id: apply/other-version
  reason: The request races with a controller, which was at another stage in the recording.
  difference: 'step 2 (PATCH /apis/autoscaling/v1/namespaces/sandbox/horizontalpodautoscalers/h?fieldManager=one): metadata.managedFields: expected 2 items, got 3: [{"manager":"one","operation":"Apply","apiVersion":"autoscaling/v1","time":"$t","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:minReplicas":{}}}},{"manager":"two","operation":"Apply","apiVersion":"autoscaling/v2","time":"$t","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:maxReplicas":{},"f:metri, [{"manager":"one","operation":"Apply","apiVersion":"autoscaling/v1","time":"2026-01-05T09:00:32Z","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:minReplicas":{}}}},{"manager":"two","operation":"Apply","apiVersion":"autoscaling/v2","time":"2026-01-05T09:00:32Z","fieldsType":"FieldsV1","fieldsV1":{"'

- area: api/controllers
  id: controllers/deployment-first-look
  reason: The request races with a controller, which was at another stage in the recording.
  difference: 'step 3 (wait): .items[0].metadata.resourceVersion: expected "$rv2", got "<rv>"'

- area: api/crd
  id: crd/conversion-webhook
  reason: The real server called the conversion webhook twice for one read, and kubefold calls it once.
  difference: 'step 6 (received): received: expected 2 items, got 1: [{"path":"/convert","query":{"timeout":"30s"},"review":{"kind":"ConversionReview","apiVersion":"apiextensions.k8s.io/v1","request":{"uid":"$uid4","desiredAPIVersion":"conv.example.com/v2","objects":[{"apiVersion":"conv.example.com/v1","kind":"Conv","metadata":{"creationTimestamp":"$t","generation":1, [{"path":"/convert","query":{"timeout":"30s"},"review":{"kind":"ConversionReview","apiVersion":"apiextensions.k8s.io/v1","request":{"uid":"<uid>","desiredAPIVersion":"conv.example.com/v2","objects":[{"apiVersion":"conv.example.com/v1","kind":"Conv","metadata":{"name":"'

- area: api/discovery
  id: discovery/openapi_v3
  reason: kubefold does not list the OpenAPI documents of non-resource paths, and its document hashes differ.
  difference: 'step 0 (GET /openapi/v3): .paths..well-known/openid-configuration: expected {"serverRelativeURL":"/openapi/v3/.well-known/openid-configuration?hash=<hex>"}, got nothing'

- area: api/fresh-cluster
  id: fresh-cluster/apiregistration.k8s.io_v1_apiservices
  reason: Concurrent writers wrote the objects in another order, so their resourceVersions are in another order.
  difference: 'step 0 (GET /apis/apiregistration.k8s.io/v1/apiservices): .items[1].metadata.resourceVersion: expected "$rv1", got "<rv>"'

- area: api/fresh-cluster
  id: fresh-cluster/coordination.k8s.io_v1_leases
  reason: Concurrent writers wrote the objects in another order, so their resourceVersions are in another order.
  difference: 'step 0 (GET /apis/coordination.k8s.io/v1/leases): .items[2].metadata.resourceVersion: expected "$rv3", got "<rv>"'

- area: api/fresh-cluster
  id: fresh-cluster/events.k8s.io_v1_events
  reason: Concurrent writers wrote the objects in another order, so their resourceVersions are in another order.
  difference: 'step 0 (GET /apis/events.k8s.io/v1/events): .items[1].metadata.resourceVersion: expected "$rv2", got "<rv>"'

- area: api/fresh-cluster
  id: fresh-cluster/flowcontrol.apiserver.k8s.io_v1_flowschemas
  reason: Concurrent writers wrote the objects in another order, so their resourceVersions are in another order.
  difference: 'step 0 (GET /apis/flowcontrol.apiserver.k8s.io/v1/flowschemas): .items[5].metadata.resourceVersion: expected "$rv9", got "<rv>"'

- area: api/fresh-cluster
  id: fresh-cluster/v1_componentstatuses
  reason: The recorded control plane reported unhealthy components.
  difference: 'step 0 (GET /api/v1/componentstatuses): .items[0].conditions[0].status: expected "False", got "True"'

- area: api/fresh-cluster
  id: fresh-cluster/v1_configmaps
  reason: Concurrent writers wrote the objects in another order, so their resourceVersions are in another order.
  difference: 'step 0 (GET /api/v1/configmaps): .items[2].metadata.resourceVersion: expected "$rv6", got "<rv>"'

- area: api/fresh-cluster
  id: fresh-cluster/v1_events
  reason: Concurrent writers wrote the objects in another order, so their resourceVersions are in another order.
  difference: 'step 0 (GET /api/v1/events): .items[1].metadata.resourceVersion: expected "$rv2", got "<rv>"'

- area: api/fresh-tables
  id: fresh-tables/certificates.k8s.io_v1_certificatesigningrequests
  reason: The column has the description of the v1beta1 field, which kubefold does not have.
  difference: "step 0 (GET /apis/certificates.k8s.io/v1/certificatesigningrequests?includeObject=None): .columnDefinitions[2].description: expected \"Requested signer for the request. It is a qualified name in the form: `scope-hostname.io/name`. If empty, it will be defaulted:\\n 1. If it's a kubelet client certificate, it is assigned\\n    \\\"kubernetes.io/kube-apiserver-client-kubelet\\\".\\n 2. If it's a kubelet serving certificate, it is assigned\\, got \"\""

- area: api/kinds
  id: kinds/resourceslice
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'step 1 (GET /apis/resource.k8s.io/v1/resourceslices/x-resourceslice?includeObject=None): .columnDefinitions[3].description: expected "Name is used to identify the pool. For node-local devices, this is often the node name, but this is not required. A field selector can be used to list only ResourceSlice objects belonging to a certain pool.\n\nIt must not be longer than 253 characters and must consist of one or more DNS sub-domains, got "Name is used to identify the pool. For node-local devices, this is often the node name, but this is not required.\n\nIt must not be longer than 253 characters and must consist of one or more DNS sub-domains separated by slashes. This field is immutable."'

- area: api/list
  id: list/continue-bad
  reason: The expired continue token was redacted in the recording, and the replayer has only valid ones.
  difference: 'step 5 (GET /api/v1/namespaces/sandbox/configmaps?continue=<continue>&limit=1): status: expected 410, got 200 {"kind":"ConfigMapList","apiVersion":"v1","metadata":{"resourceVersion":"<rv>","continue":"<token>","remainingItemCount":2},"items":[{"metadata":{"name":"b","labels":{"n":"b","set":"x"},"namespace":"sandbox","managedFields'

- area: api/list
  id: list/kinds-and-versions
  reason: The request races with a controller, which was at another stage in the recording.
  difference: 'step 1 (GET /apis/autoscaling/v1/namespaces/sandbox/horizontalpodautoscalers/h): .metadata.resourceVersion: expected "$rv1", got "<rv>"'

- area: api/services
  id: services/endpoint-slices
  reason: Concurrent writers wrote the objects in another order, so their resourceVersions are in another order.
  difference: 'step 13 (GET /apis/discovery.k8s.io/v1/namespaces/sandbox/endpointslices?labelSelector=kubernetes.io/service-name%3Dnamed): .items[1].metadata.resourceVersion: expected "$rv11", got "<rv>"'

- area: api/storage
  id: storage/resize
  reason: The request races with a controller, which was at another stage in the recording.
  difference: 'step 4 (wait): status.conditions: expected [{"type":"Unused","status":"True","lastProbeTime":null,"lastTransitionTime":"$t","reason":"NoPodsUsingPVC","message":"No pods are currently referencing this PVC"}], got nothing'

- area: api/storage
  id: storage/static-binding
  reason: The request races with a controller, which was at another stage in the recording.
  difference: 'step 7 (wait): .metadata.managedFields[0].manager: expected "recorder", got "kube-controller-manager"'

- area: controllers/eps
  id: eps-over-100
  reason: The ReplicaSet controller deletes the Pods in another order than the recorded one. The cause is not known.
  difference: "replicaset-controller at 19.824, delete pods x-<suffix>: delete pods x-<suffix> comes first"

- area: controllers/hpa
  id: hpa-ambiguous
  reason: The Pods were created during the first real sync, after its check for other autoscalers. A sync of kubefold reads the Pods once.
  difference: 'horizontal-pod-autoscaler at 0.393, update horizontalpodautoscalers/status web2: status.currentMetrics: null instead of [{"type":""}]'

- area: controllers/leader
  id: leader-election
  reason: The scenario has no controller writes to compare, which the replayer counts as a failure.
  difference: contains no controller writes

- area: controllers/node
  id: node-ipam
  reason: The Node came and went between two passes of the real controller, which are 5 seconds apart. kubefold registers a Node at once.
  difference: "node-controller Event 1 times instead of 0: node-controller: Node/demo-2 Normal RegisteredNode: Node demo-2 event: Registered Node demo-2 in Controller"

- area: kubectl/offline-arguments
  id: "arguments: kubectl kuberc"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stderr line 1: "Preferences of kubectl itself: defaults of flags, and aliases." instead of "Manage user preferences (kuberc) file."'

- area: kubectl/offline-arguments
  id: "arguments: kubectl options foo"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 4: "\tThe user or ServiceAccount to impersonate." instead of "\tUsername to impersonate for the operation. User could be a regular user or a service account in a namespace."'

- area: kubectl/offline-arguments
  id: "arguments: kubectl plugin"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stderr line 1: "A plugin is any program called kubectl-NAME on the PATH; it runs as `kubectl NAME`." instead of "Provides utilities for interacting with plugins."'

- area: kubectl/offline-arguments
  id: "arguments: kubectl set"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stderr line 1: "Update images, environment variables, resources and other fields of existing objects." instead of "Configure application resources."'

- area: kubectl/offline-completion
  id: "completion: KUBECONFIG=kube/config kubectl __complete --user ''"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 1: "mia" instead of "noah"'

- area: kubectl/offline-completion
  id: "completion: KUBECONFIG=kube/config kubectl __complete config delete-user ''"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 1: "mia" instead of "noah"'

- area: kubectl/offline-completion
  id: "completion: KUBECONFIG=kube/config kubectl __complete config rename-context ''"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 1: "dev" instead of "robots"'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete --con"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--context\tThe context of the kubeconfig to use." instead of "--context\tThe name of the kubeconfig context to use"'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete apply --val"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--validate\tHow to treat unknown and duplicate fields: \"strict\" (or true) rejects, \"warn\" warns, \"ignore\" (or false) drops them." instead of "--validate\tMust be one of: strict (or true), warn, ignore (or false). \"true\" or \"strict\" will use a schema to validate the input and fail the request if invalid. It will perform server side validation if ServerSideFieldValidation is enabled on the api-server, but will fall back to less reliable client-side validation if not. \"warn\" will warn about unknown or duplicate fields without blocking the request if server-side field validation is enabled on the API server, and behave as \"ignore\" otherwise. \"false\" or \"ignore\" will not perform any schema validation, silently dropping any unknown or duplicate fields."'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete config view -"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--as\tThe user or ServiceAccount to impersonate." instead of "--as\tUsername to impersonate for the operation. User could be a regular user or a service account in a namespace."'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete delete --cas"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--cascade\tCascading deletion policy for dependents: background, orphan or foreground." instead of "--cascade\tMust be \"background\", \"orphan\", or \"foreground\". Selects the deletion cascading strategy for the dependents (e.g. Pods created by a ReplicationController). Defaults to background."'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete events --for"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--for\tOnly the Events of this object: TYPE/NAME." instead of "--for\tFilter events to only those pertaining to the specified resource."'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete get pods -"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--as\tThe user or ServiceAccount to impersonate." instead of "--as\tUsername to impersonate for the operation. User could be a regular user or a service account in a namespace."'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete get pods --sort"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: "stdout line 1: \"--sort-by\\tSort by a field, such as '{.metadata.name}'.\" instead of \"--sort-by\\tIf non-empty, sort list types using this field specification.  The field specification is expressed as a JSONPath expression (e.g. '{.metadata.name}'). The field in the API resource specified by this JSONPath expression must be an integer or a string.\""

- area: kubectl/offline-completion
  id: "completion: kubectl __complete kuberc set --"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: "stdout line 1: \"--section\\tdefaults or aliases.\" instead of \"--section\\tSection to modify: 'defaults', 'aliases', or 'credentialplugin'\""

- area: kubectl/offline-completion
  id: "completion: kubectl __complete rollout history --rev"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--revision\tShow the details of this revision." instead of "--revision\tSee the details, including podTemplate of the revision specified"'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete run --re"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: "stdout line 1: \"--request-timeout\\tThe timeout of a single request, such as 1s, 2m or 3h; 0 means no timeout.\" instead of \"--request-timeout\\tThe length of time to wait before giving up on a single server request. Non-zero values should contain a corresponding time unit (e.g. 1s, 2m, 3h). A value of zero means don't timeout requests.\""

- area: kubectl/offline-completion
  id: "completion: kubectl __complete scale ''"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--replicas\tThe desired number of replicas." instead of "--replicas\tThe new desired number of replicas. Required."'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete version -"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: 'stdout line 1: "--as\tThe user or ServiceAccount to impersonate." instead of "--as\tUsername to impersonate for the operation. User could be a regular user or a service account in a namespace."'

- area: kubectl/offline-completion
  id: "completion: kubectl __complete version --o"
  reason: The output contains flag descriptions, which kubefold words differently.
  difference: "stdout line 1: \"--output\\tPrint as 'yaml' or 'json'.\" instead of \"--output\\tOne of 'yaml' or 'json'.\""

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config delete-cluster"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 4: "  kubectl config delete-cluster old" instead of "  # Delete the minikube cluster"'

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config delete-context"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 4: "  kubectl config delete-context old" instead of "  # Delete the context for the minikube cluster"'

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config rename-context dev"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 1: "Rename a context from the kubeconfig file." instead of "Renames a context from the kubeconfig file."'

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config set"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 3: "Examples:" instead of " PROPERTY_NAME is a dot delimited name where each token represents either an attribute name or a map key.  Map keys may not contain dots."'

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config set clusters.new.server"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 3: "Examples:" instead of " PROPERTY_NAME is a dot delimited name where each token represents either an attribute name or a map key.  Map keys may not contain dots."'

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config set-cluster"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 3: "Examples:" instead of " Specifying a name that already exists will merge new fields on top of existing values for those fields."'

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config set-credentials u5 --exec-env=nonsense"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 3: "Examples:" instead of " Specifying a name that already exists will merge new fields on top of existing values."'

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config unset"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 3: "Examples:" instead of " PROPERTY_NAME is a dot delimited name where each token represents either an attribute name or a map key.  Map keys may not contain dots."'

- area: kubectl/offline-config
  id: "config: export KUBECONFIG=$PWD/kube/config; kubectl config use-context a b"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 7: "  kubectl config use-context staging" instead of "  # Use the context for the minikube cluster"'

- area: kubectl/offline-create-errors
  id: "create-errors: kubectl create secret"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stderr line 1: "Create a Secret: generic for arbitrary data, docker-registry for image pull credentials, tls for a certificate and its key." instead of "Create a secret with specified type."'

- area: kubectl/offline-misc
  id: "misc: kubectl completion bash | head -3"
  reason: kubefold has its own completion scripts.
  difference: 'stdout line 1: "__start_kubectl() {" instead of ""'

- area: kubectl/offline-misc
  id: "misc: kubectl completion fish | head -3"
  reason: kubefold has its own completion scripts.
  difference: "stdout line 1: \"complete -c kubectl -f -a '(kubectl __completeNoDesc (commandline -opc)[2..] (commandline -ct) 2>/dev/null | grep -v \\\"^:\\\")'\" instead of \"\""

- area: kubectl/offline-misc
  id: "misc: kubectl completion powershell | head -3"
  reason: kubefold has its own completion scripts.
  difference: 'stdout line 1: "Register-ArgumentCompleter -CommandName kubectl -ScriptBlock {" instead of ""'

- area: kubectl/offline-misc
  id: "misc: kubectl options"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 4: "\tThe user or ServiceAccount to impersonate." instead of "\tUsername to impersonate for the operation. User could be a regular user or a service account in a namespace."'

- area: kubectl/offline-misc
  id: "misc: PATH=$PWD/plugins:$PATH kubectl get --help | head -3"
  reason: The output contains help text, which kubefold words differently.
  difference: 'stdout line 1: "Print objects as a table, or in another format with -o. Select them by type, name or selector." instead of "Display one or many resources."'

- area: kubectl/sessions
  id: "session: apply-basics 13: kubectl apply -f app/deployment.yaml -o yaml"
  reason: The command races with a rollout, which was at another stage. A second real run differed too.
  difference: 'stdout line 68: "  updatedReplicas: 2" instead of "  updatedReplicas: 3"'

- area: kubectl/sessions
  id: "session: apply-server 25: kubectl apply --server-side -f app/wrong-fields.yaml --validate=ignore"
  reason: The manifest has two errors. kubefold reports both, and the real server reported one.
  difference: 'stderr line 1: "Error from server: failed to create typed patch object (apply-server/wrong; /v1, Kind=ConfigMap): errors:" instead of "Error from server: failed to create typed patch object (apply-server/wrong; /v1, Kind=ConfigMap): .datta: field not declared in schema"'

- area: kubectl/sessions
  id: "session: auth 69: kubectl auth reconcile -f app/rolebinding.yaml"
  reason: The real kubectl panics. kubefold prints an error instead.
  difference: 'stderr line 1: "error: resource name may not be empty" instead of "panic: runtime error: invalid memory address or nil pointer dereference"'

- area: kubectl/sessions
  id: "session: auth 70: kubectl auth reconcile -f app/rolebinding.yaml"
  reason: The real kubectl panics. kubefold prints an error instead.
  difference: 'stderr line 1: "error: resource name may not be empty" instead of "panic: runtime error: invalid memory address or nil pointer dereference"'

- area: kubectl/sessions
  id: "session: auth 72: kubectl auth reconcile --remove-extra-subjects -f -"
  reason: The real kubectl panics. kubefold prints an error instead.
  difference: 'stderr line 1: "error: resource name may not be empty" instead of "panic: runtime error: invalid memory address or nil pointer dereference"'

- area: kubectl/sessions
  id: "session: delete 35: kubectl delete pod s --timeout=2s"
  reason: The real kubectl logged a client-go message about its closed connection, which kubefold does not model.
  difference: 'stderr line 1: "error: timed out waiting for the condition on pods/s" instead of "E<TIME> <PID> reflector.go:227] \"Failed to watch\" err=\"context deadline exceeded\" reflector=\"pkg/mod/k8s.io/client-go@v0.37.3/tools/cache/reflector.go:343\" type=\"*unstructured.Unstructured\""'

- area: kubectl/sessions
  id: "session: delete 86: kubectl delete cm fin --timeout=1s"
  reason: The real kubectl logged a client-go message about its closed connection, which kubefold does not model.
  difference: 'stderr line 1: "error: timed out waiting for the condition on configmaps/fin" instead of "I<TIME> <PID> reflector.go:664] \"Warning: watch ended with error\" reflector=\"pkg/mod/k8s.io/client-go@v0.37.3/tools/cache/reflector.go:343\" type=\"*unstructured.Unstructured\" err=\"very short watch: pkg/mod/k8s.io/client-go@v0.37.3/tools/cache/reflector.go:343: Unexpected watch close - watch lasted less than a second and no items received\""'

- area: kubectl/sessions
  id: "session: describe-cluster 7: kubectl describe ns kf-team"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 17: " Container  cpu       -    -    100m             100m           -" instead of " Container  memory    -    1Gi  1Gi              1Gi            -"'

- area: kubectl/sessions
  id: "session: describe-cluster 22: kubectl describe componentstatuses"
  reason: The real server lists ComponentStatuses in random order, and the recorded components were unhealthy.
  difference: 'stdout line 7: "  Message:  ok" instead of "  Message:  Get \"https://127.0.0.1:10259/healthz\": dial tcp 127.0.0.1:10259: connect: connection refused"'

- area: kubectl/sessions
  id: "session: describe-crd 13: kubectl get tr -o wide"
  reason: The age is measured from a fixed date, and the simulated clock is not at the day of the recording.
  difference: 'stdout line 2: "old     oak       20       24y       big" instead of "old     oak       20       25y       big"'

- area: kubectl/sessions
  id: "session: describe-crd 20: kubectl apply -f -"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stderr line 2: "* spec.height: Invalid value: 99: spec.height in body should be less than or equal to 50" instead of "* spec.species: Unsupported value: \"palm\": supported values: \"oak\", \"elm\", \"ash\""'

- area: kubectl/sessions
  id: "session: describe-hpa 9: kubectl describe hpa web"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 17: "  ScalingActive  False   AmbiguousSelector  pods by selector app=web are controlled by more than one HPA (e.g. [describe-hpa/all describe-hpa/web])" instead of "  ScalingActive  False   AmbiguousSelector  pods by selector app=web are controlled by more than one HPA (e.g. [describe-hpa/web describe-hpa/all])"'

- area: kubectl/sessions
  id: "session: describe-hpa 16: kubectl describe hpa all"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 51: "  Warning  AmbiguousSelector                 7s    horizontal-pod-autoscaler  pods by selector app=web are controlled by more than one HPA (e.g. [describe-hpa/web describe-hpa/all])" instead of "  Warning  AmbiguousSelector                 ~s (x~ over ~~s)  horizontal-pod-autoscaler  pods by selector app=web are controlled by more than one HPA (e.g. [describe-hpa/web describe-hpa/all])"'

- area: kubectl/sessions
  id: "session: describe-hpa 17: kubectl get hpa web -o yaml"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 37: "    message: pods by selector app=web are controlled by more than one HPA (e.g. [describe-hpa/all" instead of "    message: pods by selector app=web are controlled by more than one HPA (e.g. [describe-hpa/web"'

- area: kubectl/sessions
  id: "session: describe-pod-full 5: kubectl describe pod full"
  reason: kubefold emits no SuccessfulAttachVolume Events for in-tree iSCSI and Fibre Channel volumes.
  difference: 'stdout line 341: "Events:                       <none>" instead of "Events:"'

- area: kubectl/sessions
  id: "session: describe-pod-full 9: kubectl describe pod full"
  reason: kubefold emits no SuccessfulAttachVolume Events for in-tree iSCSI and Fibre Channel volumes.
  difference: 'stdout line 336: "Events:                       <none>" instead of "Events:"'

- area: kubectl/sessions
  id: "session: describe-pod-full 11: kubectl describe pod full"
  reason: kubefold emits no SuccessfulAttachVolume Events for in-tree iSCSI and Fibre Channel volumes.
  difference: 'stdout line 343: "Events:                       <none>" instead of "Events:"'

- area: kubectl/sessions
  id: "session: describe-pods 42: kubectl describe pods | head -40"
  reason: The real kubectl ended when head closed the pipe. kubefold finishes its requests.
  difference: "request 4: GET /api/v1/namespaces/describe-pods/pods/evicted instead of (none)"

- area: kubectl/sessions
  id: "session: describe-services 18: kubectl describe svc full"
  reason: The health check node port is random, and the recording has no placeholder for it.
  difference: 'stdout line 24: "HealthCheck NodePort:        30471" instead of "HealthCheck NodePort:        30411"'

- area: kubectl/sessions
  id: "session: describe-workloads 11: kubectl describe sts db"
  reason: The real controller lost a race and emitted an Event about the write conflict.
  difference: 'stdout line 44: "" instead of "  Warning  FailedUpdate      ~~s   statefulset-controller  Update Pod db-1 in StatefulSet db failed error: could not update claim data-db-1 for delete policy ownerRefs: Operation cannot be fulfilled on persistentvolumeclaims \"data-db-1\": the object has been modified; please apply your changes to the latest version and try again"'

- area: kubectl/sessions
  id: "session: describe-workloads 30: kubectl describe ds agent"
  reason: A generated name is random, so another Pod sorts first or is chosen than in the recording.
  difference: 'stdout line 33: "  Normal  SuccessfulDelete  3s    daemonset-controller  Deleted pod: agent-<suffix>" instead of "  Normal  SuccessfulDelete  ~s    daemonset-controller  Deleted pod: agent-{s1.}"'

- area: kubectl/sessions
  id: "session: describe-workloads 33: kubectl describe all"
  reason: The recording machine was slow, so a Deployment's progress deadline had passed.
  difference: 'stdout line 1033: "  Progressing    True    ReplicaSetUpdated" instead of "  Progressing    False   ProgressDeadlineExceeded"'

- area: kubectl/sessions
  id: "session: diff 20: kubectl diff -f app/deployment-v2.yaml --show-managed-fields"
  reason: The real diff reorders the managedFields entries, which are sorted by time. In kubefold they keep their order.
  difference: 'stdout line 4: "@@ -6,9 +6,10 @@" instead of "@@ -6,20 +6,57 @@"'

- area: kubectl/sessions
  id: "session: discovery 32: kubectl get --raw /openapi/v3 | head -c 200"
  reason: kubefold does not list the OpenAPI documents of non-resource paths, and its document hashes differ.
  difference: 'stdout line 1: "{\"paths\":{\"api/v1\":{\"serverRelativeURL\":\"/openapi/v3/api/v1?hash=<hex>\"},\"apis/admissionregistration.k8s.io/v1\":{\"serverRelativeURL\":\"/openap" instead of "{\"paths\":{\".well-known/openid-configuration\":{\"serverRelativeURL\":\"/openapi/v3/.well-known/openid-configuration?hash=<hex>"'

- area: kubectl/sessions
  id: "session: drain 8: kubectl drain node-1 --dry-run=server --ignore-daemonsets --force --delete-emptydir-data"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stderr line 1: "Warning: ignoring DaemonSet-managed Pods: drain/agent-<suffix>; deleting Pods that declare no controller: drain/lone, drain/scratch" instead of "Warning: deleting Pods that declare no controller: drain/lone, drain/scratch; ignoring DaemonSet-managed Pods: drain/agent-{s1.}"'

- area: kubectl/sessions
  id: "session: drain 9: kubectl drain node-1"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stderr line 1: "error: unable to drain node \"node-1\" due to error: [cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): drain/agent-<suffix>, cannot delete Pods that declare no controller (use --force to override): drain/lone, cannot delete Pods with local storage (use --delete-emptydir-data to override): drain/scratch], continuing command..." instead of "error: unable to drain node \"node-1\" due to error: [cannot delete Pods with local storage (use --delete-emptydir-data to override): drain/scratch, cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): drain/agent-{s1.}, cannot delete Pods that declare no controller (use --force to override): drain/lone], continuing command..."'

- area: kubectl/sessions
  id: "session: drain 18: kubectl drain node-1 --ignore-daemonsets --force --delete-emptydir-data"
  reason: The real kubectl evicts Pods concurrently, so the order is random.
  difference: 'stdout line 2: "evicting pod drain/done" instead of "evicting pod drain/scratch"'

- area: kubectl/sessions
  id: "session: drain 25: kubectl drain node-2 --ignore-daemonsets --timeout=7s"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stderr line 1: "Warning: ignoring DaemonSet-managed Pods: drain/agent-<suffix>" instead of "Warning: ignoring DaemonSet-managed Pods: drain/agent-{s3.}"'

- area: kubectl/sessions
  id: "session: drain 28: kubectl drain node-2 --ignore-daemonsets --disable-eviction --timeout=7s"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stderr line 1: "Warning: ignoring DaemonSet-managed Pods: drain/agent-<suffix>" instead of "Warning: ignoring DaemonSet-managed Pods: drain/agent-{s3.}"'

- area: kubectl/sessions
  id: "session: drain 30: kubectl get pods -o wide"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stdout line 6: "web-69c6f74b8b-<suffix>   1/1     Running   0          30s   10.244.13.4   node-3   <none>           <none>" instead of "web-69c6f74b8b-{s6.}   1/1     Running   0          ~~s   10.244.13.31   node-3   <none>           <none>"'

- area: kubectl/sessions
  id: "session: drain 36: kubectl drain node-3 --ignore-daemonsets --timeout=5s"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stderr line 1: "Warning: ignoring DaemonSet-managed Pods: drain/agent-<suffix>" instead of "Warning: ignoring DaemonSet-managed Pods: drain/agent-{s4.}"'

- area: kubectl/sessions
  id: "session: drain 37: kubectl drain node-3 --ignore-daemonsets --timeout=5s --grace-period=0 --skip-wait-for-delete-timeout=1"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stderr line 1: "Warning: ignoring DaemonSet-managed Pods: drain/agent-<suffix>" instead of "Warning: ignoring DaemonSet-managed Pods: drain/agent-{s4.}"'

- area: kubectl/sessions
  id: "session: drain 38: kubectl drain node-3 --ignore-daemonsets --grace-period=0 --disable-eviction --timeout=3s"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stderr line 1: "Warning: ignoring DaemonSet-managed Pods: drain/agent-<suffix>" instead of "Warning: ignoring DaemonSet-managed Pods: drain/agent-{s4.}"'

- area: kubectl/sessions
  id: "session: drain 41: kubectl drain -l kubernetes.io/hostname=node-3 --ignore-daemonsets"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stderr line 1: "Warning: ignoring DaemonSet-managed Pods: drain/agent-<suffix>" instead of "Warning: ignoring DaemonSet-managed Pods: drain/agent-{s4.}"'

- area: kubectl/sessions
  id: "session: drain 42: kubectl drain node-2 node-3 --ignore-daemonsets --dry-run=client"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stderr line 1: "Warning: ignoring DaemonSet-managed Pods: drain/agent-<suffix>" instead of "Warning: ignoring DaemonSet-managed Pods: drain/agent-{s3.}"'

- area: kubectl/sessions
  id: "session: drain 46: kubectl drain node-1 --ignore-daemonsets --chunk-size=1 --dry-run=client"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stdout line 2: "node/node-1 drained (dry run)" instead of "evicting pod drain/web-69c6f74b8b-{s8.} (dry run)"'

- area: kubectl/sessions
  id: "session: explain 4: kubectl explain pod.spec"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 68: "    kubefold does not model the description of this part of the API." instead of "    evictionResponders reference responders that react to Evictions based on"'

- area: kubectl/sessions
  id: "session: explain 8: kubectl explain pod.spec.containers.livenessProbe.httpGet"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 28: "    kubefold does not model the description of this part of the API." instead of "    Protocol selects the wire protocol for the probe connection. Nil defaults to"'

- area: kubectl/sessions
  id: "session: explain 10: kubectl explain pod.spec.containers.resources.limits"
  reason: kubefold has no description of the Quantity type.
  difference: 'stdout line 10: "    " instead of "    Quantity is a fixed-point representation of a number. It provides convenient"'

- area: kubectl/sessions
  id: "session: explain 12: kubectl explain pod.spec.volumes.configMap.items"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 35: "    kubefold does not model the description of this part of the API." instead of "    user is Optional: The owner UID of the created file. If specified, the"'

- area: kubectl/sessions
  id: "session: explain 16: kubectl explain pod.spec.securityContext"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 90: "    are always re-labelled recursively. \"MountOption\" value is allowed only when" instead of "    are always re-labelled recursively."'

- area: kubectl/sessions
  id: "session: explain 17: kubectl explain pod.status"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 187: "    kubefold does not model the description of this part of the API." instead of "    volumeHealth contains node-reported health for each volume the pod is using."'

- area: kubectl/sessions
  id: "session: explain-more 12: kubectl explain job.spec"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 139: "    kubefold does not model the description of this part of the API." instead of "    scheduling defines the Workload-aware Scheduling configuration for this Job."'

- area: kubectl/sessions
  id: "session: explain-more 21: kubectl explain ing"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: "stdout line 25: \"    Standard object's metadata. More info:\" instead of \"    metadata is the standard object metadata. More info:\""

- area: kubectl/sessions
  id: "session: explain-more 23: kubectl explain ingressclass"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: "stdout line 26: \"    Standard object's metadata. More info:\" instead of \"    metadata is the standard object metadata. More info:\""

- area: kubectl/sessions
  id: "session: explain-more 26: kubectl explain cm"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 19: "    Using this field will require 1.10+ apiserver and kubelet." instead of "    Using this field will require 1.10+ apiserver and kubelet. Note: BinaryData"'

- area: kubectl/sessions
  id: "session: explain-more 28: kubectl explain cm.binaryData"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 12: "    Using this field will require 1.10+ apiserver and kubelet." instead of "    Using this field will require 1.10+ apiserver and kubelet. Note: BinaryData"'

- area: kubectl/sessions
  id: "session: explain-more 33: kubectl explain pvc.spec"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 25: "    contents of the specified data source. When the AnyVolumeDataSource feature" instead of "    contents of the specified data source. dataSource contents will be copied to"'

- area: kubectl/sessions
  id: "session: explain-more 36: kubectl explain sc"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: "stdout line 36: \"    Standard object's metadata. More info:\" instead of \"    metadata is the standard object metadata. More info:\""

- area: kubectl/sessions
  id: "session: explain-more 39: kubectl explain node.status.nodeInfo"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 46: "    kubefold does not model the description of this part of the API." instead of "    Whether the node is running in a user namespace."'

- area: kubectl/sessions
  id: "session: explain-more 45: kubectl explain pdb.spec"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 9: "    Specification of the desired behavior of the PodDisruptionBudget." instead of "    spec is the specification of the desired behavior of the"'

- area: kubectl/sessions
  id: "session: explain-more 46: kubectl explain role"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: "stdout line 23: \"    Standard object's metadata.\" instead of \"    metadata is the standard object's metadata.\""

- area: kubectl/sessions
  id: "session: explain-more 47: kubectl explain role.rules"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 9: "    Rules holds all the PolicyRules for this Role" instead of "    rules holds all the PolicyRules for this Role"'

- area: kubectl/sessions
  id: "session: explain-more 48: kubectl explain clusterrole"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 11: "    AggregationRule is an optional field that describes how to build the Rules" instead of "    aggregationRule is an optional field that describes how to build the Rules"'

- area: kubectl/sessions
  id: "session: explain-more 49: kubectl explain rolebinding.subjects"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 9: "    Subjects holds references to the objects the role applies to." instead of "    subjects holds references to the objects the role applies to."'

- area: kubectl/sessions
  id: "session: explain-more 50: kubectl explain priorityclass"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: "stdout line 35: \"    Standard object's metadata. More info:\" instead of \"    metadata is the standard object metadata. More info:\""

- area: kubectl/sessions
  id: "session: explain-more 53: kubectl explain lease"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 22: "    More info:" instead of "    metadata is the standard object metadata. More info:"'

- area: kubectl/sessions
  id: "session: explain-more 59: kubectl explain runtimeclass"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 38: "    More info:" instead of "    metadata is the standard object metadata. More info:"'

- area: kubectl/sessions
  id: "session: explain-more 65: kubectl explain ipaddress"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: "stdout line 30: \"    Standard object's metadata. More info:\" instead of \"    metadata is the standard object metadata. More info:\""

- area: kubectl/sessions
  id: "session: explain-more 66: kubectl explain servicecidr.spec"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 16: "    CIDRs defines the IP blocks in CIDR notation (e.g. \"192.168.0.0/24\" or" instead of "    cidrs defines the IP blocks in CIDR notation (e.g. \"192.168.0.0/24\" or"'

- area: kubectl/sessions
  id: "session: explain-more 67: kubectl explain volumeattributesclass"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 19: "    Name of the CSI driver This field is immutable." instead of "    driverName is the name of the CSI driver This field is immutable."'

- area: kubectl/sessions
  id: "session: explain-more 68: kubectl explain csidriver.spec"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 82: "    PreventPodSchedulingIfMissing indicates that the CSI driver wants to prevent" instead of "    preventPodSchedulingIfMissing indicates that the CSI driver wants to prevent"'

- area: kubectl/sessions
  id: "session: explain-more 69: kubectl explain hpa --api-version=autoscaling/v1"
  reason: The descriptions come from the package kubernetes-models, which does not have v1.37 yet.
  difference: 'stdout line 22: "    Standard object metadata. More info:" instead of "    metadata is the standard object metadata. More info:"'

- area: kubectl/sessions
  id: "session: get-more 27: kubectl get --raw=/metrics | head -3"
  reason: kubefold serves only some of the API server's metrics.
  difference: 'stdout line 1: "# HELP aggregator_unavailable_apiservice [ALPHA] Gauge of APIServices which are marked as unavailable broken down by APIService name." instead of "# HELP aggregator_discovery_aggregation_count_total [ALPHA] Counter of number of times discovery was aggregated"'

- area: kubectl/sessions
  id: "session: get-outputs 22: kubectl get cm --no-headers"
  reason: The age depends on the speed of the recording machine, and the recording has no placeholder for it.
  difference: 'stdout line 1: "kube-root-ca.crt   1     11s" instead of "kube-root-ca.crt   1     21s"'

- area: kubectl/sessions
  id: "session: get-outputs 50: kubectl get componentstatuses"
  reason: The recorded control plane reported unhealthy components.
  difference: 'stdout line 1: "NAME                 STATUS    MESSAGE   ERROR" instead of "NAME                 STATUS      MESSAGE                                                                                        ERROR"'

- area: kubectl/sessions
  id: "session: get-outputs 55: kubectl get leases -n kube-system -o custom-columns=N:.metadata.name"
  reason: The name derives from the host name of the recording machine.
  difference: 'stdout line 2: "apiserver-s2bgmziuyb2qrwpoihfaumwpf4" instead of "apiserver-wlv32tlttr4jl3gtroqexyxapa"'

- area: kubectl/sessions
  id: "session: get-select 23: kubectl get pods -Ltier --no-headers"
  reason: The age depends on the speed of the recording machine, and the recording has no placeholder for it.
  difference: 'stdout line 1: "a     1/1   Running   0     10s   front" instead of "a     1/1   Running   0     20s   front"'

- area: kubectl/sessions
  id: "session: kuberc 74: kubectl __complete config use-context ''"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 1: "alice@kubernetes" instead of "bob@kubernetes"'

- area: kubectl/sessions
  id: "session: label 20: kubectl label cm a --list"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 1: "all=yes" instead of "sel=yes"'

- area: kubectl/sessions
  id: "session: label 21: kubectl label cm a b --list"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 2: " all=yes" instead of " sel=yes"'

- area: kubectl/sessions
  id: "session: label 22: kubectl label cm a k=v --list"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stdout line 1: "all=yes" instead of "sel=yes"'

- area: kubectl/sessions
  id: "session: namespaces 20: kubectl delete ns kf-fin --timeout=2s"
  reason: The real kubectl logged a client-go message about its closed connection, which kubefold does not model.
  difference: 'stderr line 1: "error: timed out waiting for the condition on namespaces/kf-fin" instead of "E<TIME> <PID> reflector.go:227] \"Failed to watch\" err=\"context deadline exceeded\" reflector=\"pkg/mod/k8s.io/client-go@v0.37.3/tools/cache/reflector.go:343\" type=\"*unstructured.Unstructured\""'

- area: kubectl/sessions
  id: "session: no-kubelet 13: kubectl logs box --all-containers --prefix"
  reason: Upstream iterates over a Go map, so the order is random.
  difference: 'stderr line 1: "Error from server: Get \"https://172.18.0.11:10250/containerLogs/no-kubelet/box/prepare\": dial tcp 172.18.0.11:10250: connect: connection refused" instead of "Error from server: Get \"https://172.18.0.11:10250/containerLogs/no-kubelet/box/main\": dial tcp 172.18.0.11:10250: connect: connection refused"'

- area: kubectl/sessions
  id: "session: no-kubelet 15: kubectl logs box -f --tail=5"
  reason: The number of retries before the interruption depends on the speed of the recording machine.
  difference: 'stderr line 9: "Get \"https://172.18.0.11:10250/containerLogs/no-kubelet/box/main?follow=true&tailLines=5\": dial tcp 172.18.0.11:10250: connect: connection refused" instead of ""'

- area: kubectl/sessions
  id: "session: no-kubelet 47: kubectl cp cm/notes.txt box:/tmp/x"
  reason: The real kubectl logged a client-go message about its closed connection, which kubefold does not model.
  difference: 'stderr line 2: "error: Internal error occurred: error sending request: Post \"https://172.18.0.11:10250/exec/no-kubelet/box/main?command=tar&command=-xmf&command=-&command=-C&command=%2Ftmp&error=1&input=1&output=1\": dial tcp 172.18.0.11:10250: connect: connection refused" instead of "E<TIME> <PID> v2.go:130] \"Waiting for server to close stdin failed\" err=\"next reader: read tcp 172.18.0.2:53108->172.18.0.2:6443: read: connection reset by peer\""'

- area: kubectl/sessions
  id: "session: no-kubelet 51: kubectl cp cm/notes.txt no-kubelet/box:/tmp/x"
  reason: The real kubectl logged a client-go message about its closed connection, which kubefold does not model.
  difference: 'stderr line 2: "error: Internal error occurred: error sending request: Post \"https://172.18.0.11:10250/exec/no-kubelet/box/main?command=tar&command=-xmf&command=-&command=-C&command=%2Ftmp&error=1&input=1&output=1\": dial tcp 172.18.0.11:10250: connect: connection refused" instead of "E<TIME> <PID> v2.go:130] \"Waiting for server to close stdin failed\" err=\"next reader: read tcp 172.18.0.2:53226->172.18.0.2:6443: read: connection reset by peer\""'

- area: kubectl/sessions
  id: "session: no-kubelet 82: kubectl get pods"
  reason: A generated name is random, so another Pod sorts first or is chosen than in the recording.
  difference: 'stdout line 12: "waiting                      0/1     ContainerCreating   0          51s" instead of "waiting                      1/1     Running     0          ~~~s"'

- area: kubectl/sessions
  id: "session: no-kubelet 88: kubectl proxy --port=18001 & sleep 1; curl -s localhost:18001/api/v1/namespaces/no-kubelet | head -4; curl -s localhost:18001/nope; kill %1"
  reason: The shell of the replayer has no curl.
  difference: 'stderr line 1: "bash: curl: command not found" instead of ""'

- area: kubectl/sessions
  id: "session: no-kubelet 90: kubectl proxy --unix-socket=$PWD/sock & sleep 1; curl -s --unix-socket $PWD/sock http://x/version | head -3; kill %1"
  reason: kubectl proxy --unix-socket is not modelled.
  difference: 'stderr line 1: "error: --unix-socket is not modelled: only the API server is behind the port" instead of ""'

- area: kubectl/sessions
  id: "session: pod-life 20: kubectl get pods -o custom-columns=N:.metadata.name,P:.status.phase,R:.status.containerStatuses[0].state"
  reason: The fake kubelet of the recording had restarted the container more often by then.
  difference: 'stdout line 2: "crash   Running     map[waiting:map[message:back-off 6s restarting failed container=crash pod=crash_pod-life(<uid>) reason:CrashLoopBackOff]]" instead of "crash   Running     map[waiting:map[message:back-off 12s restarting failed container=crash pod=crash_pod-life({uid1..............................}) reason:CrashLoopBackOff]]"'

- area: kubectl/sessions
  id: "session: quota-life 9: kubectl describe rs -l app=web | tail -8"
  reason: The names of rejected Pods are random, and the recording has no placeholders for them.
  difference: 'stdout line 1: "  Warning  FailedCreate      3s    replicaset-controller  Error creating: pods \"web-69c6f74b8b-<suffix>\" is forbidden: exceeded quota: counts, requested: pods=1, used: pods=2, limited: pods=2" instead of "  Warning  FailedCreate      7s               replicaset-controller  Error creating: pods \"web-69c6f74b8b-<suffix>\" is forbidden: exceeded quota: counts, requested: pods=1, used: pods=2, limited: pods=2"'

- area: kubectl/sessions
  id: "session: quota-life 11: kubectl get events --field-selector reason=FailedCreate -o custom-columns=M:.message | sort -u | head -3"
  reason: The names of rejected Pods are random, and the recording has no placeholders for them.
  difference: 'stdout line 1: "(combined from similar events): Error creating: pods \"web-69c6f74b8b-<suffix>\" is forbidden: exceeded quota: counts, requested: pods=1, used: pods=2, limited: pods=2" instead of "(combined from similar events): Error creating: pods \"web-69c6f74b8b-<suffix>\" is forbidden: exceeded quota: counts, requested: pods=1, used: pods=2, limited: pods=2"'

- area: kubectl/sessions
  id: "session: replace-create 50: EDITOR=true kubectl create --edit -f app/list.json"
  reason: kubefold fetches the OpenAPI document for validation, although the edit is cancelled.
  difference: "request 2: GET /openapi/v3?timeout=32s instead of (none)"

- area: kubectl/sessions
  id: "session: rollout-sets 5: kubectl rollout status sts/db"
  reason: The progress lines depend on when watch events arrive.
  difference: 'stdout line 1: "Waiting for 1 pods to be ready..." instead of "Waiting for partitioned roll out to finish: 1 out of 3 new pods have been updated..."'

- area: kubectl/sessions
  id: "session: rollout-sets 10: kubectl rollout status sts/db"
  reason: The progress lines depend on when watch events arrive.
  difference: 'stdout line 5: "Waiting for partitioned roll out to finish: 2 out of 3 new pods have been updated..." instead of "Waiting for 1 pods to be ready..."'

- area: kubectl/sessions
  id: "session: rollout-sets 17: kubectl rollout status sts/db"
  reason: The progress lines depend on when watch events arrive.
  difference: 'stdout line 5: "Waiting for partitioned roll out to finish: 2 out of 3 new pods have been updated..." instead of "Waiting for 1 pods to be ready..."'

- area: kubectl/sessions
  id: "session: rollout-sets 32: kubectl rollout status ds/agent"
  reason: The progress lines depend on when watch events arrive.
  difference: 'stdout line 5: "Waiting for daemon set \"agent\" rollout to finish: 2 of 3 updated pods are available..." instead of "Waiting for daemon set \"agent\" rollout to finish: 2 out of 3 new pods have been updated..."'

- area: kubectl/sessions
  id: "session: rollout-sets 37: kubectl rollout status ds/agent"
  reason: The progress lines depend on when watch events arrive.
  difference: 'stdout line 3: "Waiting for daemon set \"agent\" rollout to finish: 2 out of 3 new pods have been updated..." instead of "Waiting for daemon set \"agent\" rollout to finish: 1 out of 3 new pods have been updated..."'

- area: kubectl/sessions
  id: "session: rollout-sets 47: kubectl get controllerrevisions"
  reason: kubectl rollout restart puts the time into the template, which changes its hash.
  difference: 'stdout line 4: "agent-6bfdc9597b   daemonset.apps/agent   4          5s" instead of "agent-69f8589bc    daemonset.apps/agent   4          ~s"'

- area: kubectl/sessions
  id: "session: scale 13: kubectl scale deploy web --replicas=1 --resource-version=1"
  reason: The message contains a resourceVersion, and the recording has no placeholder for it.
  difference: 'stderr line 1: "error: Expected resource version to be 1, was <rv>" instead of "error: Expected resource version to be 1, was <rv>"'

- area: kubectl/sessions
  id: "session: scheduling 41: kubectl get pods -o wide"
  reason: Pod names and scheduler ties are random, so other Pods are on the node than in the recording.
  difference: 'stdout line 5: "fill-db4c6c5dc-<suffix>   0/1     Pending   0          2s    <none>        <none>         <none>           <none>" instead of "fill-db4c6c5dc-{s11}   1/1     Running   0          ~~s   10.244.12.53   node-2         <none>           <none>"'

- area: kubectl/sessions
  id: "session: top-events 16: kubectl get events -o wide"
  reason: The name derives from the host name of the recording machine.
  difference: 'stdout line 2: "3s          Normal   Scheduled           pod/bad                                 default-scheduler, default-scheduler-control-plane   Successfully assigned top-events/bad to node-3                    3s           1       bad.<hex>" instead of "~s          Normal   Scheduled           pod/bad                                 default-scheduler, default-scheduler-vm   Successfully assigned top-events/bad to node-2                    ~s           1       bad.{ev1...........}"'

- area: kubectl/sessions
  id: "session: top-events 25: kubectl events --no-headers"
  reason: The age depends on the speed of the recording machine, and the recording has no placeholder for it.
  difference: 'stdout line 1: "8s    Normal   SuccessfulCreate    ReplicaSet/web-69c6f74b8b   Created pod: web-69c6f74b8b-<suffix>" instead of "13s   Normal   SuccessfulCreate    ReplicaSet/web-69c6f74b8b   Created pod: web-69c6f74b8b-{s1.}"'

- area: kubectl/sessions
  id: "session: top-events 26: kubectl events -A"
  reason: The recorded cluster still had objects from earlier sessions.
  difference: 'stdout line 2: "kube-system   46s         Normal   LeaderElection      Lease/kube-controller-manager   control-plane_b3aa4602-211e-49c3-afdb-807f3764ae69 became leader" instead of "kube-system   ~~m         Normal   LeaderElection         Lease/kube-controller-manager   vm_13634ca1-1c0f-4906-97ba-fdf795595c4c became leader"'

- area: kubectl/sessions
  id: "session: warnings 11: kubectl describe rs -l app=quiet | tail -4"
  reason: The names of rejected Pods are random, and the recording has no placeholders for them.
  difference: 'stdout line 1: "  Warning  FailedCreate  4s    replicaset-controller  Error creating: pods \"quiet-7665f8f65b-<suffix>\" is forbidden: violates PodSecurity \"restricted:latest\": allowPrivilegeEscalation != false (container \"nginx\" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container \"nginx\" must set securityContext.capabilities.drop=[\"ALL\"]), runAsNonRoot != true (pod or container \"nginx\" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container \"nginx\" must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\")" instead of "  Warning  FailedCreate  6s               replicaset-controller  Error creating: pods \"quiet-7665f8f65b-<suffix>\" is forbidden: violates PodSecurity \"restricted:latest\": allowPrivilegeEscalation != false (container \"nginx\" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container \"nginx\" must set securityContext.capabilities.drop=[\"ALL\"]), runAsNonRoot != true (pod or container \"nginx\" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container \"nginx\" must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\")"'

- area: kubectl/sessions
  id: "session: warnings 16: kubectl get componentstatuses"
  reason: The recorded control plane reported unhealthy components.
  difference: 'stdout line 1: "NAME                 STATUS    MESSAGE   ERROR" instead of "NAME                 STATUS      MESSAGE                                                                                        ERROR"'

- area: network/backends
  id: nodes-udp
  reason: The recorded kube-proxy marks every packet to a cluster IP for masquerading, as with masqueradeAll. The replay uses the default.
  difference: 'node-1 iptables-nat: ours: -A KUBE-SVC-4CAQDRCJDVI3KONE ! -s 10.244.0.0/16 -d 10.96.87.183/32 -p tcp -m comment --comment "default/walk-np cluster IP" -m tcp --dport 80 -j KUBE-MARK-MASQ | recorded: -A KUBE-SVC-4CAQDRCJDVI3KONE -d 10.96.87.183/32 -p tcp -m comment --comment "default/walk-np cluster IP" -m tcp --dport 80 -j KUBE-MARK-MASQ'

- area: network/walks
  id: udp-service
  reason: The capture has no UDP packet, only unrelated traffic.
  difference: "no packet was captured for: node-1 pod client-1 eth0 client-1/eth0 > node-1/cni0 udp 10.244.0.4 > 10.96.231.72 ttl 64"

- area: node/lifecycle
  id: image-volume
  reason: The model of the image has more top-level directories than the recorded image.
  difference: "log p main: \"bin\\ndev\\netc\\nhome\\nproc\\nroot\\nrun\\nsbin\\nsrv\\nsys\\ntmp\\nusr\\nvar\\ncat: can't open '/img/n': No such file or directory\\n\" should be \"bin\\netc\\nroot\\ntmp\\nvar\\ncat: can't open '/img/n': No such file or directory\\n\" | log p main: \"bin\\ndev\\netc\\nhome\\nproc\\nroot\\nrun\\nsbin\\nsrv\\nsys\\ntmp\\nusr\\nvar\\ncat: can't open '/img/n': No such file or directory\\n\" should be \"bin\\netc\\nroot\\ntmp\\nvar\\ncat: can't open '/img/n': No such file or directory\\n\""

- area: node/lifecycle
  id: pull-backoff-growth
  reason: One real pull took 54 seconds to fail, and the other four under 0.1. The kubelet pulls one image at a time, so it probably waited for another scenario's pull.
  difference: "p version 8 at 110.51: comes 12.7 s later, recorded 67.0 s"

- area: node/lifecycle
  id: readiness-while-ending
  reason: In one real run, a probe failed just before the kubelet began to stop the Pod, and in kubefold just after. In the other two runs, the first probe came before the server listened.
  difference: 'event 3: Pod/p spec.containers{main} Normal Killing Stopping container main should be Pod/p spec.containers{main} Warning Unhealthy Readiness probe failed: HTTP probe failed with statuscode: 500 | event 3: Pod/p spec.containers{main} Warning Unhealthy Readiness probe failed: HTTP probe failed with statuscode: 500 should be Pod/p spec.containers{main} Warning Unhealthy Readiness probe failed: Get "http://<podIP>:80/healthz": dial tcp <podIP>:80: connect: connection refused | event 3: Pod/p spec.containers{main} Normal Killing Stopping container main should be Pod/p spec.containers{main} Warning Unhealthy Readiness probe failed: Get "http://<podIP>:80/healthz": dial tcp <podIP>:80: connect: connection refused'

- area: node/lifecycle
  id: secret-volume
  reason: containerd copies stdout and stderr independently. The two real runs merge them in two different orders, and kubefold in the order of writing.
  difference: 'log p main: "total 4\ndrwxrwxrwt <links> root     root <size> <date> .\ndrwxr-xr-x <links> root     root <size> <date> ..\ndrwxr-xr-x <links> root     root <size> <date> ..<stamp>\ndrwxr-xr-x <links> root     root <size> <date> ..data\n-r--r-----    1 root     root             1 <date> pass\ndrwxr-xr-x <links> root     root <size> <date> sub\ntmpfs /v <file system>\npass: p\ncat: read error: Is a directory\nsub:\n" should be "total 4\ndrwxrwxrwt <links> root     root <size> <date> .\ndrwxr-xr-x <links> root     root <size> <date> ..\ndrwxr-xr-x <links> root     root <size> <date> ..<stamp>\ndrwxr-xr-x <links> root     root <size> <date> ..data\n-r--r-----    1 root     root             1 <date> pass\ndrwxr-xr-x <links> root     root <size> <date> sub\ntmpfs /v <file system>\ncat: read error: Is a directory\npass: p\nsub:\n" | log p main: "total 4\ndrwxrwxrwt <links> root     root <size> <date> .\ndrwxr-xr-x <links> root     root <size> <date> ..\ndrwxr-xr-x <links> root     root <size> <date> ..<stamp>\ndrwxr-xr-x <links> root     root <size> <date> ..data\n-r--r-----    1 root     root             1 <date> pass\ndrwxr-xr-x <links> root     root <size> <date> sub\ntmpfs /v <file system>\npass: p\ncat: read error: Is a directory\nsub:\n" should be "total 4\ndrwxrwxrwt <links> root     root <size> <date> .\ndrwxr-xr-x <links> root     root <size> <date> ..\ndrwxr-xr-x <links> root     root <size> <date> ..<stamp>\ndrwxr-xr-x <links> root     root <size> <date> ..data\n-r--r-----    1 root     root             1 <date> pass\ndrwxr-xr-x <links> root     root <size> <date> sub\ntmpfs /v <file system>\npass: p\nsub:\ncat: read error: Is a directory\n"'

- area: node/lifecycle
  id: share-process-namespace
  reason: The scenario signals PID 7. That was a thread of the recorder's pause program, so the sandbox died. In kubefold it is the first container.
  difference: 'p version 7 at 7.12: status.conditions[PodReadyToStartContainers].lastTransitionTime: "<t+0s>" should be "<t+7s>" | p version 7 at 6.13: status.containerStatuses[side].restartCount: 0 should be 1'

- area: node/lifecycle
  id: sysctl-safe-tcp
  reason: kubefold admits the Pod as the kubelet does, but adds an Event of its own, because the sysctls of a Pod have no effect on the simulated network.
  difference: "unexpected event: Pod/p Warning NotModelled kubefold does not model spec.securityContext.sysctls: the Pod runs as if this were not there | unexpected event: Pod/p Warning NotModelled kubefold does not model spec.securityContext.sysctls: the Pod runs as if this were not there"

- area: objects/conversations
  id: conversation apps/v1/ControllerRevision/with-data
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'step 3 (PATCH {"metadata":{"annotations":{"n":"o"},"labels":{"a":"b"}}}): status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"name":"talk","namespace":"updates","managedFields":[{"manager":"unknown","operation":"Update","apiVersion":"apps/v1","time":"2026-01-05T10:00:00Z","fieldsType":"FieldsV1","fieldsV1":{"f:data":{},"f:'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  change /metadata/uid
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: '.details.causes.1: expected {"field":"data","message":"Invalid value: {\"spec\":{\"template\":{\"x\":1}}}: field is immutable","reason":"FieldValueInvalid"}, got nothing'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  deletionTimestamp /metadata/deletionTimestamp
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: '.details.causes.1: expected {"field":"data","message":"Invalid value: {\"spec\":{\"template\":{\"x\":1}}}: field is immutable","reason":"FieldValueInvalid"}, got nothing'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  finalizer /metadata/finalizers
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"with-data","namespace":"updates","resourceVersion":"<rv>","finalizers":["example.com/x"]},"revision":3}'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  generateName /metadata/generateName
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"with-data","namespace":"updates","resourceVersion":"<rv>","generateName":"x-"},"revision":3}'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  new annotation /metadata/annotations
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"with-data","namespace":"updates","resourceVersion":"<rv>","annotations":{"new":"x"}},"revision":3}'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  owner /metadata/ownerReferences
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"with-data","namespace":"updates","resourceVersion":"<rv>","ownerReferences":[{"apiVersion":"v1","kind":"P'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  remove /metadata/creationTimestamp
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"with-data","namespace":"updates","resourceVersion":"<rv>"},"revision":3}'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  remove /metadata/resourceVersion
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"with-data","namespace":"updates","resourceVersion":"<rv>"},"revision":3}'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  selfLink /metadata/selfLink
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"with-data","namespace":"updates","resourceVersion":"<rv>","selfLink":"/x"},"revision":3}'

- area: objects/updates
  id: apps/v1/ControllerRevision/with-data  status by the main door /status
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ControllerRevision","apiVersion":"apps/v1","data":{"spec":{"template":{"x":1}}},"metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"with-data","namespace":"updates","resourceVersion":"<rv>"},"revision":3}'

- area: objects/updates
  id: discovery.k8s.io/v1/EndpointSlice/fqdn  add endpoints[].deprecatedTopology{} /endpoints/0/deprecatedTopology
  reason: Upstream raises the generation before it drops deprecatedTopology. kubefold sees no change.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  change /metadata/creationTimestamp
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  change /metadata/generation
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  generateName /metadata/generateName
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  new annotation /metadata/annotations
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  new label /metadata/labels
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  owner /metadata/ownerReferences
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  remove /metadata/creationTimestamp
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  remove /metadata/uid
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  selfLink /metadata/selfLink
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/DeviceClass/full  status by the main door /status
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it raises the generation. kubefold compares values.
  difference: ".metadata.generation: expected 2, got 1"

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  change /metadata/creationTimestamp
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>"},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example.com","parameters":{"'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  change /metadata/uid
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: '.details.causes.1: expected {"field":"spec","message":"Invalid value: null: field is immutable","reason":"FieldValueInvalid"}, got nothing'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  deletionTimestamp /metadata/deletionTimestamp
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: '.details.causes.1: expected {"field":"spec","message":"Invalid value: null: field is immutable","reason":"FieldValueInvalid"}, got nothing'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  finalizer /metadata/finalizers
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>","finalizers":["example.com/x"]},"spec":{"devices":{"config":[{"opaque":{"driver":"g'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  generateName /metadata/generateName
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>","generateName":"x-"},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example.'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  new annotation /metadata/annotations
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>","annotations":{"new":"x"}},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.ex'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  new label /metadata/labels
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>","labels":{"new":"x"}},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  remove /metadata/creationTimestamp
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>"},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example.com","parameters":{"'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  remove /metadata/namespace
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>"},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example.com","parameters":{"'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  remove /metadata/resourceVersion
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>"},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example.com","parameters":{"'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  remove /spec/devices/requests/0/exactly/allocationMode
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>"},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example.com","parameters":{"'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  remove /spec/devices/requests/0/exactly/tolerations/0/operator
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>"},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example.com","parameters":{"'

- area: objects/updates
  id: resource.k8s.io/v1/ResourceClaim/full  selfLink /metadata/selfLink
  reason: Upstream compares embedded raw JSON byte by byte, so a patch that reformats it changes an immutable field. kubefold compares values.
  difference: 'status: expected 422, got 200 {"kind":"ResourceClaim","apiVersion":"resource.k8s.io/v1","metadata":{"uid":"<uid>","creationTimestamp":"2026-01-05T09:00:00Z","name":"full","namespace":"updates","resourceVersion":"<rv>","selfLink":"/x"},"spec":{"devices":{"config":[{"opaque":{"driver":"gpu.example.com"'

- area: objects/validation
  id: apiextensions.k8s.io/v1/CustomResourceDefinition/bars.example.com list /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/list/items
  reason: The message prints an empty Go slice as [], and kubefold prints null.
  difference: '.details.causes.0.message: expected "Invalid value: {\"Schema\":null,\"JSONSchemas\":[]}: must only have a single schema if x-kubernetes-list-type is map", got "Invalid value: {\"Schema\":null,\"JSONSchemas\":null}: must only have a single schema if x-kubernetes-list-type is map"'
