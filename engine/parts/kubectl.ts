/** kubectl inside a container. Loaded when a script in a container first runs it. */
import * as kubectl from '../images/kubectl.ts'
import { registerPart } from '../std/part.ts'

registerPart('kubectl', kubectl)
