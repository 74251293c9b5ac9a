/** Argo CD objects and charts for the tests of this folder. */
import { jsonAtPath } from '../../../std/json-value.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Sources } from '../discovery/discover.ts'

export const REPOSITORY_URL = 'https://git.example.com/shop/deploy.git'

/** `source` starts on line 9, and is indented by four spaces. */
export const application = (name: string, source: string, more = ''): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${name}, namespace: argocd}
spec:
  project: default
  destination: {server: 'https://kubernetes.default.svc', namespace: shop}
  source:
    repoURL: ${REPOSITORY_URL}
${source.replace(/^/gm, '    ')}
${more}
`

/** A chart with one ConfigMap, which shows its values. */
export const chart = (folder: string, values = ''): Record<string, string> => ({
  [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: web\nversion: 0.1.0\n',
  [`${folder}/values.yaml`]: values,
  [`${folder}/templates/values.yaml`]:
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ .Release.Name }} }\ndata:\n  values: {{ toJson .Values | quote }}\n',
})

export const deployedBy = ({ applications }: Sources, name: string, environment?: string): Application =>
  applications.find(
    (candidate) =>
      candidate.name.endsWith(`/${name}`) &&
      candidate.deployedBy &&
      (environment ?? candidate.environment) === candidate.environment,
  )!

export const renderedValuesOf = ({ manifests }: Application): unknown =>
  JSON.parse(String(jsonAtPath(manifests.at(-1)?.object, 'data', 'values')))
