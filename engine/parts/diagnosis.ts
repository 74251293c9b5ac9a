/** The diagnosis, with its texts in both languages, and the terminal of a dump. Loaded at the first question, or with a dump. */
import * as observedCommands from '../cluster/observed/terminal/commands.ts'
import * as observedOutput from '../cluster/observed/terminal/output.ts'
import * as diagnosis from '../diagnosis/entry-points.ts'
import { registerLazyPart } from '../std/part.ts'
import './network.ts'

registerLazyPart('diagnosis', () => [diagnosis, observedCommands, observedOutput])
