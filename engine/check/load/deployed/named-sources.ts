/**
 * A chart or a kustomization that the user names is checked without the settings that the rest of its repository gives it. An error that
 * those settings may repair rests on the guess that it is deployed without them.
 */
import { lazy } from '../../../std/cache.ts'
import { pathArgument } from '../../../std/shell-word.ts'
import type { Application } from '../../model/applications/application.ts'
import { failsToBuild, type Guess, withGuesses } from '../../model/applications/guess.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { join, relative } from '../../model/files/paths.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { loadSources } from '../discovery/discover.ts'
import type { SourceOptions } from '../files/discovery-context.ts'
import { isDeployment } from '../files/pipeline-commands.ts'
import { startOf } from '../files/positions.ts'
import { sourceOverridesIn } from '../files/source-overrides.ts'
import { fileText } from '../files/text.ts'
import { findPipelineFiles, repositoryRootOf } from '../pipeline/pipeline-files.ts'
import { readPipeline } from '../pipeline/read-pipeline.ts'

const MAX_DEPLOYERS = 3

/** The files with a Flux or Argo CD object that has the path of the chart. */
function deployerFilesOf(files: FileTree, root: string, chart: string): readonly string[] {
  const inRepository = relative(files.realPath(root), files.realPath(chart))
  const namesChart = (text: string): boolean =>
    /argoproj\.io|fluxcd\.io/.test(text) &&
    [...text.matchAll(/\b(?:path|chart): ["']?(?:\.\/)?([\w./-]*\w)/g)].some(([, path]) => path === inRepository)
  return findPipelineFiles(files, root, [root], () => [])
    .files.filter((file) => !file.chart && !file.isFixture && namesChart(fileText(files, file.path, 'scan')))
    .map(({ path }) => path)
    .slice(0, MAX_DEPLOYERS)
}

/** The chart as the deploy commands and the Flux and Argo CD objects of its repository install it. */
function releasesOf(files: FileTree, options: SourceOptions, root: string, chart: string): readonly Application[] {
  const commands = readPipeline(files, [root], options).commands.filter(isDeployment)
  const paths = [chart, ...deployerFilesOf(files, root, chart)]
  if (commands.length === 0 && paths.length === 1) return []
  return loadSources(files, { ...options, paths }, commands).applications.filter(
    ({ type, path, ciValues }) => type === 'helm' && !ciValues && files.realPath(path) === files.realPath(chart),
  )
}

/** The place of a deploy command or of a Flux or Argo CD object, if the chart renders with the values of all of them. */
function placeOfValues(releases: readonly Application[]): Place | undefined {
  if (releases.some(({ manifests }) => manifests.length === 0)) return undefined
  const { deployedBy, evidence } = releases[0] ?? {}
  return evidence?.type === 'command' ? evidence.place : deployedBy?.place
}

const MESSAGE =
  'was checked without the settings that its repository gives it; check the root of the repository instead'

export function withSettingsGuess(files: FileTree, options: SourceOptions, application: Application): Application {
  const { type, path, deployedBy, ciValues } = application
  if (type === 'manifests' || deployedBy || ciValues) return application
  const root = (): string => repositoryRootOf(files, path)
  const guessing = (place: Place | undefined, mayCause: Guess['mayCause'], more?: Partial<Guess>): Application => {
    if (!place) return application
    const assumption = { topic: 'input', subject: path, message: MESSAGE, place } as const
    return withGuesses(application, [
      { assumption, answer: { command: `kubefold check ${pathArgument(root())}` }, mayCause, ...more },
    ])
  }
  const isAtImage = ({ place, isWrongKey }: Finding): boolean =>
    !isWrongKey && /\bimage:/.test(fileText(files, place.file, 'scan').split('\n')[place.line - 1] ?? '')
  if (type === 'kustomize') return guessing(sourceOverridesIn(files, path).imagesPlace, isAtImage)
  // Only a failure is worth a search of the whole repository.
  const releases = lazy(() => releasesOf(files, options, root(), path))
  if (failsToBuild(application)) return guessing(placeOfValues(releases()), () => true)
  const mayCause = (): boolean => placeOfValues(releases()) !== undefined
  return guessing(startOf(join(path, 'Chart.yaml')), mayCause, {
    isLatent: true,
    otherReading: releases,
    renamesObjects: true,
  })
}
