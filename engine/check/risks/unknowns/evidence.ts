/** Reads from the manifests the hints at how a program starts and stops. A hint only chooses the questions, and proves nothing. */
import type { Container, Ingress } from '../../../api/types.generated.ts'
import { imageNameOf, wordsOf } from '../../../images/products/recognize.ts'
import { serviceBackendsOf } from '../../../links/backends.ts'
import { servicesOf } from '../../fixes/remedies/related-objects.ts'
import type { SubjectContainer } from './containers.ts'

/** The command line and the variables, as one text. */
export const settingsTextOf = ({ command = [], args = [], env = [] }: Container): string =>
  [...command, ...args, ...env.map(({ name, value = '' }) => `${name}=${value}`)].join(' ')

const JVM = /\b(?:JAVA|JVM|JDK|SPRING|CATALINA)_|_JAVA_OPTS|\bjava\b|-Xm[sx]\d|\/actuator\//
const JVM_IMAGE = /\b(?:java|jvm|(?:open)?jdk|jre|spring|tomcat|wildfly|jenkins|keycloak|elasticsearch|sonarqube)\b/

function runsJvm({ spec }: SubjectContainer): boolean {
  const probed = [spec.livenessProbe, spec.readinessProbe].map((probe) => probe?.httpGet?.path)
  return JVM.test([settingsTextOf(spec), ...probed].join(' ')) || JVM_IMAGE.test(imageNameOf(spec))
}

/** A pattern of settings, and what it suggests. `migrate && serve` and `RUN_MIGRATIONS=true` run migrations before the server listens. */
const SLOW_STARTS: readonly (readonly [RegExp, string])[] = [
  [/\bRAILS_ENV\b|\brails s/, 'it is a Rails application'],
  [/\bmigrate\b(?![=_])|MIGRAT\w*=(?:true|1)\b/i, 'it runs migrations when it starts'],
  [/--model\b|\bMODEL_(?:PATH|DIR|ID)\b/, 'it loads a model'],
]

export function slowStartEvidenceOf(container: SubjectContainer): string | undefined {
  if (runsJvm(container)) return 'it runs on a JVM'
  const settings = settingsTextOf(container.spec)
  return SLOW_STARTS.find(([pattern]) => pattern.test(settings))?.[1]
}

const SESSION_WORD = /^(?:ws|wss|websockets?|socketio|sse|realtime)$/
const WORKER_WORD = /^(?:workers?|consumers?|sidekiq|celery|resque|transcoder|encoder)$/

const PROXY_TIMEOUT = 'nginx.ingress.kubernetes.io/proxy-read-timeout'

/** The longest time, in seconds, for which an Ingress of the workload says that it waits for a response. */
function proxyTimeoutOf({ target, workload }: SubjectContainer): number {
  const services = servicesOf(target).map(({ name }) => name)
  const timeouts = target.index
    .allInNamespace<Ingress>('Ingress', workload.namespace)
    .filter(({ object }) => serviceBackendsOf(object).some(({ name }) => services.includes(name)))
    .map(({ object }) => Number(object.metadata.annotations?.[PROXY_TIMEOUT]) || 0)
  return Math.max(0, ...timeouts)
}

/** The default of ingress-nginx. Only a longer timeout says something about the requests. */
const USUAL_PROXY_TIMEOUT = 60

export function longWorkEvidenceOf(container: SubjectContainer): string | undefined {
  const { workload, spec } = container
  const { command = [], args = [], ports = [] } = spec
  const names = [workload.name, imageNameOf(spec), ...ports.map(({ name = '' }) => name)].flatMap(wordsOf)
  if (names.some((word) => SESSION_WORD.test(word))) return 'its name or port suggests long-lived connections'
  // `celery worker` is a worker, but `gunicorn --workers 4` is not.
  const programs = [...command, ...args].flatMap((one) => one.split(/\s+/))
  if ([...names, ...programs].some((word) => WORKER_WORD.test(word))) return 'it looks like a worker'
  const timeout = proxyTimeoutOf(container)
  return timeout > USUAL_PROXY_TIMEOUT ? `its Ingress waits up to ${timeout}s for a response` : undefined
}
