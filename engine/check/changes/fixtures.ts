/** Builders of applications and of pairs of their revisions, for the tests of `--base`. */
import { allServed } from '../../api/schema-table.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import type { Application } from '../model/applications/application.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import type { ApplicationPair } from './select/pairs.ts'

/** `title` is `Kind name` or `Kind namespace/name`. A kind that is not built in belongs to the group example.com. */
export function manifest(title: string, fields: object = {}, file = 'app.yaml'): Manifest {
  const [kind, key = ''] = title.split(' ')
  const [name, namespace] = key.split('/').reverse()
  const group = allServed().find((served) => served.kind === kind)?.group ?? 'example.com'
  const object = { apiVersion: group ? `${group}/v1` : 'v1', kind, metadata: { name, namespace }, ...fields }
  return readManifests(JSON.stringify(object), file).manifests[0]!
}

export const fluxKustomization = (name: string, spec: object = {}, file = `cluster/${name}.yaml`): Manifest =>
  manifest(`Kustomization flux-system/${name}`, { apiVersion: 'kustomize.toolkit.fluxcd.io/v1', spec }, file)

/** A string stands for a ConfigMap of that name, in a file of that name below `path`. */
export const application = (
  path: string,
  objects: readonly (Manifest | string)[] = [],
  fields: Partial<Application> = {},
): Application => ({
  name: path,
  path,
  type: 'manifests',
  manifests: objects.map((one) =>
    typeof one === 'string' ? manifest(`ConfigMap ${one}`, {}, `${path}/${one}.yaml`) : one,
  ),
  findings: [],
  assumptions: [],
  ...fields,
})

export const pair = (before?: Application, after?: Application, environment?: string): ApplicationPair => ({
  before,
  after,
  environment,
})

export const loadError = (rule: string, fields: object = {}): Finding =>
  ({
    rule,
    severity: 'error',
    message: rule,
    cause: { type: rule },
    place: { file: 'broken.yaml', line: 1, column: 1 },
    ...fields,
  }) as unknown as Finding

/** The fields of an application whose kustomization does not build. */
export const UNBUILT = { findings: [loadError('kustomize-build')] }

/** The fields of an application with a remote base that was not fetched. */
export const UNFETCHED = {
  findings: [loadError('remote-source', { severity: 'note', gap: { reason: 'it is remote', remedy: 'add --fetch' } })],
}

/** `old → new`, where `-` stands for a missing revision. */
export const pairText = ({ before, after }: ApplicationPair): string => `${before?.name ?? '-'} → ${after?.name ?? '-'}`
