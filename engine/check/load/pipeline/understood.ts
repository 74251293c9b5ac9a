/**
 * Lists the programs and CI actions that leave the files which they name alone, and the flags that have no effect on what a deploy command sends to the cluster,
 * or whose effect the readers of this folder apply. A missing entry can only turn an error into a question.
 */
import { GLOBAL_FLAGS as HELM_GLOBAL_FLAGS } from '../../../helm/flags.ts'
import { GLOBAL_FLAGS as KUBECTL_GLOBAL_FLAGS } from '../../../kubectl/global-flags.ts'
import { baseName } from '../../model/files/paths.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { Arguments } from './arguments.ts'
import { type Call, doubtAt } from './reading.ts'
import { withDefaults } from './unknowns.ts'

/** The starts of the command lines that change no manifest. Their redirections are followed separately. */
const READING_COMMANDS: readonly RegExp[] = [
  /^(?:chmod|touch|trap|stat|tree|du) /,
  /^(?:grep|head|tail|cut|tr|wc|jq|base64|diff|sha256sum|md5sum|kubeconform|kubeval|kubefold|yamllint|shellcheck|hadolint|trivy) /,
  /^(?:docker|podman) (?:buildx )?(?:build|push|pull|tag|login|logout|images) /,
  /^(?:log(?:_\w+)?|info|warn|error|debug|die|fail|say|msg|note|usage|type|hash) /,
  /^aws (?:configure|sts|ecr|eks) /,
  /^gcloud (?:auth|config|container clusters) /,
  /^az (?:login|account|acr|aks get-credentials) /,
  /^doctl (?:auth|registry|kubernetes cluster) /,
  /^(?:kind|k3d|pip3?|python[\d.]* -m (?:pip|venv)) /,
  /^helm (?:repo|registry|plugin|dep|dependency|package|push|version|help|list|ls|status|history|get|show|test|uninstall|delete) /,
]

export function onlyReadsFiles([program = '', ...rest]: readonly string[]): boolean {
  const start = `${[baseName(withDefaults(program)), ...rest.slice(0, 3)].join(' ')} `
  return READING_COMMANDS.some((pattern) => pattern.test(start))
}

/** The actions that check out the repository, install a tool, log in, or build an image. */
const READING_ACTIONS: readonly RegExp[] = [
  /checkout|upload-artifact|\/setup-/,
  /^docker\/(?:login|build-push|metadata)-action$/,
  /^aws-actions\/(?:configure-aws-credentials|amazon-ecr-login)$/,
  /^google-github-actions\/(?:auth|get-gke-credentials)$/,
  /^azure\/(?:login|docker-login|aks-set-context|k8s-set-context)$/,
  /^digitalocean\/action-doctl$/,
]

export const isReadingAction = (action: string): boolean =>
  READING_ACTIONS.some((pattern) => pattern.test(action.toLowerCase()))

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
