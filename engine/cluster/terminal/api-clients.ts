/**
 * Registers kubectl and helm as commands of the user's terminal. `LastStart` records when the user last started one of them, so that
 * consecutive commands can be spaced in simulated time.
 */

import type { Client } from '../../kubectl/client.ts'
import { kubectl, resumeKubectl } from '../../kubectl/kubectl.ts'
import { type LastStart, type Program, type Send, toShellCommand } from '../../kubectl/shell-command.ts'
import { withUnmodelledWarnings } from '../../kubectl/unmodelled-warnings.ts'
import type { Command } from '../../shell/command.ts'
import { lazyPart } from '../../std/part.ts'

const helmModule = lazyPart<typeof import('../../helm/helm.ts')>('helm')

export type TerminalHooks = Pick<Client, 'isReplayingWith' | 'onEmptySelection'>

/** This kubectl can run helm, for kustomizations that use charts. */
const kubectlProgram = (hooks: TerminalHooks): Program => ({
  start: (argv, client) => kubectl(argv, { ...client, ...hooks, helm: (args) => helmModule().helm(args, client) }),
  resume: (running, client, ended) => resumeKubectl(running, { ...client, ...hooks }, ended),
})

const helmProgram = ({ isReplayingWith }: TerminalHooks): Program => ({
  start: (argv, client) => helmModule().helm(argv, client),
  resume: (running, client) => helmModule().resumeHelm(running, client),
  signal: (running) => (isReplayingWith?.('helm-dies-of-signals') ? undefined : helmModule().signalHelm(running)),
})

export const kubectlCommand = (send: Send, hooks: TerminalHooks, user?: LastStart): Command =>
  toShellCommand(
    kubectlProgram(hooks),
    'Manage Kubernetes resources: kubectl --help',
    withUnmodelledWarnings(send),
    user,
  ) as Command

export const helmCommand = (send: Send, hooks: TerminalHooks, user?: LastStart): Command =>
  toShellCommand(
    helmProgram(hooks),
    'Install charts: helm search repo, helm install NAME CHART',
    withUnmodelledWarnings(send),
    user,
  ) as Command
