/**
 * Validation of probes and lifecycle hooks.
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
const validateHeaders: Check<HTTPGetAction> = ({ httpHeaders = [] }, path) =>
  httpHeaders.flatMap(({ name }) => httpHeaderName(name).map((detail) => invalid(`${path}.httpHeaders`, name, detail)))

const validateExec = all<ExecAction>(requiredField('command'))
const validateHttpGet = all<HTTPGetAction>(
  requiredField('path'),
  (value, path) => portNumberOrName(value.port ?? 0, `${path}.port`),
  (value, path) => oneOf('HTTP', 'HTTPS')(value.scheme ?? '', `${path}.scheme`),
  validateHeaders,
)
const validateTcpSocket: Check<TCPSocketAction> = ({ port }, path) => portNumberOrName(port ?? 0, `${path}.port`)
const validateGrpc: Check<GRPCAction> = ({ port }, path) => portNumber(port ?? 0, `${path}.port`)

const validateSleep =
  ({ gracePeriod }: SpecContext): Check<SleepAction> =>
  ({ seconds }, path) =>
    gracePeriod === undefined || (seconds >= 0 && seconds <= gracePeriod)
      ? NO_ERRORS
      : [invalid(path, seconds, `must be non-negative and less than terminationGracePeriodSeconds (${gracePeriod})`)]

type Handlers = Readonly<Record<string, Check<never>>>

const PROBE_HANDLERS: Handlers = {
  exec: validateExec,
  httpGet: validateHttpGet,
  tcpSocket: validateTcpSocket,
  grpc: validateGrpc,
}

const hookHandlers = (context: SpecContext): Handlers => ({
  exec: validateExec,
  httpGet: validateHttpGet,
  tcpSocket: validateTcpSocket,
  sleep: validateSleep(context),
})

/** Requires exactly one handler. The first is validated, and any others are rejected. */
export const validateOneHandler =
  (handlers: Handlers): Check<object> =>
  (value, path) => {
    const present = Object.keys(handlers).filter((name) => (value as Record<string, unknown>)[name] !== undefined)
    const [chosen, ...others] = present
    if (chosen === undefined) return [required(path, 'must specify a handler type')]
    const tooMany = others.map((name) => forbidden(`${path}.${name}`, 'may not specify more than 1 handler type'))
    return join(handlers[chosen]!((value as Record<string, never>)[chosen]!, `${path}.${chosen}`), tooMany)
  }

const validateProbeTimeouts = all<Probe>(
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

const validateProbeFields = all<Probe>(validateOneHandler(PROBE_HANDLERS), validateProbeTimeouts)

const validateSuccessThresholdOfOne: Check<Probe> = (value, path) =>
  value.successThreshold === 1
    ? NO_ERRORS
    : [invalid(`${path}.successThreshold`, value.successThreshold ?? 0, 'must be 1')]

const validateNoGracePeriod: Check<Probe> = ({ terminationGracePeriodSeconds: seconds }, path) =>
  seconds === undefined
    ? NO_ERRORS
    : [invalid(`${path}.terminationGracePeriodSeconds`, seconds, 'must not be set for readinessProbes')]

const validateLifecycleHooks = (context: SpecContext): Check<Lifecycle> => {
  const hook: Check<LifecycleHandler> = validateOneHandler(hookHandlers(context))
  return all<Lifecycle>(ifSet('postStart', hook), ifSet('preStop', hook))
}

/** For regular containers and sidecars. */
export const validateHooksAndProbes = (context: SpecContext): Check<Container> =>
  all<Container>(
    ifSet('lifecycle', validateLifecycleHooks(context)),
    ifSet('livenessProbe', all(validateProbeFields, validateSuccessThresholdOfOne)),
    ifSet('readinessProbe', all(validateProbeFields, validateNoGracePeriod)),
    ifSet('startupProbe', all(validateProbeFields, validateSuccessThresholdOfOne)),
  )

/** An init container that is not a sidecar cannot have hooks or probes. */
export const validateNoHooksNorProbes: Check<Container> = (container, path) =>
  (['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const)
    .filter((name) => container[name] !== undefined)
    .map((name) => forbidden(`${path}.${name}`, 'may not be set for init containers without restartPolicy=Always'))
