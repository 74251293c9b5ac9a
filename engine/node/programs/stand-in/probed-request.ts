/** Reads from the command of a stand-in's exec probe which request it sends to a server in its Pod. */
import type { Probe } from '../../../api/types.generated.ts'
import { HEALTH_CHECK } from '../../../images/grpc-health.ts'

export interface ProbedRequest {
  readonly path: string
  /** Undefined unless the command has it as a number. */
  readonly port: number | undefined
  /** The command succeeds whatever the status of the response is. */
  readonly ignoresStatus: boolean
}

/** The URL in `curl -f http://localhost:8080/health`, `wget -qO- 127.0.0.1:$PORT/ready` or `curl -f localhost`. */
const LOCAL_URL =
  /(?<![\w.-])(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])(?![\w.-])(?::([^/\s]{1,40}))?(\/[^\s'"|;&)]*)?/g

/** Without one of these, a host without a path is that of another protocol, as in `pg_isready -h localhost`. */
const HTTP_CLIENT = /\b(?:curl|wget)\b|https?:\/\//

/** `-f`, `-sSf`, `--fail` and `--fail-with-body`. */
const FAIL_FLAG = /\s(?:-[a-zA-Z]*f|--fail)/

/** A pipe, a command substitution or a later `grep`. */
const READS_OUTPUT = /[^|]\|[^|]|\$\(|`|\bgrep\b/

const portIn = (text = ''): number | undefined => Number.parseInt(text, 10) || undefined

/** Undefined if it sends none. */
export function probedRequestOf(argv: readonly string[]): ProbedRequest | undefined {
  const line = argv.join(' ')
  if (/grpc.health.probe/.test(line))
    return { path: HEALTH_CHECK, port: portIn(/-addr[= ]\S*:(\d+)/.exec(line)?.[1]), ignoresStatus: false }
  const urls = [...line.matchAll(LOCAL_URL)]
  const [, writtenPort, writtenPath] = urls.find(([, , path]) => path) ?? urls[0] ?? []
  if (!writtenPath && (urls.length === 0 || !HTTP_CLIENT.test(line))) return undefined
  const ignoresStatus = /\bcurl\b/.test(line) && !FAIL_FLAG.test(line) && !READS_OUTPUT.test(line)
  return { path: writtenPath ?? '/', port: portIn(writtenPort), ignoresStatus }
}

/** The path that a probe requests, whatever its handler. */
export function pathProbedBy({ httpGet, grpc, exec }: Probe = {}): string | undefined {
  if (httpGet) return httpGet.path ?? '/'
  return grpc ? HEALTH_CHECK : probedRequestOf(exec?.command ?? [])?.path
}

/** The path of a file or of a URL. It starts at a single `/`, and `/dev/tcp/HOST/PORT` is bash's name for a connection. */
const PATH = /(?<!\/)\/(?!\/)[\w./-]*/g
const CONNECTION_PATH = /\/dev\/(?:tcp|udp)\//g

/** Whether the command has the host as a word outside of any path. `pg_isready -h db` names `db`, and `test -f /db/ready` does not. */
export const commandNamesHost = (argv: readonly string[], host: string): boolean =>
  argv
    .join(' ')
    .replace(CONNECTION_PATH, ' ')
    .replace(PATH, ' ')
    .split(/[^\w.-]+/)
    .includes(host)

/** What a probe that names a server which the program calls is taken to request, so that it fails while that call does. */
export const REQUEST_WITH_CALLS: ProbedRequest = { path: '/', port: undefined, ignoresStatus: false }
