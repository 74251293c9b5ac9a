/**
 * `cfssl` generates CSRs and signs certificates, with JSON input and output. `cfssljson` writes that output to PEM
 * files.
 *
 * Upstream: github.com/cloudflare/cfssl 1.6
 * Left out: commands other than genkey, gencert, selfsign and sign; signing profile settings other than `expiry`.
 */
import {
  certificateRequestText,
  certificateText,
  readCertificate,
  readCertificateRequest,
  type Subject,
} from '../../../std/certificate.ts'
import { parseDuration } from '../../../std/duration.ts'
import { parseJson } from '../../../std/json.ts'
import { hours, type Millis } from '../../../std/time.ts'
import { isList, isMap, type Tree, treeAt } from '../../../std/tree.ts'
import {
  absolutePath,
  afterInput,
  type Command,
  type CommandHost,
  type Finished,
  isFileFailure,
} from '../../command.ts'
import { dateText } from '../time.ts'
import { fail, keep } from './given.ts'
import { bytesIn, newKey } from './keys.ts'

/** The command's host and its stdin, which the operand `-` refers to. */
interface Desk {
  readonly host: CommandHost
  readonly input: string
}

/** `-ca=ca.pem`, `--ca ca.pem` */
function valueOf({ argv }: CommandHost, option: string): string | undefined {
  const at = argv.findIndex((word) => word.startsWith('-') && word.replace(/^--?/, '').split('=', 1)[0] === option)
  return at < 0 ? undefined : (argv[at]!.split(/=(.*)/s)[1] ?? argv[at + 1])
}

const TAKING_VALUES = /^--?(ca|ca-key|config|profile|hostname)$/

/** The last argument that is neither an option nor an option's value. */
const operandOf = ({ argv }: CommandHost): string =>
  argv.findLast((word, at) => at > 1 && !/^-./.test(word) && !TAKING_VALUES.test(argv[at - 1]!)) ?? '-'

function read({ host, input }: Desk, name: string): string {
  if (name === '-') return input
  const text = host.files.read(absolutePath(host.directory, name))
  if (isFileFailure(text)) throw { cfssl: `open ${name}: ${text.failure.toLowerCase()}` } satisfies Wrong
  return text
}

interface Wrong {
  readonly cfssl: string
}

function readTree(desk: Desk, name: string): Tree {
  const parsed = parseJson(read(desk, name))
  if ('value' in parsed) return parsed.value as Tree
  throw { cfssl: `failed to parse input: ${parsed.problem}` } satisfies Wrong
}

const info = ({ now }: CommandHost, ...lines: readonly string[]): string =>
  lines.map((line) => `${dateText(now(), '%Y/%m/%d %H:%M:%S')} [INFO] ${line}\n`).join('')

const textAt = (tree: Tree, ...path: readonly (string | number)[]): string => String(treeAt(tree, ...path) ?? '')

const ATTRIBUTES = ['C', 'ST', 'L', 'O', 'OU'] as const

function subjectIn(wish: Tree): Subject {
  const names = treeAt(wish, 'names')
  const said = (isList(names) ? names : []).flatMap((name) =>
    ATTRIBUTES.flatMap((attribute) => (textAt(name, attribute) ? [[attribute, textAt(name, attribute)] as const] : [])),
  )
  return [...said, ['CN', textAt(wish, 'CN')]]
}

interface Asked {
  readonly csr: string
  readonly key: string
  readonly said: string
}

/**
 * Generates a key and a CSR from a spec such as `{"CN": "web", "hosts": ["web.example"], "key": {"algo": "ecdsa",
 * "size": 256}}`.
 */
function ask({ host }: Desk, wish: Tree): Asked {
  const key = newKey(host, textAt(wish, 'CN'))
  const hosts = treeAt(wish, 'hosts')
  const names = isList(hosts) ? hosts.map(String) : []
  const csr = certificateRequestText({
    subject: subjectIn(wish),
    names,
    key: bytesIn(key),
  })
  const [kind, size] = [textAt(wish, 'key', 'algo') || 'ecdsa', textAt(wish, 'key', 'size') || '256']
  const said = info(host, 'generate received request', 'received CSR', `generating key: ${kind}-${size}`, 'encoded CSR')
  return { csr, key, said }
}

const A_YEAR: Millis = hours(8760)

/** The certificate lifetime from the signing profile. */
function lifetime(desk: Desk): Millis {
  const name = valueOf(desk.host, 'config')
  if (name === undefined) return A_YEAR
  const signing = treeAt(readTree(desk, name), 'signing') ?? null
  const text =
    textAt(signing, 'profiles', valueOf(desk.host, 'profile') ?? '', 'expiry') || textAt(signing, 'default', 'expiry')
  const parsed = parseDuration(text)
  return typeof parsed === 'number' ? parsed : A_YEAR
}

const DAY: Millis = hours(24)

/** Signs a CSR with the `-ca` certificate, or self-signs it. */
function signed(desk: Desk, csr: string, isOwn: boolean): string {
  const asked = readCertificateRequest(csr)
  if (!asked) throw { cfssl: 'not a PEM-encoded CSR' } satisfies Wrong
  const authority = valueOf(desk.host, 'ca')
  if (!isOwn && authority === undefined) throw { cfssl: 'need a CA certificate (provide one with -ca)' } satisfies Wrong
  const issuer = isOwn ? undefined : readCertificate(read(desk, authority!))?.commonName
  const from = desk.host.now()
  return certificateText({
    ...asked,
    from,
    days: lifetime(desk) / DAY,
    ...(issuer !== undefined && { issuer }),
  })
}

const answerOf = (fields: object, err: string): Finished => ({
  out: `${JSON.stringify(fields)}\n`,
  err,
  errorsFirst: true,
})

const SIGNED = 'signed certificate with serial number 527311861394372219'

function generate(desk: Desk): Finished {
  const { host } = desk
  const isOwn = valueOf(host, 'initca') !== undefined || host.argv[1] === 'selfsign'
  const { csr, key, said } = ask(desk, readTree(desk, operandOf(host)))
  const first = isOwn ? info(host, 'generating a new CA key and certificate from CSR') : ''
  return answerOf({ cert: signed(desk, csr, isOwn), csr, key }, first + said + info(host, SIGNED))
}

const COMMANDS: Readonly<Record<string, (desk: Desk) => Finished>> = {
  genkey: (desk) => {
    const { csr, key, said } = ask(desk, readTree(desk, operandOf(desk.host)))
    return answerOf({ csr, key }, said)
  },
  gencert: generate,
  selfsign: generate,
  sign: (desk) => {
    const csr = read(desk, operandOf(desk.host))
    return answerOf({ cert: signed(desk, csr, false), csr }, info(desk.host, SIGNED))
  },
  version: () => ({ out: 'Version: 1.6.5\nRuntime: go1.22.0\n' }),
}

function run(input: string, host: CommandHost): Finished {
  const [, name = ''] = host.argv
  if (!Object.hasOwn(COMMANDS, name)) return fail(`cfssl: kubefold models only ${Object.keys(COMMANDS).join(', ')}`)
  try {
    return COMMANDS[name]!({ host, input })
  } catch (thrown) {
    const { cfssl: why } = thrown as Partial<Wrong>
    if (why === undefined) throw thrown
    return fail(`${dateText(host.now(), '%Y/%m/%d %H:%M:%S')} [ERROR] ${why}`)
  }
}

export const cfssl = afterInput(
  (host) => Object.hasOwn(COMMANDS, host.argv[1] ?? '') && host.argv[1] !== 'version' && operandOf(host) === '-',
  run,
  'Generate CSRs and sign certificates: cfssl gencert … | cfssljson -bare NAME',
) as Command

const ENDINGS: Readonly<Record<string, string>> = { cert: '.pem', csr: '.csr', key: '-key.pem' }

/** `-bare NAME` */
export const cfssljson = afterInput(
  () => true,
  (input, host) => {
    const parsed = parseJson(input)
    if ('problem' in parsed) return fail(`Failed to parse input: ${parsed.problem}`)
    const fields = isMap(parsed.value) ? parsed.value : {}
    const name = valueOf(host, 'bare')?.replace(/^-.*/, '') ?? 'cert'
    const kept = Object.entries(fields).flatMap(([field, text]) =>
      ENDINGS[field] ? [keep(host, name + ENDINGS[field], String(text))] : [],
    )
    return kept.find(({ err }) => err) ?? {}
  },
  'Write the JSON output of cfssl to PEM files.',
) as Command
