/** The `redis` chart: a single Redis server with optional persistence. */
import type { Files } from '../chart/chart.ts'

const CHART = `apiVersion: v2
name: redis
version: 0.4.1
appVersion: "7"
description: One Redis server, with or without a volume
type: application
icon: https://charts.kubefold.example/redis.svg
keywords:
  - database
  - cache
`

const VALUES = `image:
  repository: redis
  tag: ""

persistence:
  enabled: false
  size: 1Gi
  storageClass: ""

resources: {}
`

const HELPERS = `{{- define "redis.name" -}}
{{- if contains .Chart.Name .Release.Name -}}
{{ .Release.Name }}
{{- else -}}
{{ .Release.Name }}-{{ .Chart.Name }}
{{- end -}}
{{- end }}

{{- define "redis.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}
`

const STATEFUL_SET = `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "redis.name" . }}
  labels:
    {{- include "redis.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "redis.name" . }}
  selector:
    matchLabels:
      {{- include "redis.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "redis.labels" . | nindent 8 }}
    spec:
      containers:
        - name: redis
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          ports:
            - name: redis
              containerPort: 6379
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- if .Values.persistence.enabled }}
          volumeMounts:
            - name: data
              mountPath: /data
          {{- end }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- end }}
`

const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: {{ include "redis.name" . }}
  labels:
    {{- include "redis.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "redis.labels" . | nindent 4 }}
  ports:
    - name: redis
      port: 6379
      targetPort: redis
`

const NOTES = `Redis answers at {{ include "redis.name" . }}.{{ .Release.Namespace }}:6379, inside of the cluster.
`

export const REDIS: Files = {
  'Chart.yaml': CHART,
  'values.yaml': VALUES,
  'templates/_helpers.tpl': HELPERS,
  'templates/service.yaml': SERVICE,
  'templates/statefulset.yaml': STATEFUL_SET,
  'templates/NOTES.txt': NOTES,
}
