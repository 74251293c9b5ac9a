/**
 * The `kubeadm` command: its subcommands, their flags, and dispatch.
 *
 * Upstream: cmd/kubeadm
 * Left out: configuration files, single phases other than `init phase upload-certs`, dry runs, patches. Each is
 * rejected with a message.
 */

import { minorOf } from '../../images/registry/releases.ts'
import { type Flag, type Flags, parseFlags } from '../../kubectl/flags.ts'
import { atOnce, type Command } from '../../shell/command.ts'
import type { NodeHost } from '../programs/node-host.ts'
import { CHECK_STEPS, RENEW_STEPS } from './certs.ts'
import { IMAGE_COUNT, imagesFor, pullImage } from './images.ts'
import { INIT_STEPS } from './init.ts'
import { JOIN_STEPS } from './join.ts'
import { JOINING } from './objects.ts'
import { RESET_STEPS } from './reset.ts'
import { needsAdmin, TOKEN_STEPS } from './tokens.ts'
import { APPLY_STEPS, NODE_STEPS } from './upgrade/apply.ts'
import { PLAN_STEPS } from './upgrade/plan.ts'
import { keyMakesSense, uploadingCertificates } from './upload-certs.ts'
import { errorText, ownVersion, type Step, workflow } from './workflow.ts'

interface Subcommand {
  readonly flags: Flags
  readonly steps: readonly Step[]
}

const text = (help: string, value = ''): Flag => ({ kind: 'string', default: value, help })
const on = (help: string): Flag => ({ kind: 'bool', help })
const list = (help: string, value = '[]'): Flag => ({ kind: 'stringSlice', default: value, help })
const lasting = (help: string): Flag => ({ kind: 'duration', default: '24h0m0s', help })

/** Declares kubeadm flags that are not simulated. Using one is an error. */
const unmodelled = (names: string): Flags =>
  Object.fromEntries(names.split(' ').map((name) => [name, { ...text(''), alone: '', notModelled: 'yes' }]))

const IGNORING: Flags = {
  'ignore-preflight-errors': list('Preflight checks whose errors become warnings; "all" selects every check.'),
}

const CERTIFICATE_KEY: Flags = { 'certificate-key': text('Key that encrypts the uploaded control plane certificates.') }

const UPLOADING: Flags = {
  ...CERTIFICATE_KEY,
  'upload-certs': on("Store the control plane's certificates in a Secret for joining nodes."),
}

const INIT: Subcommand = {
  flags: {
    ...IGNORING,
    ...UPLOADING,
    ...unmodelled(
      'apiserver-bind-port apiserver-cert-extra-sans cert-dir config cri-socket dry-run feature-gates image-repository kubernetes-version node-name patches service-cidr service-dns-domain skip-certificate-key-print skip-phases skip-token-print',
    ),
    'apiserver-advertise-address': text('IP address that the API server advertises.'),
    'control-plane-endpoint': text('Stable DNS name or IP address of the control plane.'),
    'pod-network-cidr': text('CIDR range for Pod IP addresses.'),
    token: text('Initial bootstrap token for joining nodes.'),
    'token-ttl': lasting('Lifetime of the bootstrap token.'),
  },
  steps: INIT_STEPS,
}

const JOIN: Subcommand = {
  flags: {
    ...IGNORING,
    ...CERTIFICATE_KEY,
    'control-plane': on('Join as a control plane node.'),
    ...unmodelled(
      'apiserver-advertise-address apiserver-bind-port config cri-socket discovery-file dry-run node-name patches skip-phases',
    ),
    'discovery-token': text('Token that verifies the cluster-info ConfigMap.'),
    'discovery-token-ca-cert-hash': list("Expected hash of the cluster's CA public key: sha256:…"),
    'discovery-token-unsafe-skip-ca-verification': on('Accept any cluster CA.'),
    'tls-bootstrap-token': text('Token that authenticates the node during TLS bootstrapping.'),
    token: text('Token for both discovery and TLS bootstrapping.'),
  },
  steps: JOIN_STEPS,
}

const UPGRADING =
  'allow-experimental-upgrades allow-release-candidate-upgrades config etcd-upgrade kubeconfig print-config'

const pulling = (at: number): readonly Step[] => [
  (desk) => pullImage(desk, imagesFor(ownVersion(desk))[at]!),
  (desk) => ({ out: `[config/images] Pulled ${imagesFor(ownVersion(desk))[at]}\n` }),
]

const version: Step = (desk) => {
  const own = ownVersion(desk)
  if (desk.flags.text('output') === 'short') return { out: `${own}\n` }
  const fields = `Major:"1", Minor:"${minorOf(own)}", EmulationMajor:"", EmulationMinor:"", MinCompatibilityMajor:"", MinCompatibilityMinor:"", GitVersion:"${own}"`
  const build = 'GitTreeState:"clean", BuildDate:"2026-01-01T00:00:00Z", GoVersion:"go1.26.8", Compiler:"gc"'
  return { out: `kubeadm version: &version.Info{${fields}, ${build}, Platform:"linux/amd64"}\n` }
}

const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  init: INIT,
  'init phase upload-certs': { flags: UPLOADING, steps: [keyMakesSense, needsAdmin, uploadingCertificates] },
  join: JOIN,
  'token create': {
    flags: {
      ...CERTIFICATE_KEY,
      description: text('Description of the token.'),
      groups: list('Extra groups that the token authenticates as.', `[${JOINING}]`),
      'print-join-command': on('Print the complete kubeadm join command.'),
      ttl: lasting('Lifetime of the token; 0 never expires.'),
      usages: list('Allowed usages of the token.', '[signing,authentication]'),
    },
    steps: TOKEN_STEPS.create,
  },
  'token delete': { flags: {}, steps: TOKEN_STEPS.delete },
  'token generate': { flags: {}, steps: TOKEN_STEPS.generate },
  'token list': { flags: {}, steps: TOKEN_STEPS.list },
  'certs check-expiration': { flags: {}, steps: CHECK_STEPS },
  'certs renew': { flags: {}, steps: RENEW_STEPS },
  'images list': { flags: {}, steps: [(desk) => ({ out: `${imagesFor(ownVersion(desk)).join('\n')}\n` })] },
  'images pull': { flags: {}, steps: Array.from({ length: IMAGE_COUNT }, (_, at) => pulling(at)).flat() },
  reset: { flags: { force: { ...on('Do not ask.'), short: 'f' } }, steps: RESET_STEPS },
  'upgrade plan': { flags: { ...IGNORING, ...unmodelled(UPGRADING) }, steps: PLAN_STEPS },
  'upgrade apply': {
    flags: {
      ...IGNORING,
      ...unmodelled(`${UPGRADING} dry-run certificate-renewal patches skip-phases`),
      force: { ...on('Upgrade despite non-fatal version skew errors.'), short: 'f' },
      yes: { ...on('Do not ask.'), short: 'y' },
    },
    steps: APPLY_STEPS,
  },
  'upgrade node': {
    flags: { ...IGNORING, ...unmodelled(`${UPGRADING} dry-run certificate-renewal patches skip-phases`) },
    steps: NODE_STEPS,
  },
  version: {
    flags: { output: { ...text('Output format; "short" prints only the version.'), short: 'o' } },
    steps: [version],
  },
}

const UNMODELLED = /^(kubeconfig|completion|config|certs|help)$/

const refusing = (why: string): Command => atOnce(() => ({ err: errorText(why), code: 1 }))

/** Finds the longest prefix of the arguments that names a subcommand. */
function findSubcommand(words: readonly string[]): readonly [name: string, rest: readonly string[]] | undefined {
  if (words[0] === 'config' && words[1] === 'images') return findSubcommand(words.slice(1))
  const nameOf = (length: number): string => words.slice(0, length).join(' ')
  const length = [3, 2, 1].find((count) => count <= words.length && Object.hasOwn(SUBCOMMANDS, nameOf(count)))
  return length === undefined ? undefined : [nameOf(length), words.slice(length)]
}

function commandFor(host: NodeHost, words: readonly string[]): Command {
  const found = findSubcommand(words)
  if (!found && UNMODELLED.test(words[0] ?? '')) return refusing(`kubefold does not model kubeadm ${words.join(' ')}`)
  if (!found) return refusing(`unknown command "${words[0] ?? ''}" for "kubeadm"`)
  const [name, rest] = found
  const { flags, steps } = SUBCOMMANDS[name]!
  const line = parseFlags(flags, rest)
  if ('problem' in line) return refusing(line.problem)
  const ignored = line.given.find((flag) => flags[flag]?.notModelled)
  if (ignored) return refusing(`kubefold does not model --${ignored} of kubeadm ${name}`)
  if (line.args[0] === 'phase') return refusing('kubefold does not model single phases of kubeadm')
  return workflow(host, steps, { flags: line.values, words: line.args }) as Command
}

export const kubeadm = (host: NodeHost): Command => ({
  run: (state, input, command) => commandFor(host, command.argv.slice(1)).run(state, input, command),
})
