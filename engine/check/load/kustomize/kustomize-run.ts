/** Runs `kustomize build` without a network, and caches the result, so that a kustomization that is loaded several times is built once. */

import { isKubectlError } from '../../../kubectl/errors.ts'
import { NO_FLAGS } from '../../../kubectl/flags.ts'
import { buildResources, type TransformerStep } from '../../../kubectl/kustomize/build.ts'
import type { ChartRender } from '../../../kubectl/kustomize/helm-charts.ts'
import { emptyOutput, type Session } from '../../../kubectl/session.ts'
import { collectNotices, isRefusal, type Notice } from '../../../std/notice.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { QueryInputs } from '../../model/files/query-store.ts'
import { withReadListener } from '../../queries/reads.ts'
import { ask, type Query } from '../../queries/store.ts'
import type { KustomizationReference } from '../files/kustomize-references.ts'
import { offlineClient } from '../files/offline-client.ts'
import { ksopsOutput } from './ksops.ts'
import { localCopies } from './kustomize-copies.ts'
import { type UnmatchedEntry, unmatchedEntryOf } from './unmatched-entries.ts'

/** Enables `helmCharts`, as `kustomize build --enable-helm` does. */
const HELM_OPTIONS = { command: 'helm', apiVersions: [], kubeVersion: '', isDebugged: false }

/** What `--helm-kube-version` and `--helm-api-versions` tell the charts of a kustomization. */
export interface ChartCapabilities {
  readonly kubeVersion: string
  readonly apiVersions: readonly string[]
}

export interface BuildSettings {
  readonly capabilities?: ChartCapabilities | undefined
  /** The tool that builds it cannot run plugins, so nothing stands in for KSOPS. */
  readonly refusesPlugins?: boolean | undefined
  /** Decides the random values and the time that charts see. */
  readonly seed?: number | undefined
}

/** The result of one build. `leavesRoot` says that it read a file outside the folder of its kustomization. */
interface KustomizeRun {
  readonly built: ReturnType<typeof buildResources>
  readonly refusals: readonly Notice[]
  readonly leavesRoot: boolean
  /** The build has met a chart or a plugin, or has failed, so it may depend on its `BuildSettings`. */
  readonly usesSettings: boolean
  readonly renders: readonly ChartRender[]
  readonly unmatched: readonly UnmatchedEntry[]
  /** The contents of the files that the build read. */
  readonly contents: readonly Uint8Array[]
}

function runKustomize(
  files: FileTree,
  root: string,
  references: readonly KustomizationReference[],
  { capabilities, seed, refusesPlugins }: BuildSettings,
): KustomizeRun {
  const contents: Uint8Array[] = []
  const recorded = withReadListener(files, ({ bytes }) => contents.push(bytes))
  const renders: ChartRender[] = []
  const charts = { ...HELM_OPTIONS, ...capabilities, onRender: (render: ChartRender) => void renders.push(render) }
  // `copies` gives kustomize the downloads of remote entries, so that it needs no network.
  const copies = localCopies(recorded, root, references, seed)
  const client = copies.clientIn(root) ?? offlineClient(recorded, root, seed)
  // A build reads no flags: they only describe the connection to a cluster.
  const session: Session = { client, commandPath: 'kustomize build', flags: NO_FLAGS, output: emptyOutput(), state: {} }
  let hasPlugin = false
  const pluginOutput: typeof ksopsOutput = (loader, config) => {
    hasPlugin = true
    return refusesPlugins ? undefined : ksopsOutput(loader, config)
  }
  const unmatched: UnmatchedEntry[] = []
  // An entry may be meant for a remote part that was not fetched.
  const onTransform = copies.isPartial
    ? undefined
    : (step: TransformerStep) => void unmatched.push(...unmatchedEntryOf(step))
  const options = { charts, copies, pluginOutput, onTransform }
  let leavesRoot = false
  const onLeavingRoot = (): void => {
    leavesRoot = true
  }
  const [built, notices] = collectNotices(() => buildResources(session, '.', { ...options, onLeavingRoot }))
  const usesSettings = hasPlugin || renders.length > 0 || isKubectlError(built)
  return { built, refusals: notices.filter(isRefusal), leavesRoot, usesSettings, renders, unmatched, contents }
}

interface BuildInputs extends QueryInputs {
  readonly files: FileTree
  /**
   * A cached build depends on the functions of its inputs that it has called. `use` is called only if the build needed `values`, so
   * discovery, Flux and Argo CD share most builds.
   */
  readonly settings: { readonly values: BuildSettings; readonly use: () => BuildSettings }
}

interface BuildKey {
  readonly root: string
  readonly remote: readonly KustomizationReference[]
}

const BUILD: Query<BuildInputs, BuildKey, KustomizeRun> = {
  name: 'build',
  subjectOf: ({ root }) => root,
  compute({ files, settings }, { root, remote }) {
    const run = runKustomize(files, root, remote, settings.values)
    if (run.usesSettings) settings.use()
    return run
  },
  isShared: true,
}

/** Builds the kustomization in the folder `root`, or reuses an earlier build of the same inputs. */
export function cachedBuild(
  files: FileTree,
  root: string,
  references: readonly KustomizationReference[],
  values: BuildSettings,
): KustomizeRun {
  const inputs = { files, settings: { values, use: () => values } }
  const remote = references.filter(({ source }) => source)
  return ask(files.queries, BUILD, inputs, { root, remote })
}
