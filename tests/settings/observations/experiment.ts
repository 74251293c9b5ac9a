/**
 * Runs experiments that show the effect of fields. An experiment's manifest is applied as written, and once more
 * for each field that it varies. All copies of a suite share one cluster.
 */
import { parse } from 'yaml'
import { type Cluster, type ClusterOptions, cluster, type ObjectOf } from '../../../engine/index.ts'
import { fieldsSetIn } from '../schema.ts'

export interface Manifest {
  kind: string
  spec?: object
}

/** One copy of a manifest in the cluster. */
export interface Subject extends Cluster {
  readonly name: string
  /** Replaces the placeholders with the values of this copy. */
  expand(text: string): string
  pod(): ObjectOf<'pods'>
}

export interface Experiment {
  /** Each copy has its own name in place of `SELF`, and its own numbers in place of `OWN_PORT` and `OWN_OCTET`. */
  readonly manifest: readonly Manifest[]
  /** Changes to the first occurrence of a field, separated by spaces: `Type.field` removes it, `Type.field=YAML` sets it. */
  readonly vary: string
  /** Runs a minute after the manifest was applied, and a minute before the observation. */
  readonly act?: (subject: Subject) => unknown
  /** Must not read the varied field. The default is `output`. */
  readonly observe?: (subject: Subject) => unknown
  readonly expected: string
}

export interface Suite {
  readonly options: ClusterOptions
  readonly fixtures: readonly Manifest[]
  readonly experiments: readonly Experiment[]
}

/** An object from the entries of a YAML flow mapping. */
export const object = (kind: string, name: string, entries = '', metadata = '', apiVersion = 'v1'): Manifest => ({
  apiVersion,
  kind,
  metadata: { name, ...parse(`{${metadata}}`) },
  ...parse(`{${entries}}`),
})

/** A Pod that runs a shell script once. The other arguments are entries of YAML flow mappings. */
export function pod(script: string, container = '', spec = '', metadata = ''): Manifest {
  const main = { name: 'main', image: 'busybox:1.36', command: ['sh', '-c', script], ...parse(`{${container}}`) }
  return {
    ...object('Pod', 'SELF', '', metadata),
    spec: { containers: [main], restartPolicy: 'Never', ...parse(`{${spec}}`) },
  }
}

export const SLEEP = 'sleep 1d'
export const AGNHOST = 'image: registry.k8s.io/e2e-test-images/agnhost:2.53'

/** The log of the Pod's first container, or why it has not started. */
export function output({ pod, logs, name }: Subject): string {
  const [status] = pod().status.containerStatuses ?? []
  if (!status) return pod().status.reason ?? pod().status.phase!
  return status.state?.waiting?.reason ?? logs(name, { container: status.name })
}

/** The output of a command in the terminal, or `failed`. */
export const shell =
  (line: string) =>
  ({ run, expand }: Subject): string => {
    const { out, code } = run(expand(line))
    return code === 0 ? out : 'failed'
  }

export const hasEvent =
  (text: string) =>
  ({ events, name }: Subject): boolean =>
    events('pod', name).some(({ reason, message }) => `${reason}: ${message}`.includes(text))

/** The changed manifest, and the fields whose value the change alters: the named one and those that contain it. */
function applyChange(original: readonly Manifest[], change: string) {
  const [, field, value] = /^([^=]+)(?:=(.*))?$/.exec(change)!
  const manifest = structuredClone(original)
  const found = manifest.flatMap(fieldsSetIn).find(({ name }) => name === field)
  if (!found) throw new Error(`The manifest does not set ${field}.`)
  if (value === undefined) delete found.holder[found.key]
  else found.holder[found.key] = parse(value)
  return { manifest, fields: [found.name, ...found.parents] }
}

export const changesOf = ({ vary }: Experiment): string[] => vary.split(' ')

export const variedFields = (experiment: Experiment): string[] =>
  changesOf(experiment).flatMap((change) => applyChange(experiment.manifest, change).fields)

/** A second unchanged copy exposes a custom observation that depends on a name, on the order or on chance. */
function copiesOf(experiment: Experiment) {
  const unchanged = { experiment, change: undefined, manifest: experiment.manifest }
  const changed = changesOf(experiment).map((change) => ({
    experiment,
    change,
    manifest: applyChange(experiment.manifest, change).manifest,
  }))
  return [unchanged, ...changed, ...(experiment.observe ? [unchanged] : [])]
}

export interface Result {
  readonly experiment: Experiment
  readonly change: string | undefined
  readonly observed: string
}

/** Throws if the API server rejects a copy: a validation error is not an effect. */
export function runSuite({ options, fixtures, experiments }: Suite): Result[] {
  const shared = cluster(options)
  if (fixtures.length > 0) shared.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: fixtures }))
  shared.advance('1m')
  const copies = experiments.flatMap(copiesOf).map((copy, index) => {
    const name = `copy-${index}`
    const expand = (text: string) =>
      text
        .replaceAll('SELF', name)
        .replace(/"?OWN_PORT"?/g, String(30_000 + index))
        .replaceAll('OWN_OCTET', String(100 + index))
    const text = expand(JSON.stringify(copy.manifest))
    try {
      shared.apply(JSON.parse(text))
    } catch (cause) {
      throw new Error(`Cannot apply the copy for ${copy.change ?? copy.experiment.vary}`, { cause })
    }
    return { ...copy, subject: { ...shared, name, expand, pod: () => shared.get('pod', name)! } }
  })
  shared.advance('1m')
  for (const { experiment, subject } of copies) experiment.act?.(subject)
  shared.advance('1m')
  return copies.map(({ experiment, change, subject }) => {
    const text = String((experiment.observe ?? output)(subject))
    return { experiment, change, observed: text.replaceAll(subject.name, 'SELF').trim().replace(/\s+/g, ' ') }
  })
}
