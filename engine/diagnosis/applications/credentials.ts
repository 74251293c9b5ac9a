/** The user names and passwords that a database does not accept, from a client or at its first start. No value leaves this file. */

import { exactSettingKind } from '../../links/values/setting-names.ts'
import { base64OfText } from '../../std/base64.ts'
import { byteLength } from '../../std/byte-length.ts'
import { unlessFailing } from '../../std/unless-failing.ts'
import type { Evidence, Link } from '../model/chain.ts'
import { describeShows } from '../model/evidence.ts'
import { miswrittenVariable } from './miswritten-values.ts'
import { awaitsRestart, commandLineOf, logShows, type Program, podReference } from './program.ts'
import { redisStateOf, sqlStateOf } from './servers.ts'
import { fileSettings, isSecret, type Setting, variableSettings } from './settings.ts'
import { outdatedVariableCause } from './variables.ts'

interface Account {
  readonly user: string
  readonly password: string
}

/** Those that need a password. */
function accountsOf(server: Program): readonly Account[] {
  const sql = sqlStateOf(server)
  const owner = sql
    ? { user: sql.owner, password: sql.password }
    : { user: 'default', password: redisStateOf(server)?.settings.requirepass ?? '' }
  return owner.password === '' ? [] : [owner, ...(sql?.account ? [sql.account] : [])]
}

/** The models of the databases do not keep the accounts that an initialization script creates. */
const createsAccounts = (server: Program): boolean =>
  fileSettings(server).some(({ text }) => /\bcreate\s+(?:user|role)\b/i.test(text))

/** The variable with the same prefix as that of the host: `DB_USER` for `DB_HOST`. */
export function variableBeside(client: Program, host: Setting, suffixes: readonly string[]): Setting | undefined {
  const prefix = host.name.replace(/(?:HOST(?:_?NAME)?|SERVER|ADDR(?:ESS)?)$/, '')
  if (prefix === host.name) return undefined
  return variableSettings(client).find(({ name }) => suffixes.some((suffix) => name === prefix + suffix))
}

/** The length of a Secret's value shows a newline, and does not reveal the value. */
function newlineEvidence(program: Program, setting: Setting): Evidence {
  const { name, text, origin } = setting
  return origin && isSecret(setting)
    ? describeShows(origin.source.reference, `${origin.key}: ${byteLength(text)} bytes`)
    : describeShows(podReference(program), origin?.source.reference.name ?? name)
}

/** How MySQL's entrypoint fails when a newline splits the password in its option file. The rest of the line may be a part of the password. */
const OPTION_FILE_ERROR =
  /(?<=^mysql(?:admin)?: \[ERROR\] )unknown (?:option|variable)|Access denied for user 'root'@'localhost'/

/** Why the first start of a MySQL server has failed, if a newline in its root password has ended it. */
export function rootPasswordCause(server: Program, log: readonly string[]): Link | undefined {
  if (!server.hasFailed || server.mainProcess?.program !== 'mysql') return undefined
  const password = variableSettings(server).find(({ name }) => name === 'MYSQL_ROOT_PASSWORD')
  const words = log.map((line) => OPTION_FILE_ERROR.exec(line)?.[0]).find(Boolean)
  if (!words || !password?.text.includes('\n')) return undefined
  const { name: variable, text, origin, place } = password
  const about = { container: server.container.name, variable, isAtEnd: text.indexOf('\n') === text.length - 1 }
  return (
    outdatedVariableCause(server, password) ?? {
      cause: { type: 'app-root-password-newline', ...about, ...(origin && { key: origin.key }) },
      ...place,
      evidence: [...logShows(server, words), newlineEvidence(server, password)],
    }
  )
}

const PASSWORD_IN_URL = /^[\w+]+:\/\/[^\s:/@]*:([^\s/@]+)@/

/** The password of a URL, or else the whole value. */
function credentialIn({ text }: Setting): string {
  const encoded = PASSWORD_IN_URL.exec(text)?.[1]
  return encoded === undefined ? text : (unlessFailing(() => decodeURIComponent(encoded)) ?? encoded)
}

/** The password of a refused login is in the URL of the server, or in the only variable for a password that the client reads. */
function refusedPassword(client: Program, host: Setting, server: Program): Setting | undefined {
  const variables = variableSettings(client)
  if (PASSWORD_IN_URL.test(host.text)) {
    const written = client.container.env?.findLast(({ name }) => name === host.name)?.value ?? ''
    const password = PASSWORD_IN_URL.exec(written)?.[1]
    return variables.find(({ name, text }) => password === `$(${name})` && text === credentialIn(host)) ?? host
  }
  const implicit = sqlStateOf(server) ? ['PGPASSWORD', 'MYSQL_PWD'] : ['REDISCLI_AUTH']
  const [only, another] = variables.filter(
    ({ name }) =>
      implicit.includes(name) || (exactSettingKind(name) === 'password' && commandLineOf(client).includes(name)),
  )
  return another ? undefined : only
}

/** Whether the URL has a user of the server, and a password that is no placeholder for the program to fill in. */
function logsInByUrl({ text }: Setting, server: Program): boolean {
  const user = /^[\w+]+:\/\/(\w*):[\w.~!-]+@[^@]+$/.exec(text)?.[1]
  const trustsAll = variableSettings(server).some((one) => one.name.endsWith('AUTH_METHOD') && one.text === 'trust')
  return user !== undefined && !trustsAll && accountsOf(server).some((account) => account.user === (user || 'default'))
}

function wrongValueCause(client: Program, server: Program, wrong: Setting, accepted: readonly string[]): Link {
  const { name: variable, origin, place } = wrong
  const text = credentialIn(wrong)
  const container = client.container.name
  const inPod = describeShows(podReference(client), origin?.source.reference.name ?? variable)
  const outdated = outdatedVariableCause(client, wrong)
  if (outdated) return outdated
  if (text.endsWith('\n') && accepted.includes(text.trimEnd())) {
    const cause = { type: 'app-credential-newline', container, variable, ...(origin && { key: origin.key }) } as const
    return { cause, ...place, evidence: [newlineEvidence(client, wrong)] }
  }
  const miswritten = miswrittenVariable(client, wrong)
  if (miswritten) return miswritten
  if (accepted.some((value) => [value, `${value}\n`].some((plain) => base64OfText(plain) === text)))
    return { cause: { type: 'app-credential-encoded', container, variable }, ...place, evidence: [inPod] }
  // The images read their password variables only when they create the database.
  const ofServer = variableSettings(server).find(
    (setting) =>
      setting.name.endsWith('PASSWORD') && (setting.origin?.source.data[setting.origin.key] ?? setting.text) === text,
  )
  if (
    ofServer &&
    sqlStateOf(server) &&
    !/USER/.test(variable) &&
    !accountsOf(server).some(({ password }) => password === text)
  )
    return {
      cause: { type: 'app-password-from-first-start', container: server.container.name, variable: ofServer.name },
      ...ofServer.place,
      evidence: [describeShows(podReference(server), ofServer.origin?.source.reference.name ?? ofServer.name)],
    }
  const cause = { type: 'app-credential-differs', container, variable, server: server.pod.metadata.name } as const
  return { cause, ...place, evidence: [inPod] }
}

/**
 * @param host The setting that names the server.
 * @param wasRefused The log of the client says that a login has failed.
 */
export function credentialCause(
  client: Program,
  host: Setting,
  server: Program,
  wasRefused: boolean,
): Link | undefined {
  const user = variableBeside(client, host, ['USER', 'USERNAME'])
  const password =
    variableBeside(client, host, ['PASSWORD', 'PASS', 'PWD']) ??
    (wasRefused || logsInByUrl(host, server) ? refusedPassword(client, host, server) : undefined)
  const accounts = accountsOf(server)
  if (accounts.length === 0) return undefined
  const own = accounts.filter((account) => !user || account.user === user.text)
  const users = accounts.map((account) => account.user)
  if (user && own.length === 0)
    return createsAccounts(server) ? undefined : wrongValueCause(client, server, user, users)
  const passwords = own.map((account) => account.password)
  // The next start reads the value that the source has now.
  const current = password?.origin?.source.data[password.origin.key]
  if (awaitsRestart(client) && current !== undefined && passwords.includes(current)) return undefined
  return password && !passwords.includes(credentialIn(password))
    ? wrongValueCause(client, server, password, passwords)
    : undefined
}
