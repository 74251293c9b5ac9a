import { expect, test } from 'vitest'
import { mayPrintContext } from './prints-context.ts'

test.each([
  '{{ toJson . | sha256sum }}',
  '{{- toYaml . -}}',
  '{{ . | toJson }}',
  '{{ sha256sum (toJson .) }}',
  '{{ if .Values.a }}{{ toJson . }}{{ end }}',
  '{{ with .Values.a }}a{{ else }}{{ toJson . }}{{ end }}',
  '{{ range .Values.a }}{{ if . }}a{{ end }}{{ end }}{{ toJson . }}',
  '{{ with $ }}{{ toJson . }}{{ end }}',
  '{{ with toJson . }}a{{ end }}',
  '{{ define "sum" }}{{ toJson . }}{{ end }}',
  '{{ with .Values.a }}{{ toJson $ }}{{ end }}',
  '{{ $root := . }}{{ range .Values.a }}{{ toJson $root }}{{ end }}',
  '{{ mustToJson . }}',
  '{{ tpl "{{ toJson . }}" . }}',
  '{{ printf "%v" . }}',
  '{{ range .Values.a }}{{ with $ }}{{ toJson . }}{{ end }}{{ end }}',
  '{{ omit . "Template" | toJson }}',
  '{{ (toJson . | fromJson).Chart }}',
  '{{ template "a" (toJson .) }}',
  '{{/* with .Values.a */}}{{ toJson .\n}}',
  'summary: "{{ $labels.pod }}"\nchecksum: "{{ toJson . }}"',
])('%s may print the context', (text) => expect(mayPrintContext(text)).toBe(true))

test.each([
  '{{ toYaml .Values.a }}',
  '{{ .Values.a | toYaml }}',
  '{{ toYaml $.Values }}',
  '{{ define "type" }}{{ printf "%s" . }}{{ end }}',
  'summary: {{ $labels.pod }} {{ $value | printf "%.2f" }}',
  '{{ tpl (toYaml .Values.a) . | toJson }}',
  '{{ $name := include "name" . }}{{ printf "%s-a" $name }}',
  '{{ include "a" (dict "value" (toYaml .Values.a) "context" $) }}',
  '{{- with .Values.a }}{{ toYaml . | nindent 2 }}{{- end }}',
  '{{ range .Values.a }}{{ if . }}a{{ end }}{{ toYaml . }}{{ end }}',
  '{{ with .Values.a }}{{ if .b }}b{{ else }}{{ toYaml . }}{{ end }}{{ end }}',
  '{{ with .Values.a }}a{{ else with .Values.b }}{{ toYaml . }}{{ end }}',
])('%s prints only values', (text) => expect(mayPrintContext(text)).toBe(false))
