/** kubectl in a container. Needed when a script there runs it. */
import * as kubectl from '../images/kubectl.ts'
import { bringPart } from '../std/part.ts'

bringPart('kubectl', kubectl)
