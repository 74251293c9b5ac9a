/** The trials of an application: its changed objects are deployed in a new cluster, and go through the same scenarios. */

import type { AssumedProgram } from '../../../images/registry/image-settings.ts'
import { lazy } from '../../../std/cache.ts'
import { isWithin } from '../../../std/paths.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import type { Application } from '../../model/applications/application.ts'
import type { ObjectChange, PatchSource } from '../../model/applications/remedy.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { isDeployed } from '../../model/findings/deployment-evidence.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import { checkApplication } from '../../plain-check/application.ts'
import { patchFor } from '../patch/patch-for.ts'
import { withChanges } from '../patch/with-changes.ts'
import { targetsIn } from '../remedies/catalogue.ts'
import type { RemedySettings } from '../remedies/remedy.ts'
import { problemsOfApplication } from './problems.ts'
import { type ScenarioSearch, searchScenarioRemedies } from './scenario-search.ts'
import type { PatchScope, Subject } from './subject.ts'

export interface SubjectContext {
  readonly files: FileTree
  readonly secrets: Secrets
  /** Only files in these are edited. */
  readonly checkedPaths: readonly string[]
  readonly settings: RemedySettings
  readonly onTrial: (name: string) => void
  /** Gets a sentence about each set of remedies that is better than those before it. */
  readonly onBest?: ((text: string) => void) | undefined
}

export const applicationId = ({
  environment,
  name,
  path,
}: Pick<Application, 'environment' | 'name' | 'path'>): string => JSON.stringify([environment, name, path])

/** Only what is deployed gets a fix. What a chart renders with its values for CI never is. */
export const mayGetFix = ({ ciValues, evidence }: Application): boolean =>
  !ciValues && (!evidence || isDeployed(evidence))

/** The paths in which a patch of this source may edit files. */
export function pathsInScope(
  { files, checkedPaths }: Pick<SubjectContext, 'files' | 'checkedPaths'>,
  { type, path }: PatchSource,
  scope: PatchScope,
): readonly string[] {
  if (scope === 'shared' || type !== 'kustomize' || path === undefined) return checkedPaths
  const isChecked = checkedPaths.some((root) => isWithin(files.realPath(path), files.realPath(root)))
  return isChecked ? [path] : checkedPaths
}

export function applicationSubject(
  application: Application,
  options: ApplicationOptions,
  context: SubjectContext,
): Subject {
  const { files, secrets, settings, onTrial } = context
  const { name, manifests, environment } = application
  const { seed } = options
  const { config } = options.environment
  const run = (
    changes: readonly ObjectChange[],
    trialSeed: number,
    assumedPrograms?: readonly AssumedProgram[],
  ): ApplicationResult => {
    onTrial(name)
    const changed = { ...application, manifests: withChanges(manifests, changes) }
    const environment = { ...options.environment, ...(assumedPrograms && { assumedPrograms }) }
    return checkApplication(changed, { ...options, environment, seed: trialSeed })
  }
  const onBest = (text: string): void => context.onBest?.(secrets.mask(`${name}: ${text}`))
  const asItIs = lazy(() => run([], seed))
  const simulate: ScenarioSearch['simulate'] = (changes, trialSeed, assumed) =>
    changes.length === 0 && trialSeed === seed && !assumed ? asItIs() : run(changes, trialSeed, assumed)
  return {
    type: 'application',
    name: environment === undefined ? name : `${name} (${environment})`,
    id: applicationId(application),
    contents: [manifests.map(({ object }) => object), application.findings.map(({ rule }) => rule)],
    secrets,
    targets: lazy(() => targetsIn(manifests, settings)),
    problems: () => problemsOfApplication(asItIs()),
    search: (accepted) =>
      searchScenarioRemedies({ manifests, seed, settings, images: config.images, simulate, accepted, onBest }),
    patchesFor: (changes, scope) => [
      patchFor(files, { ...application, checkedPaths: pathsInScope(context, application, scope), secrets }, changes),
    ],
  }
}
