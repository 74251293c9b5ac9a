/**
 * Lists the programs, CI actions and flags that are known to have no effect on what a deploy command sends to the cluster, or whose effect
 * the readers of this folder apply. Anything else adds a doubt, so a missing entry can only turn an error into a question.
 */
import { GLOBAL_FLAGS as HELM_GLOBAL_FLAGS } from '../../../helm/flags.ts'
import { GLOBAL_FLAGS as KUBECTL_GLOBAL_FLAGS } from '../../../kubectl/global-flags.ts'
import type { Doubt } from '../../model/doubt.ts'
import { baseName } from '../../model/paths.ts'
import type { Arguments } from './arguments.ts'
import { type Call, doubtAt } from './reading.ts'
import { withDefaults } from './unknowns.ts'

/** The starts of the command lines that change no manifest. Their redirections are followed separately. */
const HARMLESS_COMMANDS: readonly RegExp[] = [
  /^(?:chmod|touch|date|whoami|uname|hostname|printenv|trap|wait|umask|getopts|type|hash) /,
  /^(?:grep|head|tail|cut|tr|wc|jq|base64|diff|sha256sum|md5sum|kubeconform|kubeval|yamllint) /,
  /^(?:docker|podman) (?:buildx )?(?:build|push|pull|tag|login|logout|images|version) /,
  /^git (?:rev-parse|describe|log|status|diff|show|config|fetch|branch|tag|add|commit|push) /,
  /^aws (?:configure|sts|ecr|eks update-kubeconfig) /,
  /^gcloud (?:auth|config|container clusters get-credentials) /,
  /^az (?:login|account|acr login|aks get-credentials) /,
  /^doctl (?:auth|registry login|kubernetes cluster kubeconfig) /,
  /^helm (?:repo|registry|plugin|dep|dependency|package|push|version|help|list|ls|status|history|get|show|test|uninstall|delete) /,
]

export function isHarmlessCommand([program = '', ...rest]: readonly string[]): boolean {
  const start = `${[baseName(withDefaults(program)), ...rest.slice(0, 3)].join(' ')} `
  return HARMLESS_COMMANDS.some((pattern) => pattern.test(start))
}

/** The steps of CI systems that check out the repository, install a tool, log in, or build an image. */
const HARMLESS_ACTIONS: readonly RegExp[] = [
  /^(?:actions\/)?checkout$/,
  /^[\w-]+\/setup-[\w-]+$/,
  /^docker\/(?:login|build-push|metadata)-action$/,
  /^aws-actions\/(?:configure-aws-credentials|amazon-ecr-login)$/,
  /^google-github-actions\/(?:auth|get-gke-credentials)$/,
  /^azure\/(?:login|docker-login|aks-set-context|k8s-set-context)$/,
  /^(?:digitalocean\/action-doctl|actions\/upload-artifact)$/,
]

export const isHarmlessAction = (action: string): boolean =>
  HARMLESS_ACTIONS.some((pattern) => pattern.test(action.toLowerCase().split('@')[0]!))

const flagSet = (...lists: readonly string[]): ReadonlySet<string> => new Set(lists.join(' ').split(' '))

export const HELM_FLAGS: ReadonlySet<string> = flagSet(
  ...Object.keys(HELM_GLOBAL_FLAGS),
  'n f values set set-string set-json set-file set-literal create-namespace name dry-run output-dir',
  'i install wait wait-for-jobs timeout atomic rollback-on-failure cleanup-on-fail history-max reset-values description',
  'force force-replace force-conflicts take-ownership dependency-update include-crds version devel o output hide-notes',
  'kube-ca-file kube-tls-server-name kube-insecure-skip-tls-verify qps registry-config repository-cache repository-config',
)

export const KUSTOMIZE_FLAGS: ReadonlySet<string> = flagSet('o output reorder enable-helm')

export const KUBECTL_FLAGS: ReadonlySet<string> = flagSet(
  ...Object.keys(KUBECTL_GLOBAL_FLAGS),
  ...KUSTOMIZE_FLAGS,
  'n s f filename k kustomize R recursive dry-run',
  'server-side force-conflicts field-manager force overwrite save-config record wait timeout grace-period',
)

/** A doubt for the first flag that is not listed. Further ones may be the letters of its value, as in `-pSECRET`. */
export function flagDoubts(call: Call, { flags }: Arguments, understood: ReadonlySet<string>): readonly Doubt[] {
  const [name] = flags.find(([flag]) => !understood.has(flag)) ?? []
  if (name === undefined) return []
  const subject = /^[a-zA-Z][a-z-]{0,40}$/.test(name) ? `the flag ${name.length > 1 ? '--' : '-'}${name}` : 'a flag'
  return [doubtAt(call, `${subject} is not understood`)]
}
