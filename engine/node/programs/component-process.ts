/** What the processes of the control plane and kube-proxy share: flags, the startup error and health endpoints. */
import { textResponse } from '../../images/web-server.ts'
import { type HttpRequest, type HttpResponse, pathOf } from '../../std/http.ts'
import { klogLine } from '../../std/klog.ts'
import { EPOCH } from '../../std/time.ts'
import type { NodeHost } from './node-host.ts'

/** The value of a flag, `--kubeconfig=/etc/…` */
export const flagOf = ({ argv }: NodeHost, name: string): string | undefined =>
  argv.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3)

/** Quotes a value like klog: multi-line values become an indented block. */
const klogQuote = (reason: string): string =>
  reason.includes('\n') ? `<\n\t${reason.trimEnd().replaceAll('\n', '\n\t')}\n >` : JSON.stringify(reason)

export const commandFailed = (host: NodeHost, reason: string): string =>
  klogLine('E', EPOCH + host.now(), 'run.go:72', `"command failed" err=${klogQuote(reason)}`)

const HEALTH_PATHS: ReadonlySet<string> = new Set(['/healthz', '/livez', '/readyz'])

export const health = (request: HttpRequest): HttpResponse =>
  HEALTH_PATHS.has(pathOf(request)) ? textResponse('ok') : textResponse('404 page not found\n', 404)
