/**
 * Validation of a webhook's clientConfig (URL or Service) and review versions.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/util/webhook/validation.go
 */
import { goQuote } from '../../std/go-text.ts'
import type { FieldError } from '../field-error.ts'
import type { WebhookClientConfig } from '../types.generated.ts'
import { type Check, matchesFormat, NO_ERRORS } from './check.ts'
import { invalid, required } from './field-errors.ts'
import { dns1035Label, dnsSubdomain } from './formats.ts'

const FORM = 'desired format: https://host[/path]'

const URL_PARTS = /^(?:([A-Za-z][\w+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?/

/** Go's url.Parse error, if any. */
function urlParseError(url: string, host: string): string | undefined {
  const escape = /%(?![0-9a-f]{2}).{0,2}/i.exec(url)
  if (url.startsWith(':')) return 'missing protocol scheme'
  if (escape) return `invalid URL escape ${goQuote(escape[0])}`
  return host.includes(' ') ? 'invalid character " " in host name' : undefined
}

const validateUrl: Check<string> = (url, path) => {
  const [, scheme = '', user, host = '', query, fragment] = URL_PARTS.exec(url)!
  const parseError = urlParseError(url, host)
  if (parseError) return [required(path, `url must be a valid URL: parse ${goQuote(url)}: ${parseError}; ${FORM}`)]
  const notPermitted = (part: string | undefined, description: string) =>
    part ? [invalid(path, part, `${description} not permitted in the URL`)] : NO_ERRORS
  return [
    ...(scheme.toLowerCase() === 'https'
      ? NO_ERRORS
      : [invalid(path, scheme, `'https' is the only allowed URL scheme; ${FORM}`)]),
    ...(host === '' ? [invalid(path, host, `host must be specified; ${FORM}`)] : NO_ERRORS),
    ...notPermitted(user, 'user information is'),
    ...notPermitted(fragment, 'fragments are'),
    ...notPermitted(query, 'query parameters are'),
  ]
}

const segment = (text: string, index: number): readonly string[] =>
  text === ''
    ? [`segment[${index}] may not be empty`]
    : dnsSubdomain(text).map((detail) => `segment[${index}]: ${detail}`)

const servicePath: Check<string> = (text, path) => {
  if (text === '' || text === '/') return NO_ERRORS
  const segments = text.slice(1).replace(/\/$/, '').split('/')
  const details = [...(text.startsWith('/') ? [] : ["must start with a '/'"]), ...segments.flatMap(segment)]
  return details.map((detail) => invalid(path, text, detail))
}

type Service = NonNullable<WebhookClientConfig['service']>

const PORT = 'port is not valid: must be between 1 and 65535, inclusive'

const service: Check<Service> = ({ name, namespace, port = 443, path: urlPath = '' }, path) => [
  // Upstream swaps these two field paths.
  ...(namespace ? NO_ERRORS : [required(`${path}.name`)]),
  ...(name ? NO_ERRORS : [required(`${path}.namespace`)]),
  ...(port >= 1 && port <= 65535 ? NO_ERRORS : [invalid(`${path}.port`, port, PORT)]),
  ...servicePath(urlPath, `${path}.path`),
]

export const webhookClient: Check<Partial<WebhookClientConfig>> = (config, path) => {
  if ((config.url === undefined) === (config.service === undefined))
    return [required(path, 'exactly one of url or service is required')]
  return config.service ? service(config.service, `${path}.service`) : validateUrl(config.url!, `${path}.url`)
}

const SUPPORTED_VERSIONS = ['v1', 'v1beta1']

export function reviewVersions(list: readonly string[], path: string, missing = ''): readonly FieldError[] {
  if (list.length === 0) return [required(path, missing)]
  const validateVersion = (name: string, index: number): readonly FieldError[] =>
    list.indexOf(name) < index
      ? [invalid(`${path}[${index}]`, name, 'duplicate version')]
      : matchesFormat(dns1035Label)(name, `${path}[${index}]`)
  return [
    ...list.flatMap(validateVersion),
    ...(list.some((name) => SUPPORTED_VERSIONS.includes(name))
      ? NO_ERRORS
      : [invalid(path, list, `must include at least one of ${SUPPORTED_VERSIONS.join(', ')}`)]),
  ]
}
