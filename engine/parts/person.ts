/** Terminals: the shell with its commands, kubectl, and the API server's HTTP door that it speaks to. Needed when somebody types. */
import * as person from '../cluster/terminal/user-input.ts'
import { bringPart } from '../std/part.ts'

bringPart('person', person)
