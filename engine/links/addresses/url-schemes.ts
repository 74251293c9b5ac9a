/** URL schemes whose authority is a host, unlike that of `s3://`. Calls are inferred from such URLs in a workload's configuration. */
import { PROFILES } from '../../images/products/profiles.ts'

export interface UrlSchemes {
  /** The page that states it, or the convention that it records. */
  readonly source: `https://${string}` | `convention: ${string}`
  /** In lower case. */
  readonly schemes: readonly string[]
  /** The port of a URL that names none. Without it, the port of such a call is unknown. */
  readonly defaultPort?: number
}

export const URL_SCHEMES: readonly UrlSchemes[] = [
  { schemes: ['http', 'ws'], defaultPort: 80, source: 'https://www.rfc-editor.org/rfc/rfc6455' },
  { schemes: ['https', 'wss'], defaultPort: 443, source: 'https://www.rfc-editor.org/rfc/rfc6455' },
  { schemes: ['ftp'], defaultPort: 21, source: 'https://www.iana.org/assignments/service-names-port-numbers/' },
  { schemes: ['ssh', 'sftp'], defaultPort: 22, source: 'https://www.iana.org/assignments/service-names-port-numbers/' },
  { schemes: ['ldap'], defaultPort: 389, source: 'https://www.iana.org/assignments/service-names-port-numbers/' },
  { schemes: ['ldaps'], defaultPort: 636, source: 'https://www.iana.org/assignments/service-names-port-numbers/' },
  { schemes: ['amqp'], defaultPort: 5672, source: 'https://www.iana.org/assignments/service-names-port-numbers/' },
  { schemes: ['amqps'], defaultPort: 5671, source: 'https://www.iana.org/assignments/service-names-port-numbers/' },
  { schemes: ['mqtt'], defaultPort: 1883, source: 'https://www.iana.org/assignments/service-names-port-numbers/' },
  { schemes: ['mqtts'], defaultPort: 8883, source: 'https://www.iana.org/assignments/service-names-port-numbers/' },
  {
    schemes: ['tcp', 'udp', 'tls', 'ssl', 'h2c', 'grpc', 'grpcs', 'dns', 'smtp', 'smtps', 'thrift'],
    source: 'convention: programs write the protocol as the scheme, and their default ports differ',
  },
  {
    schemes: ['kafka', 'plaintext', 'sasl_plaintext', 'sasl_ssl', 'clickhouse', 'cassandra'],
    source: 'convention: clients write the product or its security protocol as the scheme',
  },
  ...PROFILES.flatMap(({ port, clients }) =>
    clients?.schemes && port ? [{ schemes: clients.schemes, defaultPort: port, source: clients.source }] : [],
  ),
]
