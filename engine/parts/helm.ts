/** The large tools for manifests: helm, with its template engine and the bundled charts, and yq. Loaded when one is first run. */
import * as helm from '../helm/helm.ts'
import * as yq from '../shell/commands/yq/yq.ts'
import { registerPart } from '../std/part.ts'

registerPart('helm', { ...helm, ...yq })
