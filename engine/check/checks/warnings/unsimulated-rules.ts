/**
 * The rules that warn of a mistake to which a run may be blind. A stand-in reads neither its arguments nor its variables and files, and it
 * listens wherever it is expected to. The simulated Ingress controller obeys few annotations.
 *
 * A rule does not belong here if a run shows its effect anyway, as with a budget that blocks a drain.
 */

const OF_COMMANDS_AND_SETTINGS = [
  'crlf-script',
  'literal-quotes',
  'shell-syntax',
  'stray-whitespace',
  'template-artefact',
  'undecoded-base64',
  'undefined-variable',
  'unexpanded-variable',
  'unsplit-argument',
]

const OF_FILES_AND_MEMORY = [
  'data-directory-not-empty',
  'memory-limit-too-low',
  'missing-mounted-file',
  'script-not-executable',
  'unknown-sub-path',
  'unmountable-volume',
  'volume-not-readable',
  'volume-not-writable',
]

const OF_PORTS = [
  'configured-port-mismatch',
  'loopback-listener',
  'undeclared-target-port',
  'unserved-loopback-port',
  'unserved-probe-port',
]

/** `not-working` is mostly about a call too, such as one with the wrong password. */
const OF_CALLS = [
  'blocked-connection',
  'blocked-dns',
  'leader-election-denied',
  'not-working',
  'unknown-service-address',
]

const OF_INGRESSES = ['invalid-ingress-annotation', 'rewrite-loses-path', 'unusable-regex-path']

export const UNSIMULATED_RULES: readonly string[] = [
  ...OF_COMMANDS_AND_SETTINGS,
  ...OF_FILES_AND_MEMORY,
  ...OF_PORTS,
  ...OF_CALLS,
  ...OF_INGRESSES,
]
