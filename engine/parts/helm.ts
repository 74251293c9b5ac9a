/** The helm command, its template engine and the bundled charts. Loaded when helm is first run. */
import * as helm from '../helm/helm.ts'
import { registerPart } from '../std/part.ts'

registerPart('helm', helm)
