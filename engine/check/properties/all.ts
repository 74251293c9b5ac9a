/** Every property that a search checks. The page's live display loads only those of cluster.ts. */
import { PROPERTIES } from './cluster.ts'
import { controlPlaneProperties } from './control-plane/index.ts'
import type { Property } from './property.ts'

export const ALL_PROPERTIES: readonly Property[] = [...PROPERTIES, ...controlPlaneProperties]
