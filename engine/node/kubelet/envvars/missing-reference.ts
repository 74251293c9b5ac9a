/** The result of looking up a ConfigMap, Secret or key that does not exist. */

export interface MissingReference {
  readonly problem: string
}

export const missing = (problem: string): MissingReference => ({ problem })

export const isMissing = (found: unknown): found is MissingReference =>
  typeof found === 'object' && found !== null && 'problem' in found

export type ResolvedValue = string | undefined | MissingReference
