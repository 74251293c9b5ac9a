/** A text that a container receives as a variable, an argument or a file, with its origin. */
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export type ConfigKind = 'ConfigMap' | 'Secret'

export interface ReceivedText {
  readonly text: string
  /** The text without what comes from a Secret. */
  readonly textWithoutSecrets: string
  /** Where the text is written. */
  readonly manifest: Manifest
  readonly path: FieldPath
  /** For a text in the Pod spec, its form before the kubelet expands it. */
  readonly written?: string
  /** For a text in the Pod spec, the names in its `$(NAME)` references that the kubelet has no value for. */
  readonly unresolved?: readonly string[]
  /** For a text that is not in the Pod spec, the key that holds it. */
  readonly source?: { readonly kind: ConfigKind; readonly name: string; readonly key: string }
  /** The container gets the whole ConfigMap or Secret, and may not read this key. */
  readonly isLoadedInBulk?: true
  /** A later `envFrom` source, whose keys are unknown, may replace this variable. */
  readonly mayBeReplaced?: true
}

/** Replaces a value that the checker cannot know, such as one that SOPS encrypted. It is never read as an address. */
export const UNKNOWN_TEXT = '$(unknown)'

export const unknownText = (manifest: Manifest, path: FieldPath): ReceivedText => ({
  text: UNKNOWN_TEXT,
  textWithoutSecrets: UNKNOWN_TEXT,
  manifest,
  path,
})
