/**
 * The `openssl` command: generates keys, CSRs and certificates, signs CSRs and prints their contents.
 *
 * Upstream: OpenSSL 3.0
 * Left out: ciphers, TLS connections and other subcommands; the modulus, serial number and signature in `-text` output.
 */
import { afterInput, type Command, type CommandHost, type Finished } from '../../command.ts'
import { fail, isGiven } from './given.ts'
import { changeKey, digest, makeKey, random } from './keys.ts'
import { isMaking, request } from './request.ts'
import { verify, x509 } from './x509.ts'

const COMMANDS: Readonly<Record<string, (input: string, host: CommandHost) => Finished>> = {
  dgst: digest,
  ecparam: (_input, host) => makeKey(host),
  genpkey: (_input, host) => makeKey(host),
  genrsa: (_input, host) => makeKey(host),
  pkey: changeKey,
  rand: (_input, host) => random(host),
  req: request,
  rsa: changeKey,
  verify: (_input, host) => verify(host),
  version: () => ({ out: 'OpenSSL 3.0.19 27 Jan 2026 (Library: OpenSSL 3.0.19 27 Jan 2026)\n' }),
  x509,
}

/** Whether each subcommand reads stdin, which it does if no input file is named. */
const READING: Readonly<Record<string, (host: CommandHost) => boolean>> = {
  dgst: ({ argv }) => argv.slice(2).every((word) => word.startsWith('-')),
  pkey: (host) => !isGiven(host, '-in'),
  req: (host) => !isGiven(host, '-in') && !isMaking(host),
  rsa: (host) => !isGiven(host, '-in'),
  x509: (host) => !isGiven(host, '-in'),
}

const answer = (input: string, host: CommandHost): Finished => {
  const [, name = ''] = host.argv
  return Object.hasOwn(COMMANDS, name)
    ? COMMANDS[name]!(input, host)
    : fail(`openssl: kubefold models only ${Object.keys(COMMANDS).join(', ')}`)
}

export const openssl = afterInput(
  (host) => READING[host.argv[1] ?? '']?.(host) === true,
  answer,
  'Create certificates: openssl req -x509 -nodes -subj /CN=NAME -keyout KEY -out CERT',
) as Command
