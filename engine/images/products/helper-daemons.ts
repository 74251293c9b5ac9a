/** Recognises the proxies and log shippers that run beside an application until they are stopped. A name is only a sign, so it justifies no error. */
import type { Container, PodSpec } from '../../api/types.generated.ts'
import { imageNameOf } from './recognize.ts'

const HELPER_IMAGE =
  /^(?:gce-proxy|cloud-?sql-proxy|alloydb-auth-proxy|pgbouncer|proxysql|haproxy|envoy|oauth2-proxy|fluentd|fluent-bit|filebeat|promtail|jaeger-agent|opentelemetry-collector(?:-contrib)?)$/

/** A script may wrap the daemon and end it, and an option may make it do one task. */
const MAY_END = /\b(?:(?:ba|a)?sh|timeout|once|version|validate|dry-run)\b|exit_on_eof/i

/** Such as the endpoint `/quitquitquit` of the Cloud SQL Auth Proxy, or `SHUTDOWN` in the console of PgBouncer. */
const STOPS_ANOTHER = /quit|shutdown/i

const commandOf = ({ command = [], args = [] }: Container): string => [...command, ...args].join(' ')

const isBareFlag = (arg = ''): boolean => arg.startsWith('-') && !arg.includes('=')

/** The arguments that are neither a flag nor, as in `--port 5432`, its value. */
const operandsOf = ({ args = [] }: Container): readonly string[] =>
  args.filter((arg, index) => !arg.startsWith('-') && !isBareFlag(args[index - 1]))

/** Whether the container runs such a daemon itself, and not a tool from its image, such as `cp`. */
export function runsHelperDaemon(container: Container): boolean {
  const name = imageNameOf(container)
  const [first = name] = container.command ?? operandsOf(container)
  const isDaemon = HELPER_IMAGE.test(first.replace(/.*\//, '').replaceAll('_', '-'))
  // The argument of a database proxy is the name of an instance, such as `shop:europe-west1:orders`.
  const runsEntrypoint = !container.command && first.includes(':')
  return HELPER_IMAGE.test(name) && (isDaemon || runsEntrypoint) && !MAY_END.test(commandOf(container))
}

/** A regular container that runs such a daemon, if nothing in the Pod seems to stop it. */
export function unstoppedHelperOf({ containers, shareProcessNamespace, hostPID }: PodSpec): Container | undefined {
  const helpers = containers.filter((container) => HELPER_IMAGE.test(imageNameOf(container)))
  if (helpers.length === containers.length || shareProcessNamespace || hostPID) return undefined
  const settings = containers.flatMap((one) => [commandOf(one), ...(one.env ?? []).map(({ name }) => name)])
  if (settings.some((text) => STOPS_ANOTHER.test(text))) return undefined
  return helpers.find((container) => !MAY_END.test(commandOf(container)))
}
