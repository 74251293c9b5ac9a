/** The top level of `kubefold render`. It loads the input as `kubefold check` does, and returns the objects instead of deploying them. */
import type { JsonObject } from '../std/json-value.ts'
import { unique } from '../std/lists.ts'
import { similarName } from '../std/similar-name.ts'
import { requireInput } from './load/discovery/require-input.ts'
import { selectEnvironment } from './load/environments.ts'
import { manifestsToApply } from './load/flux/manifests-to-apply.ts'
import { secretsOfInput } from './load/input-secrets.ts'
import { loadRevision } from './load/revision.ts'
import { type Application, leavesInputUnread } from './model/applications/application.ts'
import type { FileTree } from './model/files/file-tree.ts'
import type { Finding } from './model/findings/finding.ts'
import type { Assumption } from './model/objects/assumption.ts'
import { type RunOptions, revisionOptionsOf } from './options.ts'
import { maskObject } from './report/mask/mask-object.ts'
import { maskResult } from './report/mask/mask-results.ts'
import { withTargetCluster } from './run.ts'

export interface RenderChoices {
  /** `--application` */
  readonly applicationName: string | undefined
  /** `--show-secrets` */
  readonly showsSecrets: boolean
}

export interface ApplicationObjects extends Pick<Application, 'name' | 'environment'> {
  readonly objects: readonly JsonObject[]
}

export interface Rendering {
  readonly applications: readonly ApplicationObjects[]
  /** The errors and gaps that may have left objects out. */
  readonly findings: readonly Finding[]
  /** Where the objects have a made-up value in place of an encrypted or unknown one. */
  readonly dummyValues: readonly Assumption[]
}

const MAX_LISTED_NAMES = 20

/** `Kustomization flux-system/web` is also selected by `flux-system/web` and by `web`, if that is unambiguous. */
function selectApplication(files: FileTree, applications: readonly Application[], wanted: string): string {
  const names = unique(applications.map(({ name }) => name))
  if (names.includes(wanted)) return wanted
  const matching = names.filter((name) => name.endsWith(`/${wanted}`) || name.endsWith(` ${wanted}`))
  if (matching.length === 1) return matching[0]!
  const listed = (some: readonly string[]): string => {
    const quoted = some.slice(0, MAX_LISTED_NAMES).map((name) => `"${name}"`)
    return some.length > MAX_LISTED_NAMES ? `${quoted.join(', ')}, …` : quoted.join(', ')
  }
  if (matching.length > 1)
    return files.reject(`the application "${wanted}" is ambiguous. Use one of ${listed(matching)}`)
  const meant = similarName(wanted, [...names, ...names.map((name) => name.split('/').at(-1)!)])
  const hint = meant ? `Did you mean "${meant}"?` : `The applications are ${listed(names)}`
  return files.reject(`there is no application "${wanted}". ${hint}`)
}

const isDummyValue = ({ type, standInFields }: Assumption): boolean =>
  type === 'sops-encrypted' || type === 'ignored-file' || standInFields !== undefined

/**
 * Returns the objects that a check would deploy.
 *
 * The result must not be applied to a cluster, because it differs from what the real tools deploy:
 * - The values of Secrets, and other values that may end up in a Secret, are masked unless `--show-secrets` is given. A
 *   password that is in no Secret is printed in clear text.
 * - Made-up text stands for an encrypted value, for a variable that is set outside the files, and for the name of a
 *   hook that uses `generateName`.
 * - A chart is rendered as for a first installation. `lookup` finds nothing, random values differ from those of the
 *   real release, and upgrade hooks are left out.
 * - The labels and annotations by which Flux, Argo CD and Helm recognise their objects are left out.
 */
export function renderSources(
  files: FileTree,
  requested: RunOptions,
  { applicationName, showsSecrets }: RenderChoices,
): Rendering {
  const revision = loadRevision(
    { ...files, skipsValueChecks: true },
    revisionOptionsOf(withTargetCluster(files, requested)),
  )
  requireInput(files, revision.sources, requested.paths)

  let selected = revision.applications
  if (requested.environmentName !== undefined) {
    const environment = selectEnvironment(files, selected, requested.environmentName)
    selected = selected.filter((application) => application.environment === environment)
  }
  if (applicationName !== undefined) {
    const name = selectApplication(files, selected, applicationName)
    selected = selected.filter((application) => application.name === name)
  }

  const secrets = secretsOfInput([revision], undefined)
  const applications = selected.map((application) => ({
    name: application.name,
    environment: application.environment,
    objects: manifestsToApply(application).map(({ object }) => (showsSecrets ? object : maskObject(object, secrets))),
  }))
  const findings = [...revision.findings, ...selected.flatMap((application) => application.findings)]
  const dummyValues = selected.flatMap(({ assumptions }) => assumptions.filter(isDummyValue))
  return { applications, ...maskResult({ findings: findings.filter(leavesInputUnread), dummyValues }, secrets) }
}
