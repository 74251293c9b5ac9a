/** A machine as its administrator meets it: shells on it, its services, what its runtime says. Needed when somebody logs in. */
import * as host from '../node/host/host.ts'
import { bringPart } from '../std/part.ts'

bringPart('host', host)
