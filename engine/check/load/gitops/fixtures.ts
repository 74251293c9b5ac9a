/** Small Flux and Argo CD repositories for tests, and short texts for what loading them gives. Fields are written as for `mapping`. */
import type { Application } from '../../model/applications/application.ts'
import { type Config, DEFAULT_CONFIG } from '../../model/applications/config.ts'
import type { DeliveryStep } from '../../model/applications/delivery.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { type FileTree, memoryFiles } from '../../model/files/file-tree.ts'
import { nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { loadSources } from '../discovery/discover.ts'
import { declaredObjectsOf, newGrowingCluster } from '../entry-points/known-objects.ts'
import type { SourceOptions } from '../files/discovery-context.ts'
import { readManifests } from '../files/read-manifests.ts'
import { mapping, yaml } from '../fixtures.ts'
import type { RenderScope } from './tool.ts'

type Files = Readonly<Record<string, string>>

export const CLONE_URL = 'https://git.example.com/deploy'
export const BOOTSTRAP_SOURCE = 'sourceRef: {kind: GitRepository, name: flux-system}'

/** `fields` replace the `defaults` with the same key. */
function withSpec(title: string, defaults: string, fields: string, metadata: string): string {
  const spec = { ...mapping(defaults), ...mapping(fields) }
  return yaml(title, `metadata: {${metadata}}, spec: ${JSON.stringify(spec)}`)
}

/** It applies the folder with its name. */
export const kustomization = (name: string, spec = ''): string =>
  withSpec(
    `Kustomization.kustomize.toolkit.fluxcd.io flux-system/${name}`,
    `path: ${name}, ${BOOTSTRAP_SOURCE}`,
    spec,
    '',
  )

/** It installs the folder `chart`. */
export const helmRelease = (spec = '', name = 'db'): string =>
  withSpec(
    `HelmRelease.helm.toolkit.fluxcd.io flux-system/${name}`,
    `chart: {spec: {chart: chart, ${BOOTSTRAP_SOURCE}}}`,
    spec,
    '',
  )

export const resourceSet = (spec: string, metadata = ''): string =>
  withSpec('ResourceSet.fluxcd.controlplane.io flux-system/set', '', spec, metadata)

export const fluxSource = (kind: string, name: string, spec = ''): string =>
  withSpec(`${kind}.source.toolkit.fluxcd.io flux-system/${name}`, `url: '${CLONE_URL}'`, spec, '')

/** It deploys the folder with its name to the namespace `shop`. */
export const argoApplication = (name: string, spec = '', metadata = ''): string =>
  withSpec(
    `Application.argoproj.io argocd/${name}`,
    `project: default, destination: {name: in-cluster, namespace: shop}, source: {repoURL: '${CLONE_URL}', path: ${name}}`,
    spec,
    metadata,
  )

/** Loads a clone of `CLONE_URL`. */
export const loadClone = (files: Files, options: Partial<SourceOptions> = {}): readonly Application[] =>
  loadSources({ ...memoryFiles(files, '/repo'), gitRemotes: () => [CLONE_URL] }, { paths: ['.'], ...options })
    .applications

/** @param root The objects in the folder of the cluster. The folder `web` has one ConfigMap, unless `files` replace it. */
export const loadFluxCluster = (
  root: string,
  files: Files = {},
  options: Partial<SourceOptions> = {},
): readonly Application[] =>
  loadClone({ 'clusters/prod/all.yaml': root, 'web/all.yaml': yaml('ConfigMap flux-system/web'), ...files }, options)

/** What the Flux or Argo CD object with this name deploys. */
export const applicationOf = (applications: readonly Application[], name: string): Application =>
  applications.find((application) => application.deployedBy && application.name.endsWith(`/${name}`))!

/** `error not-permitted repository; note no-provider`: the severity of each finding, its cause, and the typed details of that. */
export const causesIn = (applications: readonly Application[]): string =>
  applications
    .flatMap(({ findings }) => findings)
    .map(({ severity, cause }) => {
      const details = Object.values(cause).flatMap((detail) => detail?.type ?? [])
      return [severity, cause.type, ...details].join(' ')
    })
    .join('; ')

/** `apply a b; wait a`. The names of a step are sorted, so this does not show the order within it. */
export const stepsText = (steps: readonly DeliveryStep[]): string =>
  steps.map(({ type, manifests }) => [type, ...manifests.map(nameOf).sort()].join(' ')).join('; ')

interface ScopeContents {
  /** The YAML documents of the objects that the cluster has so far. */
  readonly deployed?: string
  /** The YAML documents that are written elsewhere in the input, by their file. */
  readonly declared?: Files
  readonly files?: FileTree
  readonly config?: Partial<Config>
  readonly incompletelyRendered?: readonly Manifest[]
}

/** What a GitOps tool knows while it renders, without loading a repository. `guesses` collects those that it records. */
export function renderScope(contents: ScopeContents = {}): RenderScope & { readonly guesses: readonly Guess[] } {
  const { files = memoryFiles({}, '/repo'), config, incompletelyRendered = [] } = contents
  const cluster = newGrowingCluster()
  cluster.add(readManifests(contents.deployed ?? '', 'deployed.yaml').manifests)
  for (const gitOpsObject of incompletelyRendered) cluster.markIncomplete(gitOpsObject)
  const sources = Object.entries(contents.declared ?? {}).map(([file, text]) => readManifests(text, file))
  const guesses: Guess[] = []
  const context = { files, config: { ...DEFAULT_CONFIG, ...config }, existing: [] }
  return {
    context: context as unknown as RenderScope['context'],
    root: '.',
    deployed: cluster.deployed,
    declared: declaredObjectsOf(sources),
    addGuess: (guess) => void guesses.push(guess),
    guesses,
  }
}
