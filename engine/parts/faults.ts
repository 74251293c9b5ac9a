/** What a search does to the cluster's programs. */
import * as faults from '../cluster/faults/component-faults.ts'
import { bringPart } from '../std/part.ts'

bringPart('faults', faults)
