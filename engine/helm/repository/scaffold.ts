/**
 * The starter chart of `helm create`. Its file names, values and rendered output match Helm's; the template text is
 * kubefold's own.
 *
 * Left out: the HTTPRoute template, which needs the Gateway API CRDs.
 */
import type { Files } from '../chart/chart.ts'

const CHART = `apiVersion: v2
name: NAME
description: A Helm chart for Kubernetes

# \`library\` charts hold named templates for others, and install nothing.
type: application

# Of the chart: goes up with every change of it.
version: 0.1.0

# Of the program that it installs.
appVersion: "1.16.0"
`

const VALUES = `# Values that templates see as .Values; -f and --set change them.
replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # The chart's appVersion when empty.
  tag: ""

imagePullSecrets: []
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  create: true
  # Whether Pods get its token.
  automount: true
  annotations: {}
  # Made from the release's name when empty.
  name: ""

podAnnotations: {}
podLabels: {}

podSecurityContext: {}
securityContext: {}

service:
  type: ClusterIP
  port: 80

ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  tls: []

resources: {}

livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http

autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

volumes: []
volumeMounts: []

nodeSelector: {}
tolerations: []
affinity: {}
`

const HELPERS = `{{/* The chart's name, or another one. */}}
{{- define "NAME.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* What its objects are called: the release's name, and the chart's unless it is in there already. */}}
{{- define "NAME.fullname" -}}
{{- $name := .Values.nameOverride | default .Chart.Name -}}
{{- $both := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) -}}
{{ .Values.fullnameOverride | default $both | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* Selectors must not change, so these labels say nothing that does. */}}
{{- define "NAME.selectorLabels" -}}
app.kubernetes.io/name: {{ include "NAME.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "NAME.labels" -}}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{ include "NAME.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ . | quote }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "NAME.serviceAccountName" -}}
{{ .Values.serviceAccount.name | default (ternary (include "NAME.fullname" .) "default" .Values.serviceAccount.create) }}
{{- end }}
`

const HEAD = (kind: string, apiVersion: string, name = 'fullname'): string => `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: {{ include "NAME.${name}" . }}
  labels:
    {{- include "NAME.labels" . | nindent 4 }}
`

const optional = (value: string, field: string, indent: number): string => {
  const pad = ' '.repeat(indent)
  return `${pad}{{- with .Values.${value} }}
${pad}${field}:
${pad}  {{- toYaml . | nindent ${indent + 2} }}
${pad}{{- end }}
`
}

const DEPLOYMENT = `${HEAD('Deployment', 'apps/v1')}spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "NAME.selectorLabels" . | nindent 6 }}
  template:
    metadata:
${optional('podAnnotations', 'annotations', 6)}      labels:
        {{- include "NAME.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
${optional('imagePullSecrets', 'imagePullSecrets', 6)}      serviceAccountName: {{ include "NAME.serviceAccountName" . }}
${optional('podSecurityContext', 'securityContext', 6)}      containers:
        - name: {{ .Chart.Name }}
${optional('securityContext', 'securityContext', 10)}          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.service.port }}
              protocol: TCP
${optional('livenessProbe', 'livenessProbe', 10)}${optional('readinessProbe', 'readinessProbe', 10)}${optional('resources', 'resources', 10)}${optional('volumeMounts', 'volumeMounts', 10)}${optional('volumes', 'volumes', 6)}${optional('nodeSelector', 'nodeSelector', 6)}${optional('affinity', 'affinity', 6)}${optional('tolerations', 'tolerations', 6)}`

const SERVICE = `${HEAD('Service', 'v1')}spec:
  type: {{ .Values.service.type }}
  ports:
    - port: {{ .Values.service.port }}
      targetPort: http
      protocol: TCP
      name: http
  selector:
    {{- include "NAME.selectorLabels" . | nindent 4 }}
`

const SERVICE_ACCOUNT = `{{- if .Values.serviceAccount.create -}}
${HEAD('ServiceAccount', 'v1', 'serviceAccountName')}${optional('serviceAccount.annotations', 'annotations', 2)}automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`

const AUTOSCALER = `{{- if .Values.autoscaling.enabled }}
${HEAD('HorizontalPodAutoscaler', 'autoscaling/v2')}spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "NAME.fullname" . }}
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ .Values.autoscaling.targetCPUUtilizationPercentage }}
{{- end }}
`

const INGRESS = `{{- if .Values.ingress.enabled -}}
${HEAD('Ingress', 'networking.k8s.io/v1')}${optional('ingress.annotations', 'annotations', 2)}spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
${optional('ingress.tls', 'tls', 2)}  rules:
    {{- range .Values.ingress.hosts }}
    - host: {{ .host | quote }}
      http:
        paths:
          {{- range .paths }}
          - path: {{ .path }}
            pathType: {{ .pathType }}
            backend:
              service:
                name: {{ include "NAME.fullname" $ }}
                port:
                  number: {{ $.Values.service.port }}
          {{- end }}
    {{- end }}
{{- end }}
`

const NOTES = `1. Get the application URL by running these commands:
{{- if .Values.ingress.enabled }}
{{- range $host := .Values.ingress.hosts }}
  {{- range .paths }}
  http{{ if $.Values.ingress.tls }}s{{ end }}://{{ $host.host }}{{ .path }}
  {{- end }}
{{- end }}
{{- else }}
  kubectl --namespace {{ .Release.Namespace }} port-forward svc/{{ include "NAME.fullname" . }} 8080:{{ .Values.service.port }}
  echo "Visit http://127.0.0.1:8080 to use your application"
{{- end }}
`

const TEST = `apiVersion: v1
kind: Pod
metadata:
  name: "{{ include "NAME.fullname" . }}-test-connection"
  labels:
    {{- include "NAME.labels" . | nindent 4 }}
  annotations:
    "helm.sh/hook": test
spec:
  containers:
    - name: wget
      image: busybox
      command: ['wget']
      args: ['{{ include "NAME.fullname" . }}:{{ .Values.service.port }}']
  restartPolicy: Never
`

const IGNORED = `# What does not belong to the chart.
.DS_Store
.git/
.gitignore
*.swp
*.bak
*.tmp
*.orig
*~
`

const SCAFFOLD: Files = {
  '.helmignore': IGNORED,
  'Chart.yaml': CHART,
  'values.yaml': VALUES,
  'templates/_helpers.tpl': HELPERS,
  'templates/NOTES.txt': NOTES,
  'templates/deployment.yaml': DEPLOYMENT,
  'templates/hpa.yaml': AUTOSCALER,
  'templates/ingress.yaml': INGRESS,
  'templates/service.yaml': SERVICE,
  'templates/serviceaccount.yaml': SERVICE_ACCOUNT,
  'templates/tests/test-connection.yaml': TEST,
}

export const scaffold = (name: string): Files =>
  Object.fromEntries(Object.entries(SCAFFOLD).map(([path, text]) => [path, text.replaceAll('NAME', name)]))
