/** Hints of EndpointSlices in proportion to zones, for Services that ask for them. */
import * as zoneHints from '../controllers/endpointslice/zone-hints.ts'
import { bringPart } from '../std/part.ts'

bringPart('zone-hints', zoneHints)
