/**
 * Validation of port numbers and names.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/validation (IsValidPortNum)
 */
import { between, type Check, matchesFormat } from './check.ts'
import { portName } from './formats.ts'

export const portNumber: Check<number> = between(1, 65535)

const named = matchesFormat(portName)

/** A port by number or by the name that a container gives it. */
export const portNumberOrName: Check<number | string> = (port, path) =>
  typeof port === 'number' ? portNumber(port, path) : named(port, path)

export const PROTOCOLS = ['SCTP', 'TCP', 'UDP'] as const
