/** Registers kubectl and helm as commands of the user's terminal. */
import { type LastStart, type Program, type Send, speaking } from '../../kubectl/in-shell.ts'
import { kubectl, kubectlFollow } from '../../kubectl/kubectl.ts'
import type { Command } from '../../shell/command.ts'
import { part } from '../../std/part.ts'

const helmPart = part<typeof import('../../helm/helm.ts')>('helm')

/** This kubectl can run helm, for kustomizations that use charts. */
const KUBECTL: Program = {
  start: (argv, client) => kubectl(argv, { ...client, helm: (args) => helmPart().helm(args, client) }),
  follow: kubectlFollow,
}

const HELM: Program = {
  start: (argv, client) => helmPart().helm(argv, client),
  follow: (running, client) => helmPart().helmFollow(running, client),
}

export const kubectlCommand = (send: Send, user?: LastStart): Command =>
  speaking(KUBECTL, 'Speak to the cluster.', send, user) as Command

export const helmCommand = (send: Send, user?: LastStart): Command =>
  speaking(HELM, 'Install charts: helm search repo, helm install NAME CHART', send, user) as Command
