/**
 * Finds causes in the user's own programs: a container that does not come back, a controller in a Pod, and the script of a step.
 *
 * Parses text from: kubectl.
 */

import { controllerOf, isDeleting, keyOf } from '../../../../api/object.ts'
import type { Container, Pod } from '../../../../api/types.generated.ts'
import { allPods, storeOf } from '../../../../cluster/world.ts'
import { allContainerStatuses, reportsReady } from '../../../../conditions/functions/objects.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import { isInvalidReference, parseImage } from '../../../../images/registry/image-reference.ts'
import { resolveImage } from '../../../../images/registry/resolve-image.ts'
import { gracePeriodOf } from '../../../../kinds/core/pod/lifecycle.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { instantOf, type Millis } from '../../../../std/time.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { credentialMask } from '../../explain/mask-credentials.ts'
import { outputEnd, outputSince } from '../../run/commands.ts'
import { causeFrom, containerField, fieldOf, podField } from '../words/causes.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'
import { faultsOf, podsHitBy, podsOfWorkloads } from '../words/pods.ts'
import { kindAndName, NO_WORDS, objectList, paragraph, say, zh } from '../words/sentences.ts'
import { symptomCause } from './outages.ts'

/** Whether every exit of a container was injected. The diagnosis would blame the program for those. */
export const hasOnlyInjectedExits = (past: Past, pod: Pod): boolean => {
  const crashes = faultsOf(past, 'ContainerCrash').filter(
    ({ step }) => 'fault' in step && step.target === keyOf(pod),
  ).length
  return crashes > 0 && allContainerStatuses(pod).every(({ restartCount }) => restartCount <= crashes)
}

/** A container that ran well exits by itself after an injected crash. Only its volumes can differ from its first start. */
export function leftoverCause(past: Past): RunCause | undefined {
  const { world, workloads } = past
  const crashed = faultsOf(past, 'ContainerCrash')
    .flatMap((action) => podsHitBy(action, workloads))
    .filter(reportsReady)
    .map(keyOf)
  const pod = podsOfWorkloads(world, workloads).find(
    (one) => crashed.includes(keyOf(one)) && !hasOnlyInjectedExits(past, one),
  )
  const hasOtherCause =
    past.actions.some(({ step }) => !('fault' in step)) ||
    past.writes.some(({ detail }) => detail.type === 'container-stopped' && detail.killedFor)
  const volume = pod?.spec.volumes?.find(
    ({ emptyDir, hostPath, persistentVolumeClaim }) => emptyDir ?? hostPath ?? persistentVolumeClaim,
  )
  const mount = pod?.spec.containers
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .find(({ name }) => name === volume?.name)
  if (!mount || hasOtherCause) return undefined
  const path = code(mount.mountPath)
  const cause = causeFrom('leftover-files', podField(world, pod!, 'volumes', pod!.spec.volumes!.indexOf(volume!)), [
    `Its first start worked, but the volume at ${path} outlives a restart, with whatever the crashed container left there.`,
    'Keep files such as locks off that volume, or let the program clear them when it starts.',
    `第一次启动是正常的，但挂载在${path}的卷在重启后仍然存在，崩溃的容器留下的文件也还在。`,
    '不要把锁文件之类的内容放在该卷上，或让程序在启动时清理它们。',
  ])
  const crash = diagnosedCause(world, [pod!])
  const exits = crash?.sentence ?? say('The container exits again after each restart.', '容器每次重启后都会再次退出。')
  return { ...cause, sentence: paragraph(exits, cause.sentence), gist: crash?.gist }
}

const LONGER_GRACE_SECONDS = [30, 120, 900]

/** For requests that a stopping container has cut off. */
export function abortedRequestsCause(past: Past): RunCause | undefined {
  const last = past.writes.findLast(
    ({ detail, object }) =>
      detail.type === 'pod-terminated' || (detail.type === 'container-stopped' && !object.metadata.deletionTimestamp),
  )
  if (last?.detail.type !== 'pod-terminated') return undefined
  const workload = topWorkloadOf(last.before, last.object)
  const shutdown = symptomCause(past, last.before, workload, ({ port }) => ({
    type: 'stopped',
    port,
    mayNeedSidecar: true,
  }))
  if (shutdown?.type === 'sidecar-exits-first') return shutdown
  const grace = gracePeriodOf(last.object as Pod)
  const setting = `terminationGracePeriodSeconds: ${grace}`
  return causeFrom(
    'grace-period-too-short',
    podField(last.before, last.object as Pod, 'terminationGracePeriodSeconds'),
    [
      `A Pod of ${kindAndName(workload)} ends before its requests do: it is killed after ${code(setting)}, which includes any \`preStop\` hook, unless it exits on SIGTERM even earlier.`,
      'Make the grace period longer than the hook and the slowest request together. If the program exits at once on SIGTERM, let a `preStop` sleep cover that request.',
      `${kindAndName(workload)}的Pod在请求完成之前就结束了：超过${code(setting)}（包括\`preStop\`回调的时间）就会被强制终止，也可能在收到SIGTERM时就已退出。`,
      '让宽限期长于回调与最慢请求的耗时之和。如果程序收到SIGTERM就立即退出，请用`preStop`休眠等待请求完成。',
    ],
    ...LONGER_GRACE_SECONDS.map((more) => grace + more),
  )
}

const KILLED_EXIT_CODE = 137

export function killedAtShutdownCause(past: Past, { objects: [pod] }: Breach): RunCause | undefined {
  const statuses = pod?.kind === 'Pod' && isDeleting(pod) ? allContainerStatuses(pod as Pod) : []
  const isKilled = statuses.some(
    ({ state }) => state?.terminated?.exitCode === KILLED_EXIT_CODE && state.terminated.reason !== 'OOMKilled',
  )
  return isKilled ? abortedRequestsCause(past) : undefined
}

export function injectedRestartCause(past: Past, { objects: [pod], fields }: Breach): RunCause | undefined {
  if (fields?.[0]?.field.at(-1) !== 'restartCount' || !hasOnlyInjectedExits(past, pod as Pod)) return undefined
  return causeFrom('injected-restart', undefined, [
    'The kubelet restarts a container after each crash, as it should, and counts every restart.',
    'No manifest prevents an injected crash. Allow one restart for each fault, or require instead that the Pod becomes ready again.',
    'kubelet会在每次崩溃后照常重启容器，并记录每一次重启。',
    '任何清单都无法阻止注入的崩溃。请为每次故障允许一次重启，或改为要求Pod重新就绪。',
  ])
}

const runsKubectl = (pod: Pod): boolean =>
  isPodActive(pod) &&
  pod.spec.containers.some(({ command = [], args = [] }) =>
    [...command, ...args].some((text) => text.includes('kubectl ')),
  )

/** The latest Pod to go was one that the condition is about, and a script in the cluster has deleted it. */
export function scriptDeletionCause({ writes }: Past, { type, objects }: Breach): RunCause | undefined {
  const deletion = writes.findLast(({ detail }) => detail.type === 'pod-terminated')
  if (!deletion || type === 'surplus') return undefined
  const { world, actor, object } = deletion
  const script = allPods(world).find((pod) => pod.metadata.name === actor && runsKubectl(pod))
  if (!script || !objects.some(({ metadata }) => metadata.uid === object.metadata.uid)) return undefined
  return causeFrom('object-deleted', fieldOf(topWorkloadOf(world, script)), [
    `The script in ${code(actor)} deletes ${kindAndName(object)}.`,
    'Let the script delete only what should no longer exist.',
    `${code(actor)}中的脚本删除了${kindAndName(object)}。`,
    '让脚本只删除不应再存在的对象。',
  ])
}

/** A Pod whose script runs kubectl looks after objects that no built-in controller owns. */
export function ownControllerCause(
  { start, writes, actions, workloads }: Past,
  { type, objects }: Breach,
): RunCause | undefined {
  const controller = allPods(start).find(runsKubectl)
  if (!controller || workloads.some(({ kind }) => kind !== 'Pod') || objects.some((object) => controllerOf(object)))
    return undefined
  const name = code(controller.metadata.name)
  const wasHit = actions.some(({ step }) => 'fault' in step && step.target === keyOf(controller))
  const who = wasHit
    ? say(`${name}, which lost its memory when it started again,`, `${name}中的脚本重新启动后丢失了内存中的状态，`)
    : say(name, `${name}中的脚本`)
  const compare = say(
    'In every round, let the controller list what exists, and compare that with what should exist, instead of relying on its memory or on events.',
    '让控制器每一轮都列出实际存在的对象并与期望状态比较，而不是依赖内存或事件。',
  )
  const about = { type: 'controller-loses-track', ...fieldOf(topWorkloadOf(start, controller)) } as const
  if (type === 'shortage')
    return {
      sentence: say(`The script in ${who.en} does not create what is missing.`, `${zh(who)}没有补上缺少的对象。`),
      cure: compare,
      ...about,
    }
  const { generateName = controller.metadata.name } = controller.metadata
  // The script goes on in the Pod that replaces a deleted one.
  if (writes.some(({ detail, actor }) => detail.type === 'created' && actor?.startsWith(generateName)))
    return {
      sentence: say(
        `The script in ${who.en} creates more, although enough exist.`,
        `${zh(who)}在对象已经足够时又创建了新的。`,
      ),
      cure: compare,
      ...about,
    }
  if (objects.length === 0 || !wasHit) return undefined
  return {
    sentence: say(
      `The script in ${who.en} does not clean up ${objectList(objects).en}. Without an owner reference, Kubernetes does not either.`,
      `${zh(who)}没有清理${zh(objectList(objects))}。没有属主引用，Kubernetes也不会清理。`,
    ),
    cure: say(
      'Set `ownerReferences` on what the controller creates, so that the garbage collector deletes it with its owner.',
      '为控制器创建的对象设置`ownerReferences`，让垃圾收集器随属主一起删除它们。',
    ),
    ...about,
  }
}

const startTimeOf = (pod: Pod): readonly Millis[] =>
  allContainerStatuses(pod).flatMap(({ state }) => instantOf(state?.running?.startedAt ?? '') ?? [])

/** The writes of the installation are not recorded, but the Pods show when they were created, and that no manifest has them. */
export function earlySurplusCause({ start }: Past, { type, objects }: Breach): RunCause | undefined {
  const script = allPods(start).find(runsKubectl)
  const pods = allPods(start).filter(
    (pod) =>
      objects.some(({ metadata }) => metadata.uid === pod.metadata.uid) &&
      pod.metadata.managedFields?.some(({ manager }) => manager === 'kubectl-run'),
  )
  if (type !== 'surplus' || !script || pods.length < 2) return undefined
  const name = code(script.metadata.name)
  const firstStart = Math.min(...pods.flatMap(startTimeOf))
  const early = pods.filter(({ metadata }) => instantOf(metadata.creationTimestamp!)! < firstStart).length
  const haste =
    early > 1
      ? say(`, ${early} of them before the first was running`, `，其中${early}个是在第一个Pod开始运行之前创建的`)
      : NO_WORDS
  return causeFrom('controller-loses-track', fieldOf(topWorkloadOf(start, script)), [
    `The script in ${name} created ${pods.length} Pods during the installation${haste.en}.`,
    'Let the script count every Pod that it has created, including those that are still starting, before it creates another.',
    `${name}中的脚本在安装期间创建了${pods.length}个Pod${zh(haste)}。`,
    '让脚本在创建新Pod之前，先统计它已创建的所有Pod，包括仍在启动的。',
  ])
}

/** No workload has the Pods that are missing, so they may be left to a script, and that script does not run. */
export function idleScriptCause(past: Past, { type, objects }: Breach): RunCause | undefined {
  const { world, workloads } = past
  const lacksPods = type === 'requests' || type === 'shortage'
  if (!lacksPods || workloads.length > 0 || objects.some(({ kind }) => kind !== 'Service')) return undefined
  const scripts = allPods(world).filter(runsKubectl)
  const failing = scripts.filter((pod) => !reportsReady(pod) && !hasOnlyInjectedExits(past, pod))
  return diagnosedCause(world, failing) ?? standInCommandCause(past, scripts)
}

/** A Pod that was created in the run should have changed the cluster, but its image is a stand-in. */
export function skippedCommandCause(past: Past): RunCause | undefined {
  const earlier = new Set(allPods(past.start).map(keyOf))
  return standInCommandCause(
    past,
    allPods(past.world).filter((pod) => !earlier.has(keyOf(pod))),
  )
}

function standInCommandCause({ world, images }: Past, pods: readonly Pod[]): RunCause | undefined {
  const isSkipped = (container: Container): boolean => {
    const { image = '', command = [], args = [] } = container
    const reference = parseImage(image)
    if (isInvalidReference(reference) || !/\bkubectl\b/.test([image, ...command, ...args].join(' '))) return false
    return resolveImage(reference, { ...images, unknownImages: 'stand-in' }, container).kind === 'stand-in'
  }
  const pod = pods.find((one) => one.spec.containers.some(isSkipped))
  if (!pod) return undefined
  const container = pod.spec.containers.find(isSkipped)!
  const title = kindAndName(topWorkloadOf(world, pod))
  return causeFrom('command-not-simulated', containerField(world, pod, container, 'image'), [
    `kubefold has no model of the image ${code(container.image!)} of ${title}, so its kubectl command changes nothing. Unless the name or the tag is wrong, that is a limit of the simulation.`,
    'To test that command and its permissions, give the container the image `bitnami/kubectl` in this Check, which kubefold simulates.',
    `kubefold无法模拟${title}的镜像${code(container.image!)}，因此它的kubectl命令不会产生任何效果。如果镜像名称和标签都没有写错，这就是模拟的限制。`,
    '要测试该命令及其权限，请在这个Check中改用kubefold能模拟的镜像`bitnami/kubectl`。',
  ])
}

export function failedCommandCause({ start, world, actions }: Past): RunCause | undefined {
  const line = outputSince(world, outputEnd(start)).find((one) =>
    /^(Error from server|error:|Unable to connect|The connection to)/.test(one),
  )
  if (!line) return undefined
  const error = credentialMask(storeOf(world))(line)
  const sentence = say(
    `A command fails, and the steps go on without its result. Its error is ${fullCode(error)}.`,
    `一条命令失败了，而后续步骤照常继续。它的错误是${fullCode(error)}。`,
  )
  const cure = actions.some(({ step }) => 'fault' in step && step.fault !== 'NodeDrain')
    ? say('Repeat that command until it succeeds, and go on only then.', '重试该命令，成功之后再继续。')
    : say('Fix the cause of that error.', '修正该错误指出的问题。')
  return { type: 'step-command-failed', sentence, cure }
}
