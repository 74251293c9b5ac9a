/** Importing this file registers the project's cluster as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as project from '#exercises/project/cluster.ts'

// Its add-ons need these. Otherwise the cluster would be built again after each had loaded.
import '#engine/parts/network.ts'
import '#engine/parts/programs.ts'
import '#engine/parts/terminal.ts'

registerPart('project', project)
