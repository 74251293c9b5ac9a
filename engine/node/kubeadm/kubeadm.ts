/**
 * The `kubeadm` command: its subcommands, their flags, and dispatch.
 *
 * Upstream: cmd/kubeadm
 * Left out: configuration files, single phases other than `init phase upload-certs`, dry runs, patches. Each is
 * rejected with a message.
 */

import { minorOf } from '../../images/registry/releases.ts'
import { type Flag, type Flags, parseFlags } from '../../kubectl/flags.ts'
import { type Command, simpleCommand } from '../../shell/command.ts'
import { own } from '../../std/own.ts'
import type { NodeHost } from '../programs/node-host.ts'
import { CHECK_STEPS, RENEW_STEPS } from './certs.ts'
import { IMAGE_COUNT, imagesFor, pullImage } from './images.ts'
import { INIT_STEPS } from './init.ts'
import { JOIN_STEPS } from './join.ts'
import { BOOTSTRAP_GROUP } from './objects.ts'
import { RESET_STEPS } from './reset.ts'
import { requireAdminKubeconfig, TOKEN_STEPS } from './tokens.ts'
import { APPLY_STEPS, NODE_STEPS } from './upgrade/apply.ts'
import { PLAN_STEPS } from './upgrade/plan.ts'
import { uploadCertsStep, validateCertificateKey } from './upload-certs.ts'
import { errorText, kubeadmVersionOf, type Step, workflow } from './workflow.ts'

interface Subcommand {
  readonly flags: Flags
  readonly steps: readonly Step[]
}

const stringFlag = (help: string, value = ''): Flag => ({ kind: 'string', default: value, help })
const boolFlag = (help: string): Flag => ({ kind: 'bool', help })
const listFlag = (help: string, value = '[]'): Flag => ({ kind: 'stringSlice', default: value, help })
const durationFlag = (help: string): Flag => ({ kind: 'duration', default: '24h0m0s', help })

/** Declares kubeadm flags that are not simulated. Using one is an error. */
const unmodelled = (names: string): Flags =>
  Object.fromEntries(
    names.split(' ').map((name) => [name, { ...stringFlag(''), noOptDefault: '', notModelled: 'yes' }]),
  )

const PREFLIGHT_FLAGS: Flags = {
  'ignore-preflight-errors': listFlag('Preflight checks whose errors become warnings; "all" selects every check.'),
}

const CERTIFICATE_KEY: Flags = {
  'certificate-key': stringFlag('Key that encrypts the uploaded control plane certificates.'),
}

const UPLOAD_FLAGS: Flags = {
  ...CERTIFICATE_KEY,
  'upload-certs': boolFlag("Store the control plane's certificates in a Secret for joining nodes."),
}

const INIT: Subcommand = {
  flags: {
    ...PREFLIGHT_FLAGS,
    ...UPLOAD_FLAGS,
    ...unmodelled(
      'apiserver-bind-port apiserver-cert-extra-sans cert-dir config cri-socket dry-run feature-gates image-repository kubernetes-version node-name patches service-cidr service-dns-domain skip-certificate-key-print skip-phases skip-token-print',
    ),
    'apiserver-advertise-address': stringFlag('IP address that the API server advertises.'),
    'control-plane-endpoint': stringFlag('Stable DNS name or IP address of the control plane.'),
    'pod-network-cidr': stringFlag('CIDR range for Pod IP addresses.'),
    token: stringFlag('Initial bootstrap token for joining nodes.'),
    'token-ttl': durationFlag('Lifetime of the bootstrap token.'),
  },
  steps: INIT_STEPS,
}

const JOIN: Subcommand = {
  flags: {
    ...PREFLIGHT_FLAGS,
    ...CERTIFICATE_KEY,
    'control-plane': boolFlag('Join as a control plane node.'),
    ...unmodelled(
      'apiserver-advertise-address apiserver-bind-port config cri-socket discovery-file dry-run node-name patches skip-phases',
    ),
    'discovery-token': stringFlag('Token that verifies the cluster-info ConfigMap.'),
    'discovery-token-ca-cert-hash': listFlag("Expected hash of the cluster's CA public key: sha256:…"),
    'discovery-token-unsafe-skip-ca-verification': boolFlag('Accept any cluster CA.'),
    'tls-bootstrap-token': stringFlag('Token that authenticates the node during TLS bootstrapping.'),
    token: stringFlag('Token for both discovery and TLS bootstrapping.'),
  },
  steps: JOIN_STEPS,
}

const UNMODELLED_UPGRADE_FLAGS =
  'allow-experimental-upgrades allow-release-candidate-upgrades config etcd-upgrade kubeconfig print-config'

const RENEWAL_FLAG: Flags = {
  'certificate-renewal': { ...boolFlag('Renew the certificates of the upgraded components.'), default: 'true' },
}

const pullSteps = (at: number): readonly Step[] => [
  (ctx) => pullImage(ctx, imagesFor(kubeadmVersionOf(ctx))[at]!),
  (ctx) => ({ out: `[config/images] Pulled ${imagesFor(kubeadmVersionOf(ctx))[at]}\n` }),
]

const version: Step = (ctx) => {
  const gitVersion = kubeadmVersionOf(ctx)
  if (ctx.flags.text('output') === 'short') return { out: `${gitVersion}\n` }
  const fields = `Major:"1", Minor:"${minorOf(gitVersion)}", EmulationMajor:"", EmulationMinor:"", MinCompatibilityMajor:"", MinCompatibilityMinor:"", GitVersion:"${gitVersion}"`
  const build = 'GitTreeState:"clean", BuildDate:"2026-01-01T00:00:00Z", GoVersion:"go1.26.8", Compiler:"gc"'
  return { out: `kubeadm version: &version.Info{${fields}, ${build}, Platform:"linux/amd64"}\n` }
}

const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  init: INIT,
  'init phase upload-certs': {
    flags: UPLOAD_FLAGS,
    steps: [validateCertificateKey, requireAdminKubeconfig, uploadCertsStep],
  },
  join: JOIN,
  'token create': {
    flags: {
      ...CERTIFICATE_KEY,
      description: stringFlag('Description of the token.'),
      groups: listFlag('Extra groups that the token authenticates as.', `[${BOOTSTRAP_GROUP}]`),
      'print-join-command': boolFlag('Print the complete kubeadm join command.'),
      ttl: durationFlag('Lifetime of the token; 0 never expires.'),
      usages: listFlag('Allowed usages of the token.', '[signing,authentication]'),
    },
    steps: TOKEN_STEPS.create,
  },
  'token delete': { flags: {}, steps: TOKEN_STEPS.delete },
  'token generate': { flags: {}, steps: TOKEN_STEPS.generate },
  'token list': { flags: {}, steps: TOKEN_STEPS.list },
  'certs check-expiration': { flags: {}, steps: CHECK_STEPS },
  'certs renew': { flags: {}, steps: RENEW_STEPS },
  'images list': { flags: {}, steps: [(ctx) => ({ out: `${imagesFor(kubeadmVersionOf(ctx)).join('\n')}\n` })] },
  'images pull': { flags: {}, steps: Array.from({ length: IMAGE_COUNT }, (_, at) => pullSteps(at)).flat() },
  reset: { flags: { force: { ...boolFlag('Do not ask.'), short: 'f' } }, steps: RESET_STEPS },
  'upgrade plan': { flags: { ...PREFLIGHT_FLAGS, ...unmodelled(UNMODELLED_UPGRADE_FLAGS) }, steps: PLAN_STEPS },
  'upgrade apply': {
    flags: {
      ...PREFLIGHT_FLAGS,
      ...unmodelled(`${UNMODELLED_UPGRADE_FLAGS} dry-run patches skip-phases`),
      ...RENEWAL_FLAG,
      force: { ...boolFlag('Upgrade despite non-fatal version skew errors.'), short: 'f' },
      yes: { ...boolFlag('Do not ask.'), short: 'y' },
    },
    steps: APPLY_STEPS,
  },
  'upgrade node': {
    flags: {
      ...PREFLIGHT_FLAGS,
      ...unmodelled(`${UNMODELLED_UPGRADE_FLAGS} dry-run patches skip-phases`),
      ...RENEWAL_FLAG,
    },
    steps: NODE_STEPS,
  },
  version: {
    flags: { output: { ...stringFlag('Output format; "short" prints only the version.'), short: 'o' } },
    steps: [version],
  },
}

const UNMODELLED = /^(kubeconfig|completion|config|certs|help)$/

const errorCommand = (message: string): Command => simpleCommand(() => ({ err: errorText(message), code: 1 }))

/** Finds the longest prefix of the arguments that names a subcommand. */
function findSubcommand(args: readonly string[]): readonly [name: string, rest: readonly string[]] | undefined {
  if (args[0] === 'config' && args[1] === 'images') return findSubcommand(args.slice(1))
  const nameOf = (length: number): string => args.slice(0, length).join(' ')
  const length = [3, 2, 1].find((count) => count <= args.length && Object.hasOwn(SUBCOMMANDS, nameOf(count)))
  return length === undefined ? undefined : [nameOf(length), args.slice(length)]
}

function commandFor(host: NodeHost, args: readonly string[]): Command {
  const found = findSubcommand(args)
  if (!found && UNMODELLED.test(args[0] ?? '')) return errorCommand(`kubefold does not model kubeadm ${args.join(' ')}`)
  if (!found) return errorCommand(`unknown command "${args[0] ?? ''}" for "kubeadm"`)
  const [name, rest] = found
  const { flags, steps } = SUBCOMMANDS[name]!
  const line = parseFlags(flags, rest)
  if ('problem' in line) return errorCommand(line.problem)
  const ignored = line.provided.find((flag) => own(flags, flag)?.notModelled)
  if (ignored) return errorCommand(`kubefold does not model --${ignored} of kubeadm ${name}`)
  if (line.args[0] === 'phase') return errorCommand('kubefold does not model single phases of kubeadm')
  return workflow(host, steps, { flags: line.values, words: line.args }) as Command
}

export const kubeadm = (host: NodeHost): Command => ({
  run: (state, input, command) => commandFor(host, command.argv.slice(1)).run(state, input, command),
})
