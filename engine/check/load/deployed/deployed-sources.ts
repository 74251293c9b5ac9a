/** Loads the sources as the repository deploys them, each with the evidence for that. */

import { unique } from '../../../std/lists.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { CreatedObject, Pipeline, RemoteInstall, SourceCommand } from '../../model/files/pipeline.ts'
import type { DeploymentEvidence } from '../../model/findings/deployment-evidence.ts'
import { loadSources, type Sources } from '../discovery/discover.ts'
import type { SourceOptions } from '../files/discovery-context.ts'
import { commandFinder, isDeployment, manifestFilesOf, onlyFile } from '../files/pipeline-commands.ts'
import { readPipeline } from '../pipeline/read-pipeline.ts'
import { withEvidence } from './evidence.ts'
import { isInTestScript } from './former-test-scripts.ts'
import { asNamed } from './named-applications.ts'
import { withSettingsGuess } from './named-sources.ts'
import { type Scope, scopeOf } from './scope.ts'
import { withUnknownDeployments } from './unknown-deployment.ts'
import { withUnknownParents } from './unknown-parents.ts'

export interface DeployedSources extends Sources {
  /** The manifests that a program or a person fills in, by path. The other files of their application may be deployed as they are. */
  readonly templates?: ReadonlyMap<string, DeploymentEvidence>
  /** The commands have settings, and `ignoresPipelineSettings` or `keepsFormerNames` has kept them from applying. */
  readonly hasIgnoredSettings?: boolean
}

const NO_PIPELINE: Pipeline = { commands: [], createdObjects: [], remoteInstalls: [], templates: [] }

/** A chart names what its clients use after its release: `cache`, or `cache-redis-master`. A `*` stands for any text. */
function objectsOfRemoteChart({ place, chart, release, namespace }: RemoteInstall): readonly CreatedObject[] {
  const stem = release ?? (chart && `*${chart}`)
  if (stem === undefined) return []
  return ['Service', 'Secret', 'ConfigMap'].flatMap((kind) =>
    [stem, `${stem}-*`].map((name) => ({ place, kind, name, ...(namespace && { namespace }) })),
  )
}

const hasSettings = ({ type, namespace, variables }: SourceCommand): boolean =>
  type === 'helm' || namespace !== undefined || Object.keys(variables).length > 0

/** Test data stays skipped: a command that applies it is a test, often of an invalid manifest. */
function hiddenSourcesOf({ isHidden, isExample }: Scope, deployments: readonly SourceCommand[]): readonly string[] {
  const named = deployments.flatMap(({ paths, isGuess }) => (isGuess ? [] : paths))
  return unique(named).filter((path) => isHidden(path) && !isExample(path))
}

const EXAMPLE_FILE = /[._-](?:example|sample|template|tmpl|dist)\.(?:ya?ml|json)$/i

function exampleFilesOf(
  files: FileTree,
  { applications }: Sources,
  scope: Scope,
  commands: readonly SourceCommand[],
): readonly string[] {
  if (!scope.isWholeRepository) return []
  const commandsOf = commandFinder(
    files,
    commands.filter(({ isEdited }) => !isEdited),
  )
  const isApplied = (application: Application, file: string): boolean =>
    commandsOf(onlyFile(application, file)).length > 0
  return applications
    .filter(({ type, deployedBy, environment }) => type === 'manifests' && !deployedBy && environment === undefined)
    .flatMap((application) =>
      manifestFilesOf(application).filter(
        (file) => EXAMPLE_FILE.test(file) && !scope.isNamed(file) && !isApplied(application, file),
      ),
    )
}

export function loadDeployedSources(files: FileTree, options: SourceOptions): DeployedSources {
  const scope = scopeOf(files, options)
  if (!scope) {
    const listed = loadSources(files, options)
    return { ...listed, applications: listed.applications.map(asNamed) }
  }
  const pipeline = scope.isWholeRepository ? readPipeline(files, scope.roots, options) : NO_PIPELINE
  const createdObjects = [...pipeline.createdObjects, ...pipeline.remoteInstalls.flatMap(objectsOfRemoteChart)]
  const isFormerTest = (command: SourceCommand): boolean =>
    options.keepsFormerNames === true && isInTestScript(scope, command)
  const commands = pipeline.commands.map((command) =>
    isFormerTest(command) ? { ...command, isDryRun: true } : command,
  )
  const deployments = options.ignoresPipelineSettings ? [] : commands.filter(isDeployment)
  const ignored = pipeline.commands.filter(
    (command) => isDeployment(command) && (options.ignoresPipelineSettings || isFormerTest(command)),
  )
  const created = createdObjects.length > 0 && { createdByPipeline: createdObjects }
  const hiddenSources = hiddenSourcesOf(scope, deployments)
  const hidden = hiddenSources.length > 0 && { hiddenSources }
  const sources = loadSources(files, { ...options, ...created, ...hidden }, deployments)
  const { applications, listsDeployments } = withEvidence(files, sources, scope, commands)
  const facts = {
    scope,
    deploymentsOf: commandFinder(files, commands.filter(isDeployment)),
    listsDeployments,
    findings: sources.findings,
    hasValues: Boolean(options.values?.length || options.set?.length),
  }
  const named = (one: Application): Application =>
    asNamed(facts.hasValues ? one : withSettingsGuess(files, options, one))
  const chosen = scope.isWholeRepository ? applications : applications.map(named)
  const withParents = withUnknownParents(chosen, { ...facts, files, entryPoints: sources.entryPoints })
  return {
    ...sources,
    applications: withUnknownDeployments(withParents, facts).map((one) => ({ ...one, ...created })),
    ...(ignored.some(hasSettings) && { hasIgnoredSettings: true }),
    templates: new Map<string, DeploymentEvidence>([
      ...exampleFilesOf(files, sources, scope, commands).map((path) => [path, { type: 'example-file' }] as const),
      ...pipeline.templates.map(({ path, place }) => [path, { type: 'template', place }] as const),
    ]),
  }
}
