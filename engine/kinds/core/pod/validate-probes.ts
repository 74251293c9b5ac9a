/**
 * Validation of probes and lifecycle hooks. A `Check` is a validator, usually named after what it checks: it takes a
 * value and its field path, and returns field errors.
 *
 * Upstream: pkg/apis/core/validation/validation.go (validateProbe, validateLifecycle)
 */
import type {
  Container,
  ExecAction,
  GRPCAction,
  HTTPGetAction,
  Lifecycle,
  LifecycleHandler,
  Probe,
  SleepAction,
  TCPSocketAction,
} from '../../../api/types.generated.ts'
import {
  all,
  type Check,
  ifSet,
  join,
  must,
  NO_ERRORS,
  notNegative,
  oneOf,
  requiredField,
} from '../../../api/validate/check.ts'
import { forbidden, invalid, required } from '../../../api/validate/field-errors.ts'
import { httpHeaderName } from '../../../api/validate/formats.ts'
import { portNumber, portNumberOrName } from '../../../api/validate/ports.ts'
import type { SpecContext } from './spec-context.ts'

/** Upstream names the list and not the header. */
const headers: Check<HTTPGetAction> = ({ httpHeaders = [] }, path) =>
  httpHeaders.flatMap(({ name }) => httpHeaderName(name).map((detail) => invalid(`${path}.httpHeaders`, name, detail)))

const exec = all<ExecAction>(requiredField('command'))
const httpGet = all<HTTPGetAction>(
  requiredField('path'),
  (value, path) => portNumberOrName(value.port ?? 0, `${path}.port`),
  (value, path) => oneOf('HTTP', 'HTTPS')(value.scheme ?? '', `${path}.scheme`),
  headers,
)
const tcpSocket: Check<TCPSocketAction> = ({ port }, path) => portNumberOrName(port ?? 0, `${path}.port`)
const grpc: Check<GRPCAction> = ({ port }, path) => portNumber(port ?? 0, `${path}.port`)

const sleep =
  ({ gracePeriod }: SpecContext): Check<SleepAction> =>
  ({ seconds }, path) =>
    gracePeriod === undefined || (seconds >= 0 && seconds <= gracePeriod)
      ? NO_ERRORS
      : [invalid(path, seconds, `must be non-negative and less than terminationGracePeriodSeconds (${gracePeriod})`)]

type Handlers = Readonly<Record<string, Check<never>>>

const PROBE_HANDLERS: Handlers = { exec, httpGet, tcpSocket, grpc }

const hookHandlers = (context: SpecContext): Handlers => ({ exec, httpGet, tcpSocket, sleep: sleep(context) })

/** Requires exactly one handler. The first is validated, and any others are rejected. */
export const oneHandler =
  (handlers: Handlers): Check<object> =>
  (value, path) => {
    const present = Object.keys(handlers).filter((name) => (value as Record<string, unknown>)[name] !== undefined)
    const [chosen, ...others] = present
    if (chosen === undefined) return [required(path, 'must specify a handler type')]
    const tooMany = others.map((name) => forbidden(`${path}.${name}`, 'may not specify more than 1 handler type'))
    return join(handlers[chosen]!((value as Record<string, never>)[chosen]!, `${path}.${chosen}`), tooMany)
  }

const numbers = all<Probe>(
  ifSet('initialDelaySeconds', notNegative),
  ifSet('timeoutSeconds', notNegative),
  ifSet('periodSeconds', notNegative),
  ifSet('successThreshold', notNegative),
  ifSet('failureThreshold', notNegative),
  ifSet(
    'terminationGracePeriodSeconds',
    must((seconds) => seconds > 0, 'must be greater than 0'),
  ),
)

const probe = all<Probe>(oneHandler(PROBE_HANDLERS), numbers)

const successThresholdOfOne: Check<Probe> = (value, path) =>
  value.successThreshold === 1
    ? NO_ERRORS
    : [invalid(`${path}.successThreshold`, value.successThreshold ?? 0, 'must be 1')]

const noGracePeriod: Check<Probe> = ({ terminationGracePeriodSeconds: seconds }, path) =>
  seconds === undefined
    ? NO_ERRORS
    : [invalid(`${path}.terminationGracePeriodSeconds`, seconds, 'must not be set for readinessProbes')]

const lifecycle = (context: SpecContext): Check<Lifecycle> => {
  const hook: Check<LifecycleHandler> = oneHandler(hookHandlers(context))
  return all<Lifecycle>(ifSet('postStart', hook), ifSet('preStop', hook))
}

/** For regular containers and sidecars. */
export const hooksAndProbes = (context: SpecContext): Check<Container> =>
  all<Container>(
    ifSet('lifecycle', lifecycle(context)),
    ifSet('livenessProbe', all(probe, successThresholdOfOne)),
    ifSet('readinessProbe', all(probe, noGracePeriod)),
    ifSet('startupProbe', all(probe, successThresholdOfOne)),
  )

/** An init container that is not a sidecar cannot have hooks or probes. */
export const noHooksNorProbes: Check<Container> = (container, path) =>
  (['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const)
    .filter((name) => container[name] !== undefined)
    .map((name) => forbidden(`${path}.${name}`, 'may not be set for init containers without restartPolicy=Always'))
