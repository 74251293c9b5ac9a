/** The API server for whoever speaks HTTP from outside the world: a real kubectl, a replayed conversation. */
import * as frontDoor from '../cluster/front-door.ts'
import { bringPart } from '../std/part.ts'

bringPart('front-door', frontDoor)
