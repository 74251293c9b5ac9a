/** What the terminal asks the cluster's worker. */

import { type Completions, complete } from '#engine/cluster/terminal/completion.ts'
import type { TerminalName } from '../../session/messages.ts'
import type { Cluster } from '../../session/worker/session.ts'

export const completion = ({ history }: Cluster, line: string, terminal: TerminalName): Completions =>
  complete(history.world, line, terminal)
