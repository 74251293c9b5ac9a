/**
 * The cookies of curl: `--cookie` takes a literal value or a file, and `--cookie-jar` writes a file in Netscape's format.
 *
 * Upstream: curl 7.88
 * Left out: expiry, the Domain attribute, and cookies that are set while `--location` follows redirects.
 */
import { absolutePath, type CommandHost } from '../shell/command.ts'
import type { HttpResponse } from '../std/http.ts'
import type { Url } from './http-clients.ts'

interface Cookie {
  readonly host: string
  readonly path: string
  readonly isSecure: boolean
  readonly name: string
  readonly value: string
}

/** A missing file holds no cookies. */
function readJar(source: string | undefined, { files, directory }: CommandHost): readonly Cookie[] {
  const text = source === undefined || source.includes('=') ? '' : files.read(absolutePath(directory, source))
  return (typeof text === 'string' ? text.split('\n') : []).flatMap((line) => {
    const [host = '', , path = '', secure, , name, value = ''] = line.replace(/^#HttpOnly_/, '').split('\t')
    return name === undefined || host.startsWith('#') ? [] : [{ host, path, isSecure: secure === 'TRUE', name, value }]
  })
}

/** The value of the Cookie header for `--cookie SOURCE`; empty if there is none. */
export function cookieHeader(source: string | undefined, url: Url, command: CommandHost): string {
  if (source?.includes('=')) return source
  return readJar(source, command)
    .filter(({ host, path, isSecure }) => host === url.host && url.path.startsWith(path) && (url.isSecure || !isSecure))
    .map(({ name, value }) => `${name}=${value}`)
    .join('; ')
}

function parseSetCookie(header: string, { host }: Url): Cookie {
  const [, name = '', value = ''] = /^([^=;]*)=?([^;]*)/.exec(header)!
  const path = /;\s*path=([^;]*)/i.exec(header)?.[1] ?? '/'
  return { host, path, isSecure: /;\s*secure\s*(?:;|$)/i.test(header), name, value }
}

/** The text of the cookie jar: the cookies read from `source`, updated with those that the response sets. */
export function jarText(
  source: string | undefined,
  url: Url,
  { headers = [] }: HttpResponse,
  command: CommandHost,
): string {
  const received = headers.filter(([name]) => /^set-cookie$/i.test(name)).map(([, text]) => parseSetCookie(text, url))
  const all = new Map(
    [...readJar(source, command), ...received].map((one) => [`${one.host}${one.path} ${one.name}`, one]),
  )
  const lines = [...all.values()].map(
    ({ host, path, isSecure, name, value }) =>
      `${host}\tFALSE\t${path}\t${isSecure ? 'TRUE' : 'FALSE'}\t0\t${name}\t${value}\n`,
  )
  return `# Netscape HTTP Cookie File\n\n${lines.join('')}`
}
