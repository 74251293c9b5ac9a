/** `kubectl create deployment`: generates a Deployment with one container per image. */

import { randomSuffix } from '../../../std/draw.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { Invocation } from '../../command.ts'
import { type KubectlError, kubectlError, usageError } from '../../errors.ts'
import { generatorCommand } from './generator.ts'

/** Derives a container name from an image reference by dropping the registry, path, tag and digest. */
export function containerNameOf(image: string): string {
  const last = image.split('/').at(-1)!
  return last.split('@')[0]!.split(':')[0]!
}

/**
 * Replaces characters that are invalid in a container name with dashes, and then adds a random suffix to keep the name
 * unique.
 */
function nameForContainer({ session }: Invocation, image: string): string {
  const name = containerNameOf(image)
  return /[_.]/.test(name) ? `${name.replaceAll(/[_.]/g, '-')}-${randomSuffix(session.client.draw, image)}` : name
}

function nameOf({ args, dashAt, path }: Invocation): string | KubectlError {
  const names = dashAt < 0 ? args : args.slice(0, dashAt)
  return names.length === 1 ? names[0]! : usageError(path, `exactly one NAME is required, got ${names.length}`)
}

export const commandAfterName = ({ args, dashAt }: Invocation): readonly string[] =>
  dashAt < 0 ? args.slice(1) : args.slice(dashAt)

function buildDeployment(invocation: Invocation, name: string): JsonObject | KubectlError {
  const { flags } = invocation
  const images = flags.list('image')
  const command = commandAfterName(invocation)
  if (images.length > 1 && command.length > 0)
    return kubectlError('cannot specify multiple --image options and command')
  const labels = { app: name }
  const port = flags.number('port')
  const containers = images.map((image, index) => ({
    name: nameForContainer(invocation, image),
    image,
    ...(command.length > 0 && { command }),
    ...(port >= 0 && index === 0 && { ports: [{ containerPort: port }] }),
  }))
  return {
    metadata: { name, labels },
    spec: {
      replicas: flags.number('replicas'),
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    },
  }
}

export const createDeployment = generatorCommand({
  name: 'deployment',
  aliases: ['deploy'],
  usage: 'NAME --image=image -- [COMMAND] [args...]',
  short: 'Create a deployment with the specified name',
  examples: [
    'kubectl create deployment web --image=nginx:1.27 --replicas=3',
    'kubectl create deployment box --image=busybox -- sleep 3600',
  ],
  flags: {
    image: { kind: 'stringSlice', required: true, help: 'The image to run; each image becomes a container.' },
    port: { kind: 'int32', default: '-1', help: 'The port that the container serves.' },
    replicas: { kind: 'int32', short: 'r', default: '1', help: 'The number of replicas.' },
  },
  generator: {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    plural: 'deployments',
    namespaced: true,
    failure: 'failed to create deployment: ',
    allowsEmptyName: true,
    name: nameOf,
    object: buildDeployment,
  },
})
