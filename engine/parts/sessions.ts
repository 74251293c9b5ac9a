/** What is typed into a running container: `kubectl exec` and `attach`. */
import * as sessions from '../node/session.ts'
import { bringPart } from '../std/part.ts'

bringPart('sessions', sessions)
