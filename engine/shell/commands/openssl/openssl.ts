/**
 * The `openssl` command: generates keys, CSRs and certificates, signs CSRs and prints their contents.
 *
 * Upstream: OpenSSL 3.0
 * Left out: ciphers, TLS connections and other subcommands; the modulus, serial number and signature in `-text` output.
 */
import { raiseIgnored, raiseRefusal } from '../../../std/notice.ts'
import { bufferedCommand, type Command, type CommandHost, type CommandResult } from '../../command.ts'
import { convertKey, digest, generateKey, random } from './keys.ts'
import { fail, hasOption } from './options.ts'
import { isCreating, request } from './request.ts'
import { wellFormedSubject } from './subject.ts'
import { isSigning, verify, x509 } from './x509.ts'

const COMMANDS: Readonly<Record<string, (input: string, host: CommandHost) => CommandResult>> = {
  dgst: digest,
  ecparam: (_input, host) => generateKey(host),
  genpkey: (_input, host) => generateKey(host),
  genrsa: (_input, host) => generateKey(host),
  pkey: convertKey,
  rand: (_input, host) => random(host),
  req: request,
  rsa: convertKey,
  verify: (_input, host) => verify(host),
  version: () => ({ out: 'OpenSSL 3.0.19 27 Jan 2026 (Library: OpenSSL 3.0.19 27 Jan 2026)\n' }),
  x509,
}

/** Whether each subcommand reads stdin, which it does if no input file is named. */
const READS_STDIN: Readonly<Record<string, (host: CommandHost) => boolean>> = {
  dgst: ({ argv }) => argv.slice(2).every((arg) => arg.startsWith('-')),
  pkey: (host) => !hasOption(host, '-in'),
  req: (host) => !hasOption(host, '-in') && !isCreating(host),
  rsa: (host) => !hasOption(host, '-in'),
  x509: (host) => !hasOption(host, '-in'),
}

const OTHER_KEY =
  /^(?:genrsa.* (?!2048)\d+(?!\S)|ecparam )|-(?:newkey|algorithm) (?!rsa(?::2048)?(?!\S))|rsa_keygen_bits:(?!2048)/i

/** Whatever the options say, `-text` shows an RSA key of 2048 bits and a signature with SHA-256. */
function noteOtherAlgorithms(host: CommandHost): void {
  if (OTHER_KEY.test(host.argv.slice(1).join(' ')))
    raiseIgnored('openssl: kubefold does not model the type and the size of keys')
  const digestOption = host.argv.find((arg) => /^-(?:md5|sha1|sha512)$/.test(arg))
  if (digestOption && (isCreating(host) || isSigning(host)))
    raiseIgnored(`openssl: kubefold does not model the option ${digestOption}; ignored`)
}

const runSubcommand = (input: string, host: CommandHost): CommandResult => {
  const [, name = ''] = host.argv
  noteOtherAlgorithms(host)
  return Object.hasOwn(COMMANDS, name)
    ? COMMANDS[name]!(input, host)
    : fail(raiseRefusal(`openssl: kubefold models only ${Object.keys(COMMANDS).join(', ')}`))
}

export const openssl = bufferedCommand(
  (host) => READS_STDIN[host.argv[1] ?? '']?.(host) === true,
  runSubcommand,
  'Create certificates: openssl req -x509 -nodes -subj /CN=NAME -keyout KEY -out CERT',
) as Command

/** With the former behaviour `lenient-subjects`. */
export const lenientOpenssl: Command = {
  ...openssl,
  run: (state, input, host) => {
    const argv = host.argv.map((arg, at) => (host.argv[at - 1] === '-subj' ? wellFormedSubject(arg) : arg))
    return openssl.run(state, input, { ...host, argv })
  },
}
