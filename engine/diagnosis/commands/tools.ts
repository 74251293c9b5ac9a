/**
 * Why one of the small tools failed. Its message identifies it, so it may also have run in a script, on a node or in a container.
 *
 * Parses text from: sed, jq, base64, openssl, curl, etcdctl, systemctl, crictl, mysql, cp, rm, getopt and Go's crypto/tls.
 */

import { listObjects } from '../../etcd/store.ts'
import type { ToolMisuse } from '../causes/commands/tool-texts.ts'
import type { Chain } from '../model/chain.ts'
import { type Attempt, misuseChain } from './attempt.ts'

/** The first group is the value. */
const ERRORS: readonly (readonly [ToolMisuse, RegExp])[] = [
  [
    'sed-substitution',
    /^sed: .*(?:unterminated `s' command|unknown option to `s'|unmatched '|bad option in substitution)/m,
  ],
  ['jq-input', /^jq: (?:parse error|error \(at [^)]*\): .* while parsing)/m],
  ['jq-structure', /^jq: error \(at [^)]*\): Cannot (?:index|iterate over) /m],
  ['base64-input', /^base64: (?:invalid|truncated) input/m],
  ['certificate-subject', /subject name is expected to be in the format/],
  ['certificate-and-key-swapped', /PEM inputs may have been switched|found a certificate rather than a key/],
  ['certificate-of-other-key', /private key does not match public key/],
  [
    'certificate-unreadable',
    /^Could not read (?:certificate|private key) from |failed to find (?:any|"CERTIFICATE") PEM/m,
  ],
  ['certificate-untrusted', /^curl: \(60\) SSL certificate problem: (?:self-signed|unable to get local issuer)/m],
  ['certificate-of-other-host', /^curl: \(60\) SSL: .* target host ?name '([^']+)'/m],
  ['unit-unknown', /Unit (?:file )?(\S+) (?:not found|not loaded|could not be found|does not exist)/],
  ['container-id-required', /when try to find container \\"([^"\\]+)\\": not found/],
  ['sql-no-database', /^ERROR 1046 /m],
  ['sql-unknown-table', /^ERROR 1146 .*Table '([^']+)'/m],
  ['directory-operand', /^cp: -r not specified; omitting directory '([^']+)'/m],
  ['directory-operand', /^\w+: (?:[a-z ]+ ')?([^\s']+)'?: Is a directory$/m],
  ['tool-subcommand', /^error: unknown command "([^"]+)" for "(?:kubeadm|etcd)/im],
  [
    'etcd-certificates',
    /"logger":"etcd-client".*(?:connection reset by peer|preface: EOF|certificate required|unknown (?:certificate )?authority)/,
  ],
  ['tool-option', /^([\w-]+): (?:invalid|unrecognized|illegal|unknown) option/m],
]

/** `>` leaves an empty file if its command prints nothing, and the mistake shows only when another command reads that. */
function emptyFileChain({ name, words, subject, store }: Attempt): Chain | undefined {
  const isAboutCertificate = /certificate (?:from|input)/.test(subject.output)
  const mentioned = subject.output.split(/[\s:,'"]+/)
  const path = words
    .map((word) => word.replace(/^--[\w-]+=/, ''))
    .find((word) => (isAboutCertificate || mentioned.includes(word)) && subject.readFile(word) === '')
  if (path === undefined) return undefined
  const pending = listObjects(store, 'certificatesigningrequests.certificates.k8s.io').find(
    ({ metadata, status }) => path.includes(metadata.name) && !status?.conditions?.length,
  )
  const unapproved =
    pending && isAboutCertificate ? misuseChain(name, 'certificate-not-approved', pending.metadata.name) : []
  return [...misuseChain(name, 'empty-file', path), ...unapproved]
}

/** `attempt` is the last command of the line. */
export function toolChain(attempt: Attempt): Chain | undefined {
  const { name, words, kubectl, subject } = attempt
  const [program] = kubectl?.afterDashes ?? words
  // After `&&`, or with an error from the shell, it may not have run at all.
  const hasRun = !subject.line.includes('&&') && !/^-?(?:bash|sh|error)\b/im.test(subject.output)
  if (program === 'printenv' && subject.exitCode === 1 && hasRun) return misuseChain(program, 'variable-not-set')
  const emptyFile = emptyFileChain(attempt)
  if (emptyFile) return emptyFile
  for (const [misuse, pattern] of ERRORS) {
    const match = pattern.exec(subject.output)
    if (match) return misuseChain(name, misuse, match[1])
  }
  return undefined
}
