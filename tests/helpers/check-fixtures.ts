/** Builders for the tests of the checker. */

import type { ApplicationOptions } from '../../engine/check/deploy/cluster/installation.ts'
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import { type Config, DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import type { ApplicationResult } from '../../engine/check/model/results/report.ts'
import { checkApplication } from '../../engine/check/plain-check/application.ts'
import '../../engine/parts/index.ts'

export const OWN_IMAGE = 'registry.example.com/team/web:1.4.2'

export interface DeploymentShape {
  readonly name?: string
  readonly replicas?: number
  readonly image?: string
  /** More fields of the Pod spec and of the container, in flow style. */
  readonly pod?: string
  readonly container?: string
}

export const deployment = ({
  name = 'web',
  replicas = 2,
  image = OWN_IMAGE,
  pod = '',
  container = '',
}: DeploymentShape = {}): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {
      containers: [{
        name: main,
        image: "${image}",
        ${container}
      }],
      ${pod}
    }
`

export const service = (app = 'web', spec = ''): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: ${app}}, ports: [{port: 80}], ${spec}}\n`

interface Options extends Partial<Omit<ApplicationOptions, 'environment'>> {
  readonly config?: Partial<Config>
  /** The documents of `cluster.existing`. */
  readonly existing?: readonly string[]
}

const manifestsOf = (documents: readonly string[], file: string) => readManifests(documents.join('\n---\n'), file)

/** Checks documents as the file app.yaml, with the lints off. */
export function checkDocuments(
  documents: readonly string[],
  { config, existing, ...options }: Options = {},
): ApplicationResult {
  const environment = {
    config: { ...DEFAULT_CONFIG, ...(existing && { existing: ['existing.yaml'] }), ...config },
    existing: manifestsOf(existing ?? [], 'existing.yaml').manifests,
  }
  const source = { name: 'app', type: 'manifests', path: 'app.yaml', assumptions: [] } as const
  const application = { ...source, ...manifestsOf(documents, 'app.yaml') }
  return checkApplication(application, { environment, seed: 1, lints: [{ all: false }], ...options })
}
