/** Loads every part. Used by the CLI, the library and the tests. */
import './terminal.ts'
import './programs.ts'
import './network.ts'
import './host.ts'
import './control-plane.ts'
import './checks.ts'
import './checker.ts'
import './diagnosis.ts'
import './helm.ts'
import './extras.ts'
import { loadEmptyDescriptionsIfMissing } from '../api/descriptions.ts'

loadEmptyDescriptionsIfMissing()
