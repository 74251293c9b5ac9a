/** A generated Flux environment: many releases of one chart, which gets its objects from a library of named templates. */

const HELPERS = 100

const unusedHelper = (index: number): string => `{{- define "shop.option${index}" -}}
{{- range $name, $value := .Values.option${index} }}
{{- if and $value.enabled (not (empty $value.items)) }}
{{ $name }}: {{ $value.items | toYaml | nindent 2 }}
{{- else }}
{{ $name }}: {{ include "shop.labels" $ | sha256sum | trunc 8 | quote }}
{{- end }}
{{- end }}
{{- end -}}
`

/** The files of the chart, by their paths in it. */
export const chartFiles = (unusedHelpers: number = HELPERS): Readonly<Record<string, string>> => ({
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'values.yaml': 'replicas: 1\nport: 8080\nimage: {}\nsettings: {}\nresources: {requests: {cpu: 50m, memory: 64Mi}}\n',
  'values.schema.json': '{"required": ["image"], "properties": {"replicas": {"type": "integer", "minimum": 0}}}',
  'templates/_labels.tpl': '{{- define "shop.labels" -}}\napp.kubernetes.io/name: {{ .Release.Name }}\n{{- end -}}\n',
  ...Object.fromEntries(
    Array.from({ length: unusedHelpers }, (_, at) => [`templates/_option${at}.tpl`, unusedHelper(at)]),
  ),
  'templates/settings.yaml': `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data: {{- toYaml .Values.settings | nindent 2 }}
`,
  'templates/service.yaml': `apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: {{- include "shop.labels" . | nindent 4 }}
  ports:
  - {name: http, port: 80, targetPort: http}
`,
  'templates/deployment.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {{- include "shop.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "shop.labels" . | nindent 8 }}
      annotations:
        checksum/settings: {{ include (print .Template.BasePath "/settings.yaml") . | sha256sum }}
    spec:
      containers:
      - name: main
        image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
        envFrom:
        - configMapRef:
            name: {{ .Release.Name }}
        ports:
        - name: http
          containerPort: {{ .Values.port }}
        readinessProbe:
          tcpSocket: {port: http}
        resources: {{- toYaml .Values.resources | nindent 10 }}
`,
})

const CLUSTER = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: "https://git.example.com/shop/deploy.git"}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec:
  interval: 10m
  prune: true
  path: ./apps
  sourceRef: {kind: GitRepository, name: flux-system}
`

const release = (index: number): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop-${index}, namespace: default}
spec:
  interval: 10m
  chart:
    spec:
      chart: ./charts/shop
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    replicas: 2
    image: {repository: registry.example.com/shop/service-${index}, tag: "1.${index}"}
    settings: {SHARD: "${index}"}
`

/** The files of the repository, by their paths. */
export const releases = (count: number): Readonly<Record<string, string>> => ({
  'clusters/production/apps.yaml': CLUSTER,
  ...Object.fromEntries(Object.entries(chartFiles()).map(([path, text]) => [`charts/shop/${path}`, text])),
  ...Object.fromEntries(Array.from({ length: count }, (_, index) => [`apps/shop-${index}.yaml`, release(index)])),
})

/** The revision before a change of one line: the first release has an older image. */
export const releasesBefore = (count: number): Readonly<Record<string, string>> => ({
  ...releases(count),
  'apps/shop-0.yaml': release(0).replace('tag: "1.0"', 'tag: "0.9"'),
})
