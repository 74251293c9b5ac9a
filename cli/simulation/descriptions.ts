/**
 * Gives the engine the texts that `kubectl explain` prints, loaded on first use. Run from source, they are read from a devDependency;
 * the bundler replaces that import with the texts themselves.
 */
import { loadDescriptions } from '../../engine/api/descriptions.ts'
import { lazy } from '../../engine/std/cache.ts'
import { installedDescriptions } from '../../scripts/generate/descriptions.ts'

const installed = lazy(installedDescriptions)

export function loadInstalledDescriptions(): void {
  loadDescriptions({
    get texts() {
      return installed()
    },
  })
}
