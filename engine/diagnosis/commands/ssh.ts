/** `ssh NODE COMMAND`, whose command is explained as if it had been typed on the node. */

import { getSorted } from '../../std/sorted.ts'
import { machineFiles } from '../lookup/file-access.ts'
import type { Chain } from '../model/chain.ts'
import { nodeReference } from '../nodes/machine.ts'
import { type Attempt, attemptOf } from './attempt.ts'
import { commandsOfLine } from './line.ts'
import { hasFailedToLogIn } from './messages.ts'

const nodeOf = ({ words }: Attempt): string => words[1]?.replace(/.*@/, '') ?? ''

/** Empty for any other command. */
export function attemptsOnNode(attempt: Attempt): readonly Attempt[] {
  const { name, words, inquiry } = attempt
  const machine = name === 'ssh' && getSorted(inquiry.world.machines, nodeOf(attempt))
  if (!machine || hasFailedToLogIn(attempt.subject.output)) return []
  const files = machineFiles(machine, inquiry.world.now)
  const subject = {
    ...attempt.subject,
    ...files,
    from: nodeReference(machine.name),
    namespace: 'default',
    commandNames: [],
  }
  return (commandsOfLine(words.slice(2).join(' '), files) ?? []).map((typed) => attemptOf(inquiry, subject, typed))
}

export const unreachableNodeChains = (attempt: Attempt): readonly Chain[] =>
  attempt.inquiry.follow({ type: 'object', object: nodeReference(nodeOf(attempt)) })
