{{- define "frontend.labels" -}}
app: frontend
release: {{ .Release.Name }}
{{- end }}
