/** The `page` chart: a small example that serves a configurable web page with nginx behind a Service. */
import type { Files } from '../chart/chart.ts'

const chartText = (version: string, appVersion: string): string => `apiVersion: v2
name: page
version: ${version}
appVersion: "${appVersion}"
description: A web page with words of your own
type: application
icon: https://charts.kubefold.example/page.svg
keywords:
  - nginx
  - web
`

const VALUES = `# How many Pods serve the page.
replicas: 1

# What it says.
title: Hello
text: This page came out of a chart.

image:
  repository: nginx
  # The chart's appVersion when empty.
  tag: ""

service:
  type: ClusterIP
  port: 80
  # Only for the type NodePort; any free one when empty.
  nodePort: ""

resources: {}
`

const HELPERS = `{{/* What all objects of a release are called. */}}
{{- define "page.name" -}}
{{- if contains .Chart.Name .Release.Name -}}
{{ .Release.Name | trunc 63 | trimSuffix "-" }}
{{- else -}}
{{ printf "%s-%s" .Release.Name .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end -}}
{{- end }}

{{/* By these labels the Service finds its Pods. They never change. */}}
{{- define "page.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "page.labels" -}}
{{ include "page.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}
`

const CONFIG_MAP = `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "page.name" . }}
  labels:
    {{- include "page.labels" . | nindent 4 }}
data:
  index.html: |
    <h1>{{ .Values.title }}</h1>
    <p>{{ .Values.text }}</p>
`

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "page.name" . }}
  labels:
    {{- include "page.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "page.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "page.labels" . | nindent 8 }}
      annotations:
        # Other words make other Pods.
        checksum/config: {{ include (print .Template.BasePath "/configmap.yaml") . | sha256sum }}
    spec:
      containers:
        - name: web
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          ports:
            - name: http
              containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: http
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - name: page
              mountPath: /usr/share/nginx/html
      volumes:
        - name: page
          configMap:
            name: {{ include "page.name" . }}
`

const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: {{ include "page.name" . }}
  labels:
    {{- include "page.labels" . | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "page.selector" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      {{- if and (eq .Values.service.type "NodePort") .Values.service.nodePort }}
      nodePort: {{ .Values.service.nodePort }}
      {{- end }}
`

const NOTES = `The page is called {{ include "page.name" . }}.
{{- if eq .Values.service.type "NodePort" }}
It is served on port {{ .Values.service.nodePort | default "(see the Service)" }} of every node.
{{- else }}
Look at it with:
  kubectl -n {{ .Release.Namespace }} port-forward svc/{{ include "page.name" . }} 8080:{{ .Values.service.port }}
{{- end }}
`

const TEST = `apiVersion: v1
kind: Pod
metadata:
  name: {{ include "page.name" . }}-test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox:1.36
      command: [wget, -qO-, "http://{{ include "page.name" . }}:{{ .Values.service.port }}"]
`

const TEMPLATES: Files = {
  'templates/_helpers.tpl': HELPERS,
  'templates/configmap.yaml': CONFIG_MAP,
  'templates/deployment.yaml': DEPLOYMENT,
  'templates/service.yaml': SERVICE,
  'templates/NOTES.txt': NOTES,
  'templates/tests/reachable.yaml': TEST,
}

export const PAGE_1_0: Files = { 'Chart.yaml': chartText('1.0.0', '1.26'), 'values.yaml': VALUES, ...TEMPLATES }

const BUDGET = `{{- if gt (int .Values.replicas) 1 }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "page.name" . }}
  labels:
    {{- include "page.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "page.selector" . | nindent 6 }}
{{- end }}
`

/** Version 1.1 has a newer nginx, and a PodDisruptionBudget if there is more than one replica. */
export const PAGE_1_1: Files = {
  'Chart.yaml': chartText('1.1.0', '1.27'),
  'values.yaml': VALUES,
  ...TEMPLATES,
  'templates/budget.yaml': BUDGET,
}
