/**
 * Finds the read-only mount that kept the `kubectl exec` of a step from writing a file.
 *
 * Parses text from: kubectl.
 */

import type { Pod, Service } from '../../../../api/types.generated.ts'
import { DEFAULT_CONTAINER_ANNOTATION } from '../../../../api/well-known-names.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { selectedPods } from '../../../../diagnosis/lookup/selected-pods.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { diagnosisPart } from '../../../../diagnosis/part.ts'
import { type PodContainer, podContainersOf } from '../../../../diagnosis/workloads/pods/pod-container.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { outputEnd, outputSince } from '../../run/commands.ts'
import { containerField, nameOf } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Past } from '../words/model.ts'
import { podsOfWorkloads } from '../words/pods.ts'

/** Such as `sh: can't create /data/1: Read-only file system`. */
const READ_ONLY_ERROR = /(\/[^\s':]*)'?: Read-only file system/

/** The arguments of kubectl itself: `exec deploy/web -c app` in `kubectl exec deploy/web -c app -- touch /data/x`. */
const KUBECTL_ARGUMENTS = /\b(?:kubectl|k) ([^\n;|&]{1,500}?) -- /g

/** The arguments of each `kubectl exec` in a script. `--container=app` counts as two. */
const execArgumentsIn = (script: string): readonly (readonly string[])[] =>
  [...script.matchAll(KUBECTL_ARGUMENTS)]
    .map(([, text = '']) => text.split(/[\s="']+/))
    .filter((words) => words.includes('exec'))

const flagValue = (words: readonly string[], ...names: readonly string[]): string | undefined =>
  words.find((_, index) => names.includes(words[index - 1] ?? ''))

/** Whether an argument names the Pod, its workload (`deploy/web`) or a Service that selects it (`service/web`). */
function leadsTo(world: World, word: string, pod: Pod): boolean {
  const [type, name] = word.split('/')
  if (name === undefined || /^(po|pods?)$/.test(type!)) return (name ?? word) === pod.metadata.name
  if (!/^(svc|services?)$/.test(type!)) return name === topWorkloadOf(world, pod).metadata.name
  const services = listObjects(storeOf(world), 'services', pod.metadata.namespace) as readonly Service[]
  return services.some((service) => service.metadata.name === name && selectedPods(world, service).includes(pod))
}

/** Whether `kubectl exec` with these arguments may run in this container. A Pod whose name the script computes is not recognized. */
function isTargetOf(words: readonly string[], { world, pod, container }: PodContainer): boolean {
  const { namespace, annotations } = pod.metadata
  const defaultContainer = annotations?.[DEFAULT_CONTAINER_ANNOTATION] ?? pod.spec.containers[0]!.name
  return (
    (flagValue(words, '-n', '--namespace') ?? namespace) === namespace &&
    (flagValue(words, '-c', '--container') ?? defaultContainer) === container.name &&
    words.some((word) => leadsTo(world, word, pod))
  )
}

function causeAtPath(subject: PodContainer, path: string): DetectedCause | undefined {
  const { world, pod, container } = subject
  const { mountedVolumes, volumeAt } = diagnosisPart()
  const mounted = volumeAt(mountedVolumes(subject), path)
  if (!mounted?.mount.readOnly) return undefined
  const { volume, mount, index } = mounted
  // These are read-only whatever the mount says.
  if (volume?.configMap || volume?.secret || volume?.projected || volume?.downwardAPI) return undefined
  return detected(
    { type: 'read-only-mount', workload: nameOf(topWorkloadOf(world, pod)), mountPath: mount.mountPath, path },
    containerField(world, pod, container, 'volumeMounts', index, 'readOnly'),
  )
}

/** The command of a step could not write a file, because its container mounts a writable volume there with `readOnly: true`. */
export function readOnlyMountCause({ world, actions, workloads }: Past): DetectedCause | undefined {
  const commands = actions.flatMap(({ step, before }) => ('run' in step ? { script: step.run, before } : []))
  for (const [index, { script, before }] of commands.entries()) {
    const output = outputSince(commands[index + 1]?.before ?? world, outputEnd(before))
    const [path] = output.flatMap((line) => READ_ONLY_ERROR.exec(line)?.[1] ?? [])
    if (!path) continue
    const [cause] = podsOfWorkloads(before, workloads)
      .flatMap((pod) => podContainersOf(before, pod))
      .filter((subject) => execArgumentsIn(script).some((words) => isTargetOf(words, subject)))
      .flatMap((subject) => causeAtPath(subject, path) ?? [])
    if (cause) return cause
  }
  return undefined
}
