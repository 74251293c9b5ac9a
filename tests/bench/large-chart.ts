/** A generated chart of the size of argo-cd: ten components with their optional objects, and three large CRDs among the templates. */

const COMPONENTS = ['api', 'auth', 'cache', 'events', 'gateway', 'jobs', 'mail', 'search', 'store', 'web']

const times = (count: number, text: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => text(index)).join('')

const FEATURES = 10
const OPTIONS = 24

const HELPERS = `{{- define "large.name" -}}
{{ printf "%s-%s" (default .root.Release.Name .root.Values.fullnameOverride | trunc 50 | trimSuffix "-") .name }}
{{- end -}}
{{- define "large.namespace" -}}
{{ default .Release.Namespace .Values.namespaceOverride }}
{{- end -}}
{{- define "large.selector" -}}
app.kubernetes.io/name: {{ .name }}
app.kubernetes.io/instance: {{ .root.Release.Name }}
{{- end -}}
{{- define "large.labels" -}}
{{ include "large.selector" . }}
helm.sh/chart: {{ printf "%s-%s" .root.Chart.Name .root.Chart.Version }}
{{- with .root.Values.global.labels }}
{{ toYaml . }}
{{- end }}
{{- end -}}
`

const valuesOf = (name: string): string => `${name}:
  enabled: true
  replicas: 1
  port: 8080
  image: {repository: registry.example/${name}, tag: "1.0"}
  resources: {}
  nodeSelector: {}
  tolerations: []
  env: []
  podAnnotations: {}
  probes: {enabled: true, periodSeconds: 10}
  options:
${times(OPTIONS, (at) => `    option${at}: ""\n`)}  features:
${times(FEATURES, (at) => `    feature${at}: {enabled: false, level: info, limit: 10}\n`)}${Object.entries(OBJECTS)
  .map(([key, { isDefault }]) => `  ${key}: {create: ${isDefault}, annotations: {}, labels: {}}\n`)
  .join('')}`

const SELECTOR = '{{- include "large.selector" $id | nindent 8 }}'
const NAME = '{{ include "large.name" $id }}'

/** `VALUES` stands for the values of the component. */
const DEPLOYMENT = `spec:
  replicas: {{ VALUES.replicas }}
  selector:
    matchLabels: ${SELECTOR}
  template:
    metadata:
      labels: {{- include "large.labels" $id | nindent 8 }}
      annotations:
        checksum/config: {{ include (print .Template.BasePath "/" $id.name "/config.yaml") . | sha256sum }}
        {{- range $key, $value := mergeOverwrite (deepCopy .Values.global.podAnnotations) VALUES.podAnnotations }}
        {{ $key }}: {{ $value | quote }}
        {{- end }}
    spec:
      {{- with VALUES.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with VALUES.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: main
        image: {{ VALUES.image.repository }}:{{ VALUES.image.tag }}
        ports:
        - {name: http, containerPort: {{ VALUES.port }}}
        resources: {{- toYaml VALUES.resources | nindent 10 }}
        {{- if VALUES.probes.enabled }}
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: {{ VALUES.probes.periodSeconds }}}
        {{- end }}
        args:
        - serve
${times(FEATURES, (at) => `        {{- if VALUES.features.feature${at}.enabled }}\n        - --feature${at}={{ VALUES.features.feature${at}.level }}\n        {{- end }}\n`)}        env:
        {{- with VALUES.env }}{{ toYaml . | nindent 8 }}{{ end }}
${times(OPTIONS, (at) => `        - name: OPTION_${at}\n          valueFrom:\n            configMapKeyRef:\n              name: ${NAME}\n              key: option${at}\n              optional: true\n`)}`

const CONFIG = `data:
  component: {{ $id.name }}
${times(OPTIONS, (at) => `  {{- with VALUES.options.option${at} }}\n  option${at}: {{ tpl . $ | quote }}\n  {{- end }}\n`)}`

const RBAC = 'rbac.authorization.k8s.io/v1'

const object = (apiVersion: string, kind: string, isDefault: boolean, body: string) => ({
  apiVersion,
  kind,
  isDefault,
  body,
})

const OBJECTS = {
  deployment: object('apps/v1', 'Deployment', true, DEPLOYMENT),
  config: object('v1', 'ConfigMap', true, CONFIG),
  service: object(
    'v1',
    'Service',
    true,
    `spec:\n  ports: [{name: http, port: 80, targetPort: http}]\n  selector: ${SELECTOR}`,
  ),
  serviceAccount: object('v1', 'ServiceAccount', true, ''),
  role: object(RBAC, 'Role', true, 'rules: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]'),
  secret: object('v1', 'Secret', false, 'stringData: {token: {{ randAlphaNum 16 | quote }}}'),
  pdb: object(
    'policy/v1',
    'PodDisruptionBudget',
    false,
    `spec:\n  maxUnavailable: 1\n  selector:\n    matchLabels: ${SELECTOR}`,
  ),
  networkPolicy: object(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    false,
    `spec:\n  ingress: [{}]\n  podSelector:\n    matchLabels: ${SELECTOR}`,
  ),
  autoscaler: object(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    false,
    `spec:\n  maxReplicas: 3\n  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ${NAME}}`,
  ),
  ingress: object(
    'networking.k8s.io/v1',
    'Ingress',
    false,
    `spec:\n  defaultBackend:\n    service: {name: ${NAME}, port: {name: http}}`,
  ),
}

function templateOf(name: string, key: string, { apiVersion, kind, body }: ReturnType<typeof object>): string {
  const text = `{{- if and VALUES.enabled VALUES.${key}.create }}
{{- $id := dict "root" . "name" "${name}" }}
apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${NAME}
  namespace: {{ include "large.namespace" . }}
  labels:
    {{- include "large.labels" $id | nindent 4 }}
    {{- with VALUES.${key}.labels }}{{ toYaml . | nindent 4 }}{{ end }}
  {{- with VALUES.${key}.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
${body}
{{- end }}
`
  return text.replaceAll('VALUES', `.Values.${name}`)
}

const fieldOf = (at: number): string => `              field${at}:
                description: One of the many settings of this resource, which the controller reads when it reconciles.
                type: object
                properties:
${times(8, (inner) => `                  part${inner}:\n                    description: A part of the setting.\n                    type: string\n`)}`

const definitionOf = (kind: string): string => `{{- if .Values.crds.install }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${kind.toLowerCase()}s.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: ${kind}, plural: ${kind.toLowerCase()}s}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
${times(520, fieldOf)}{{- end }}
`

export const largeChart = (): Readonly<Record<string, string>> => ({
  'Chart.yaml': 'apiVersion: v2\nname: large\nversion: 1.0.0\n',
  'values.yaml': `fullnameOverride: ""
namespaceOverride: ""
crds: {install: true}
global: {labels: {}, podAnnotations: {}}
${COMPONENTS.map(valuesOf).join('')}`,
  'templates/_helpers.tpl': HELPERS,
  ...Object.fromEntries([
    ...['Project', 'Pipeline', 'Rollout'].map((kind) => [`templates/crds/${kind}.yaml`, definitionOf(kind)]),
    ...COMPONENTS.flatMap((name) =>
      Object.entries(OBJECTS).map(([key, one]) => [`templates/${name}/${key}.yaml`, templateOf(name, key, one)]),
    ),
  ]),
})
