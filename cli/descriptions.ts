/**
 * Gives the engine the texts that `kubectl explain` prints, loaded on first use. Run from source, they are read from a devDependency;
 * the bundler replaces that import with the texts themselves.
 */
import { type Descriptions, lendDescriptions } from '../engine/api/descriptions.ts'
import { installedDescriptions } from '../scripts/generate/descriptions.ts'
import { bringColumnTexts } from './column-texts.ts'

let texts: Descriptions | undefined

export function bringDescriptions(): void {
  bringColumnTexts()
  lendDescriptions(() => (texts ??= installedDescriptions()))
}
