/**
 * Gives the engine the texts that `kubectl explain` prints, loaded on first use. Run from source, they are read from a devDependency;
 * the bundler replaces that import with the texts themselves.
 */
import { type Descriptions, setDescriptionProvider } from '../engine/api/descriptions.ts'
import { installedDescriptions } from '../scripts/generate/descriptions.ts'
import { registerColumnDescriptions } from './column-descriptions.ts'

let texts: Descriptions | undefined

export function bringDescriptions(): void {
  registerColumnDescriptions()
  setDescriptionProvider(() => (texts ??= installedDescriptions()))
}
