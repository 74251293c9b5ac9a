/** What one types inside a container to see where one is: `ip`, `ping`, `ps`, `df`. Needed when somebody does. */
import * as tools from '../node/programs/tools/index.ts'
import { bringPart } from '../std/part.ts'

bringPart('tools', tools)
