/** `kubectl create service`, with one subcommand per Service type. */
import type { JsonObject, JsonValue } from '../../../std/json-value.ts'
import type { Command, Invocation } from '../../command.ts'
import { isKubectlError, type KubectlError, kubectlError } from '../../errors.ts'
import type { Flags } from '../../flags.ts'
import { type Generator, generatorCommand, parseUint } from './generator.ts'

const TCP_FLAG: Flags = { tcp: { kind: 'stringSlice', help: 'A pair port:targetPort; may be given several times.' } }

/** Returns the error message for an invalid port name, or undefined. */
export function validatePortName(name: string): string | undefined {
  const errors: string[] = []
  if (name.length > 15) errors.push('must be no more than 15 characters')
  if (!/^[-a-z0-9]+$/.test(name)) errors.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)')
  if (!/[a-z]/.test(name)) errors.push('must contain at least one letter (a-z)')
  if (name.includes('--')) errors.push('must not contain consecutive hyphens')
  if (name.startsWith('-') || name.endsWith('-')) errors.push('must not begin or end with a hyphen')
  return errors.length > 0 ? errors.join(',') : undefined
}

function parsePorts(text: string): readonly [port: number, target: number | string] | KubectlError {
  const [first = '', second] = text.split(':')
  const port = parseUint(first, 65535)
  if (isKubectlError(port)) return port
  if (second === undefined) return [port, port]
  if (/^[+-]?\d+$/.test(second)) {
    const target = Number(second)
    return target < 1 || target > 65535 ? kubectlError('must be between 1 and 65535, inclusive') : [port, target]
  }
  const error = validatePortName(second)
  return error ? kubectlError(error) : [port, second]
}

function servicePorts(pairs: readonly string[], nodePort: number): JsonValue[] | KubectlError {
  const ports: JsonValue[] = []
  for (const pair of pairs) {
    const parsed = parsePorts(pair)
    if (isKubectlError(parsed)) return parsed
    const [port, targetPort] = parsed
    ports.push({
      name: pair.replaceAll(':', '-'),
      protocol: 'TCP',
      port,
      targetPort,
      ...(nodePort !== 0 && { nodePort }),
    })
  }
  return ports
}

const DNS_SUBDOMAIN = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/

function buildService(invocation: Invocation, name: string, type: string): JsonObject | KubectlError {
  const { flags } = invocation
  const clusterIP = type === 'ClusterIP' ? flags.text('clusterip') : ''
  const externalName = type === 'ExternalName' ? flags.text('external-name') : ''
  const pairs = flags.list('tcp')
  if (clusterIP !== 'None' && pairs.length === 0 && type !== 'ExternalName')
    return kubectlError('at least one tcp port specifier must be provided')
  if (type === 'ExternalName' && !DNS_SUBDOMAIN.test(externalName))
    return kubectlError(`invalid service external name ${externalName}`)
  const ports = servicePorts(pairs, type === 'NodePort' ? flags.number('node-port') : 0)
  if (isKubectlError(ports)) return ports
  const labels = { app: name }
  return { metadata: { name, labels }, spec: { ports, selector: labels, clusterIP, type, externalName } }
}

const generatorFor = (type: string): Generator => ({
  apiVersion: 'v1',
  kind: 'Service',
  plural: 'services',
  namespaced: true,
  failure: `failed to create ${type} service: `,
  allowsEmptyName: true,
  object: (invocation, name) => buildService(invocation, name, type),
})

const clusterIp = generatorCommand({
  name: 'clusterip',
  usage: 'NAME [--tcp=<port>:<targetPort>] [--dry-run=server|client|none]',
  short: 'Create a ClusterIP service',
  examples: ['kubectl create service clusterip web --tcp=80:8080'],
  flags: { ...TCP_FLAG, clusterip: { kind: 'string', help: 'The cluster IP, or None for a headless Service.' } },
  generator: generatorFor('ClusterIP'),
})

const nodePort = generatorCommand({
  name: 'nodeport',
  usage: 'NAME [--tcp=port:targetPort] [--dry-run=server|client|none]',
  short: 'Create a NodePort service',
  examples: ['kubectl create service nodeport web --tcp=80:8080'],
  flags: { ...TCP_FLAG, 'node-port': { kind: 'int', help: 'The port to open on every node.' } },
  generator: generatorFor('NodePort'),
})

const loadBalancer = generatorCommand({
  name: 'loadbalancer',
  usage: 'NAME [--tcp=port:targetPort] [--dry-run=server|client|none]',
  short: 'Create a LoadBalancer service',
  examples: ['kubectl create service loadbalancer web --tcp=80:8080'],
  flags: TCP_FLAG,
  generator: generatorFor('LoadBalancer'),
})

const externalName = generatorCommand({
  name: 'externalname',
  usage: 'NAME --external-name external.name [--dry-run=server|client|none]',
  short: 'Create an ExternalName service',
  examples: ['kubectl create service externalname far --external-name=far.example'],
  flags: {
    ...TCP_FLAG,
    'external-name': { kind: 'string', required: true, help: 'The external DNS name that the Service resolves to.' },
  },
  generator: generatorFor('ExternalName'),
})

export const createService: Command = {
  name: 'service',
  aliases: ['svc'],
  usage: '[flags]',
  short: 'Create a service using a specified subcommand',
  flags: {},
  commands: [clusterIp, externalName, loadBalancer, nodePort],
}
