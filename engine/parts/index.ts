/** All parts at once, for doors that have the whole engine at hand: commands, tests, the library. */
import './person.ts'
import './programs.ts'
import './network.ts'
import './host.ts'
import './control-plane.ts'
import './checks.ts'
import './helm.ts'
import './kubectl.ts'
