/** Every property that a search checks. The page's live display loads only those of cluster.ts. */

import type { Property } from '../../search/property.ts'
import { PROPERTIES } from './cluster.ts'
import { controlPlaneProperties } from './control-plane/index.ts'

export const ALL_PROPERTIES: readonly Property[] = [...PROPERTIES, ...controlPlaneProperties]
