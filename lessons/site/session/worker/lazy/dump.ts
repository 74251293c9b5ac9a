/** Importing this file registers what opens a dump, and what draws it, as a part (a lazily loaded module). */
import { worldForTerminal } from '#engine/cluster/observed/terminal/world.ts'
import { registerPart } from '#engine/std/part.ts'
import { observedScene } from '../../../ui/cluster/observed-scene.ts'

registerPart('dump', { worldForTerminal, observedScene })
