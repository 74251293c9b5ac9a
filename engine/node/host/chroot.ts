/**
 * `chroot /host` in a node debugging Pod. The Pod already shares the host's PID and network namespaces, so this opens a
 * login session on the machine.
 *
 * Left out: any root other than the host filesystem.
 */

import { normalPath } from '../../images/file-tree.ts'
import type { Command } from '../../shell/command.ts'
import type { NodeHost } from '../programs/node-host.ts'
import { HOST } from '../slice.ts'
import { onLogin } from './shell.ts'
import { beginTalk, goOn, type Talk, type Talked } from './talk.ts'

const isWholeMachine = (host: NodeHost, path: string): boolean =>
  host.files().mounts.some(({ at, source }) => at === path && source.trimEnd() === 'host')

const SHELLS: ReadonlySet<string | undefined> = new Set([undefined, 'sh', 'bash', '/bin/sh', '/bin/bash'])

function enter(host: NodeHost, [, root = 'DIRECTORY', ...words]: readonly string[]): Talked {
  if (!isWholeMachine(host, normalPath(root)))
    return [null, { stderr: `chroot: kubefold models only the node's root filesystem, not ${root}\n`, exit: 1 }]
  const { turn } = host.kernel()
  const session = `chroot-${turn.at.now}`
  const isShell = words.length < 2 && SHELLS.has(words[0])
  const terminal = host.isAtTerminal && isShell
  onLogin(turn, {
    type: 'login/opened',
    session,
    ...(!isShell && { command: words.join(' ') }),
    ...(terminal && { terminal }),
  })
  return beginTalk(turn, HOST, session, terminal)
}

export const chroot = (host: NodeHost): Command<Talk | null> => ({
  run: (talk, input, { argv }) => {
    if (talk) return goOn(host.kernel().turn, talk, input)
    return input.type === 'signal' ? [null, { exit: 130 }] : enter(host, argv)
  },
})
