/** Small applications, and their models, for tests. */

import { readConfig } from '../config/read.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import type { Config } from '../model/applications/config.ts'
import type { ApplicationModel } from '../model/risks/application-model.ts'
import { inferModel } from './infer-model.ts'

interface Fields {
  readonly kind?: string
  readonly replicas?: number
  readonly port?: number
  readonly env?: Readonly<Record<string, string>>
  readonly container?: object
  readonly sidecars?: readonly object[]
  readonly pod?: object
  readonly spec?: object
  /** Fields of the Service's `spec`, or false for no Service. */
  readonly service?: object | false
}

export const objectOf = (apiVersion: string, kind: string, name: string, fields: object = {}): object => ({
  apiVersion,
  kind,
  metadata: { name },
  ...fields,
})

/** A workload with the image `acme/NAME:1`, and its Service. */
export function app(name: string, fields: Fields = {}): readonly object[] {
  const { kind = 'Deployment', replicas = 1, port = 80, env = {}, sidecars = [], service } = fields
  const labels = { app: name }
  const container = {
    name,
    image: `acme/${name}:1`,
    ports: [{ containerPort: port }],
    env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
    ...fields.container,
  }
  const template = { metadata: { labels }, spec: { containers: [container, ...sidecars], ...fields.pod } }
  const spec = { replicas, selector: { matchLabels: labels }, template, ...fields.spec }
  const serviceSpec = { selector: labels, ports: [{ port }], ...service }
  return [
    objectOf('apps/v1', kind, name, { spec }),
    ...(service === false ? [] : [objectOf('v1', 'Service', name, { spec: serviceSpec })]),
  ]
}

export const textOf = (objects: readonly object[]): string => objects.map((one) => JSON.stringify(one)).join('\n---\n')

export function modelOf(objects: readonly object[], configText = ''): ApplicationModel {
  const { config } = readConfig(configText) as { config: Config }
  const { manifests } = readManifests(textOf(objects), 'app.yaml')
  const inputs = { manifests, findings: [], files: {} }
  return inferModel({ inputs, environment: { config, existing: [] }, seed: 1, builtImages: [] })
}
