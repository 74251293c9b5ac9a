/** Builders of manifests, findings and reports for tests. Each takes the fields that matter to the test. */
import { parse } from 'yaml'
import type { Finding, Place } from './findings/finding.ts'
import type { Manifest } from './objects/manifest.ts'
import { MASK, type Secrets } from './objects/secrets.ts'
import type { ApplicationResult, ObjectResult, Report } from './results/report.ts'

export const PLACE: Place = { file: 'app.yaml', line: 1, column: 1 }

/** The only known secret is "hunter2", only numbers are public chart values, and Flux reads values from "chart-values". */
export const SECRETS: Secrets = {
  mask: (text) => text.replaceAll('hunter2', MASK),
  isPublicValue: (text) => /^\d+$/.test(text),
  isValuesSource: (name) => name === 'chart-values',
}

/** `type` is written as "apps/v1 Deployment", and the rest in flow style. */
export function aManifest(type: string, fields = '', metadata = 'name: web'): Manifest {
  const [apiVersion, kind] = type.split(' ')
  const object = parse(`{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {${metadata}}, ${fields}}`)
  return { object, place: PLACE, placeOf: () => PLACE }
}

export function aWorkload({ kind = 'Deployment', name = 'web', spec = '', pod = '', container = '' } = {}): Manifest {
  const template = `{metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: app, ${container}}], ${pod}}}`
  const group = kind === 'Job' ? 'batch' : 'apps'
  return aManifest(`${group}/v1 ${kind}`, `spec: {template: ${template}, ${spec}}`, `name: ${name}`)
}

export const aFinding = (fields: Partial<Finding> = {}): Finding => ({
  severity: 'error',
  rule: 'invalid-manifest',
  place: PLACE,
  message: 'it fails',
  cause: { type: 'other' },
  ...fields,
})

export const anObjectResult = (fields: Partial<ObjectResult> = {}): ObjectResult => ({
  object: 'Deployment default/web',
  place: PLACE,
  verdict: 'ready',
  ...fields,
})

export const anApplication = (fields: Partial<ApplicationResult> = {}): ApplicationResult => ({
  name: 'shop',
  type: 'manifests',
  path: 'app.yaml',
  nodes: 3,
  readyAfter: undefined,
  objects: [anObjectResult()],
  findings: [],
  assumptions: [],
  scenarios: [],
  ...fields,
})

export const aReport = (fields: Partial<Report> = {}): Report => ({
  files: 1,
  seed: 1,
  timeout: 60_000,
  isStatic: false,
  applications: [anApplication()],
  checks: [],
  findings: [],
  skipped: [],
  ...fields,
})
