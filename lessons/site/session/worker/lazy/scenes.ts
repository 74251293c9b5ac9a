/** Importing this file registers the code that builds scenes as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import { exerciseWorld, withManifests } from '../exercise.ts'

registerPart('scenes', { exerciseWorld, withManifests })
