/** Replaces the descriptions of API fields until the test ends. Test files share the engine, and later ones need the real texts. */
import { onTestFinished } from 'vitest'
import {
  DESCRIPTIONS,
  type Descriptions,
  loadDescriptions,
  loadEmptyDescriptionsIfMissing,
} from '../../engine/api/descriptions.ts'
import { lazyPart, registerPart } from '../../engine/std/part.ts'

export function stubDescriptions(texts: Descriptions): void {
  loadEmptyDescriptionsIfMissing()
  const original = lazyPart<object>(DESCRIPTIONS)()
  onTestFinished(() => registerPart(DESCRIPTIONS, original))
  loadDescriptions({ texts })
}
