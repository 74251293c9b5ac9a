/** The bundled controllers, which only the replay of a Check needs. */
import * as controllers from '../../../../engine/library/check-controllers.ts'
import { registerPart } from '../../../../engine/std/part.ts'

registerPart('controllers', controllers)
