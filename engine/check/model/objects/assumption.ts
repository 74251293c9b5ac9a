/** Something that the checker had to guess, because the input does not specify it. */
import { jsonAtPath } from '../../../std/json-value.ts'
import type { Place } from '../findings/finding.ts'
import type { Manifest } from './manifest.ts'

/** Assumptions are grouped by topic in reports. */
export type AssumptionTopic =
  'images' | 'nodes' | 'objects' | 'custom-resources' | 'add-ons' | 'input' | 'behavior' | 'traffic'

/** The assumptions that later stages of the checker recognise. */
export type AssumptionType =
  /** An object that a manifest needs is not in the input, and nothing in the input is known to create it. */
  | 'assumed-to-exist'
  /** The same for something that the subject needs, such as the volume of a claim or the Pods of a Service. */
  | 'target-assumed-to-exist'
  /** A file of a kustomize generator is ignored by git, and got a dummy value. */
  | 'ignored-file'
  /** The Config describes no nodes, so they were chosen to fit the manifests. */
  | 'inferred-nodes'
  /** A dump has no object of the kind, so the object of the new revision is taken to be running. */
  | 'kind-not-in-dump'
  /** The user's cluster has the field or the kind, and the simulation ran without it. */
  | 'left-out'
  /** A kustomization was built without load restrictions. */
  | 'reads-outside-root'
  | 'sops-encrypted'
  /** No CRD or schema is known for a custom resource. */
  | 'unvalidated-custom-resource'

export interface Assumption {
  /** Reports do not show it. */
  readonly type?: AssumptionType
  readonly topic: AssumptionTopic
  /** What it is about, short enough for a list: `ghcr.io/acme/web:1.4`, `Secret shop/db`. */
  readonly subject: string
  /** What was assumed, without the subject. Reports list subjects with the same message together. */
  readonly message: string
  /** The first place in the input that needed it. */
  readonly place: Place
  /**
   * For a placeholder such as `${HOST}`, every field that got a dummy value (a made-up value). A finding at one of them rests on a guess.
   * The key keeps its former name, because the results of shards are stored.
   */
  readonly standInFields?: readonly DummyValueField[]
}

export interface DummyValueField {
  readonly path: readonly string[]
  readonly place: Place
  /** If the field is the name of the object, that name with its placeholder. */
  readonly writtenName?: string
}

/** Records that the field at `path` got a dummy value. `assumptions` has one entry for each placeholder. */
export function addDummyValue(
  assumptions: Map<string, Assumption>,
  manifest: Manifest,
  path: readonly string[],
  assumption: Omit<Assumption, 'place'>,
): void {
  const place = manifest.placeOf(path)
  const isName = path.join('.') === 'metadata.name'
  const field = { path: [...path], place, ...(isName && { writtenName: String(jsonAtPath(manifest.object, ...path)) }) }
  const first = assumptions.get(assumption.subject) ?? { ...assumption, place }
  assumptions.set(assumption.subject, { ...first, standInFields: [...(first.standInFields ?? []), field] })
}

export const dummyValueFieldsOf = (assumptions: readonly Assumption[]): readonly DummyValueField[] =>
  assumptions.flatMap(({ standInFields = [] }) => standInFields)

export const isDummyPort = ({ path }: DummyValueField): boolean => /(?:^p|P)ort$/.test(path.at(-1) ?? '')
