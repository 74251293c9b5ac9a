/**
 * Defines a step of loading, such as the render of a chart, as a query: a function whose result is reused while its key and all that it
 * has read are the same. The key always includes the flags and the Config, so none of them can be overlooked.
 */
import type { FileTree } from '../../model/files/file-tree.ts'
import type { QueryInputs } from '../../model/files/query-store.ts'
import { ask, type Query } from '../../queries/store.ts'
import type { DiscoveryContext } from './discovery-context.ts'
import { referenceFinder } from './kustomize-references.ts'

export interface LoadKey<Key> {
  readonly settings: Omit<DiscoveryContext, 'files' | 'referencesOf'>
  /** The Config may list one source twice, and each copy needs manifests of its own. */
  readonly sourceIndex: number | undefined
  /** The part of the key that is specific to the step, such as the path of a chart. */
  readonly own: Key
}

/** What a step may read: the files, and any `Others` that it declares. These reads are recorded. */
export type LoadInputs<Others> = Others & { readonly files: FileTree }

export interface LoadQuery<Key, Result, Others extends QueryInputs>
  extends Query<LoadInputs<Others>, LoadKey<Key>, Result> {}

/** `subjectOf` says what the step is about, such as a path. `compute` gets a context that is rebuilt on the recorded file tree. */
export function loadQuery<Key, Result, Others extends QueryInputs = QueryInputs>(
  name: string,
  subjectOf: (key: Key) => string,
  compute: (context: DiscoveryContext, key: Key, inputs: LoadInputs<Others>) => Result,
): LoadQuery<Key, Result, Others> {
  return {
    name,
    subjectOf: ({ own }) => subjectOf(own),
    compute: (inputs, { settings, own }) =>
      compute({ ...settings, files: inputs.files, referencesOf: referenceFinder(inputs.files) }, own, inputs),
  }
}

/** `files` and `referencesOf` are left out of the key, because what a step reads through them is recorded instead. */
export function loadKeyOf<Key>({ files: _, referencesOf: __, ...settings }: DiscoveryContext, own: Key): LoadKey<Key> {
  const { source, config, options } = settings
  return {
    // `outlining` decides which sources a run renders. That is decided before a step runs, so it is no part of the key.
    settings: { ...settings, options: { ...options, outlining: undefined } },
    sourceIndex: source && config.sources?.indexOf(source),
    own,
  }
}

/** Runs a step, or reuses its earlier result. */
export function load<Key, Result, Others extends QueryInputs>(
  context: DiscoveryContext,
  query: LoadQuery<Key, Result, Others>,
  key: Key,
  others?: Others,
): Result {
  const { files, followsDeployers } = context
  // `followsDeployers` is false only for the sources of a Check and of `cluster.existing`. Their results are not reused, because a Check
  // may name one source in several steps, and each needs manifests of its own.
  const store = followsDeployers ? files.queries : undefined
  return ask(store, query, { ...others, files } as LoadInputs<Others>, loadKeyOf(context, key))
}
