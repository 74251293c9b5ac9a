/**
 * Notes about containers whose status comes from a gap in kubefold's images, which `kubectl get pods` cannot show. kubefold runs no real
 * image, so one of three things happens to a container, and each has its notes:
 *
 * - The image has a model, as nginx has. A note says what the model lacks, or that the container failed on something that is not modelled.
 * - It has none, and a generic stand-in runs in its place. A note says that the responses and logs are not those of the real program.
 * - It has none, and the pull fails. A note says that a real cluster might pull it.
 *
 * The preset decides between the last two. In `laptop`, any image with a plausible name gets a stand-in (`runsPlausibleImages`).
 */

import type { Container, ContainerStatus, Pod } from '#engine/api/types.generated.ts'
import { isAddOnImage } from '#engine/cluster/presets/add-on-images.ts'
import { START_LAPTOP } from '#engine/cluster/presets/how-to-start.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { isPlaceholderProgram, type RegistryImage } from '#engine/images/registry/image-content.ts'
import { isInvalidReference, parseImage } from '#engine/images/registry/image-reference.ts'
import { runsPlausibleImages } from '#engine/images/registry/image-settings.ts'
import { similarOfficialImage } from '#engine/images/registry/similar-image.ts'
import { ignoredSetting } from '#engine/images/stand-in/ignored-settings.ts'
import { readContainerLog } from '#engine/node/log.ts'
import type { Machine } from '#engine/node/machine-state.ts'
import { awaitedFile } from '#engine/node/programs/stand-in/probed-files.ts'
import { imageOf } from '#engine/node/runtime/image-store.ts'
import { type Bilingual, bilingual } from '#engine/std/bilingual.ts'
import { type Notice, type NoticeLog, noticeQuotedIn, noticeSummary } from '#engine/std/notice.ts'
import { getOwn } from '#engine/std/own.ts'
import { getSorted, sortedValues } from '#engine/std/sorted.ts'
import { containerFailureNotes } from './command-notes.ts'

const RED_HAT = bilingual(
  'its distribution: it has the files and commands of a small Debian system, and no yum or dnf',
  '它的发行版：这里只有精简 Debian 系统的文件和命令，没有 yum 或 dnf',
)
const BUILT_IN_CONFIGURATION = bilingual(
  'its own nginx configuration: it runs as the official nginx image',
  '它自带的 nginx 配置：它会像官方 nginx 镜像一样运行',
)

/**
 * What a model lacks without saying so, as the end of "kubefold does not model …". The key is the repository on Docker
 * Hub, or its last part.
 */
const PARTIAL_MODELS: Readonly<Record<string, Bilingual>> = {
  centos: RED_HAT,
  'vish/stress': bilingual(
    'its log or its gradual allocation: it allocates all memory at once, and logs as the Linux tool stress',
    '它的日志和逐步分配内存的过程：它会一次分配全部内存，日志与 Linux 工具 stress 相同',
  ),
  fedora: RED_HAT,
  nginxhttps: BUILT_IN_CONFIGURATION,
  wordpress: bilingual(
    'its files, its login to the database, or anything after the installation page',
    '它的文件、登录数据库的过程，以及安装页面之后的任何功能',
  ),
}

/** Whether a generic program runs in place of the image's own. `otherwise` is the program for any command that the image does not know. */
const isStandIn = ({ executables, otherwise }: RegistryImage): boolean =>
  executables
    ? executables.some(({ path, program }) => path === '/stand-in' || isPlaceholderProgram(program))
    : otherwise !== undefined

/** Explains a failed pull in a preset that runs stand-ins: the learner has built only other tags, or the name looks like a mistake. */
function absentImageNote(image: string, { mirror }: Machine): Bilingual {
  const reference = parseImage(image)
  const hasOtherTags =
    !isInvalidReference(reference) && mirror.some(({ repository }) => repository === reference.repository)
  return hasOtherTags
    ? bilingual(
        `The image ${image} does not exist, because you have built that name only with other tags. Use a tag that "docker images" lists, or run "docker build -t ${image} .".`,
        `镜像 ${image} 不存在，因为你只用其他标签构建过这个名称。请使用 "docker images" 列出的标签，或运行 "docker build -t ${image} ."。`,
      )
    : bilingual(
        `kubefold asks no real registry, and takes ${image} for an image that does not exist, because its name or tag looks like a mistake. Correct it, or use another name if it is right.`,
        `kubefold 不查询真实的镜像仓库。${image} 的名称或标签看起来有误，因此被视为不存在。请更正它；如果它是正确的，请换一个名称。`,
      )
}

/** Explains a failed pull, unless it would fail on a real cluster too. */
function pullNote({ isLaptop }: World, { image, state }: ContainerStatus, machine: Machine): Bilingual | undefined {
  const { reason, message = '' } = state?.waiting ?? {}
  if (reason === 'ErrImageNeverPull' && !isLaptop)
    return bilingual(
      `kubefold does not model nodes that share the workstation's images in this preset. Name ${image} learner/NAME with "docker tag", push it with "docker push", and let the kubelet pull it. For nodes that share them, ${START_LAPTOP.en}.`,
      `在这个预设中，节点不共享工作站的镜像。请用 "docker tag" 把 ${image} 命名为 learner/NAME，用 "docker push" 推送，再让 kubelet 拉取。如需共享镜像的节点，请${START_LAPTOP['zh-cn']}。`,
    )
  if (reason !== 'ErrImagePull' && reason !== 'ImagePullBackOff') return undefined
  if (noticeQuotedIn(message, machine.notices))
    return bilingual(
      `kubefold does not model the image ${image}. Its Pods show ErrImagePull and ImagePullBackOff here, even if a real cluster can pull it. Use a modelled image, such as nginx or busybox.${isLaptop ? '' : ` For a cluster that runs a stand-in for it, ${START_LAPTOP.en}.`}`,
      `kubefold 没有模拟镜像 ${image}。即使真实集群能拉取它，这里的 Pod 也会显示 ErrImagePull 和 ImagePullBackOff。请使用已模拟的镜像，例如 nginx 或 busybox。${isLaptop ? '' : `如需用替身程序代替它的集群，请${START_LAPTOP['zh-cn']}。`}`,
    )
  // A misspelt official image fails on a real cluster too, as `why` says.
  const officialName = /^(?:docker\.io\/)?(?:library\/)?([^/:@]+)(?::[^/]*)?$/.exec(image)?.[1]
  if (officialName && message.includes('does not exist') && similarOfficialImage(image, officialName)) return undefined
  if (!/not found|does not exist|no such host/.test(message)) return undefined
  if (runsPlausibleImages(machine)) return absentImageNote(image, machine)
  return bilingual(
    `Check the name and tag of ${image}, and its pull secret if it is private. If they are right, the pull fails because kubefold does not model real registries.`,
    `请检查 ${image} 的名称和标签；如果是私有镜像，还要检查拉取用的 Secret。如果都正确，拉取失败是因为 kubefold 没有模拟真实的镜像仓库。`,
  )
}

const LOG_LINES = 20

interface StandInNote extends Bilingual {
  readonly standInFor: string
}

function standInNote(reference: string): StandInNote {
  const image = reference.replace(/^docker\.io\/(?:library\/)?/, '')
  const text = bilingual(
    `kubefold does not run real programs, so it runs a stand-in for ${image}, and for every other image that it has no model of. A stand-in answers on every port with the names of its Pod and image, has a shell, and uses CPU under load. Its responses, logs, user and files are not those of the real program. It passes its network probes and does not crash, even if the real image is built to fail.`,
    `kubefold 不运行真实的程序，因此用替身程序（stand-in）代替 ${image} 以及其他所有没有模型的镜像。替身程序在每个端口上返回其 Pod 和镜像的名称，带有 shell，并在有负载时消耗 CPU。它的响应、日志、用户和文件都与真实程序不同。即使真实镜像被设计为会失败，它也能通过网络探针，并且不会崩溃。`,
  )
  return { ...text, standInFor: image }
}

const takeoverNote = (image: string): Bilingual =>
  bilingual(
    `kubefold cannot run all of the command of a container of ${image}, so a stand-in has taken its place. The stand-in answers requests with the names of its Pod and image. "kubectl logs" shows where the command stopped.`,
    `kubefold 无法完整运行镜像 ${image} 的容器命令，因此由替身程序（stand-in）接替。替身程序用其 Pod 和镜像的名称响应请求。"kubectl logs" 会显示命令停在何处。`,
  )

export const isStandInNote = (note: Bilingual): note is StandInNote => 'standInFor' in note

function isBuilt(image: string, { machines }: World): boolean {
  const name = image.replace(/[:@][^/]*$/, '')
  return sortedValues(machines).some(({ mirror }) =>
    mirror.some(({ repository }) => repository === name || repository.endsWith(`/${name}`)),
  )
}

/**
 * Only the first stand-in of a session is explained in full. Later images and tags share a short note, because a tutorial
 * may have chosen one in order to show a failure.
 */
export function condenseStandInNotes(
  notes: readonly Bilingual[],
  isExplained: boolean,
  world: World,
): readonly Bilingual[] {
  const standIns = notes.filter(isStandInNote)
  const others = notes.filter((note) => !isStandInNote(note))
  if (!isExplained) return [...standIns.slice(0, 1), ...others]
  const images = standIns.map(({ standInFor }) => standInFor).filter((image) => !isBuilt(image, world))
  if (images.length === 0) return others
  return [
    bilingual(
      `A stand-in also runs for ${images.join(', ')}. kubefold cannot know whether the real image exists or would crash. To see a failed pull, use the tag "does-not-exist".`,
      `${images.join('、')} 也由替身程序代替。kubefold 无法知道真实镜像是否存在、是否会崩溃。要观察拉取失败，请使用标签 "does-not-exist"。`,
    ),
    ...others,
  ]
}

function logTail(machine: Machine, pod: Pod, { name }: ContainerStatus): { text: string; notices: NoticeLog } {
  const log = readContainerLog(machine, pod.metadata.uid, name, { tailLines: LOG_LINES })
  return 'problem' in log ? { text: '', notices: [] } : { notices: [], ...log }
}

/** A stand-in announces itself with a banner in the container's log. */
const isBanner = ({ kind }: Notice): boolean => kind === 'stand-in'

/** Whether the log shows that a stand-in runs. That happens in a modelled image too, in place of code that kubefold cannot run. */
const hasStandInBanner = (machine: Machine, pod: Pod, status: ContainerStatus): boolean =>
  logTail(machine, pod, status).notices.some(isBanner)

/** Notes about what only `kubectl logs` or `kubectl describe` would show. */
function logNotes(world: World, machine: Machine, pod: Pod, status: ContainerStatus): readonly Bilingual[] {
  const { text, notices } = logTail(machine, pod, status)
  const terminated = status.state?.terminated ?? status.lastState?.terminated
  const output = [terminated?.message, text].join('\n')
  const notice =
    noticeQuotedIn(terminated?.message ?? '', machine.notices) ??
    notices.find((one) => !isBanner(one) || !runsPlausibleImages(machine))
  if (notice)
    return [
      bilingual(
        `A container of ${status.image} reports: ${noticeSummary(notice)}`,
        `镜像 ${status.image} 的一个容器用到了 kubefold 没有模拟的功能，它的输出是：${noticeSummary(notice)}`,
      ),
    ]
  // A stand-in has taken over after the error.
  if (runsPlausibleImages(machine) && notices.some(isBanner))
    return containerFailureNotes(output, world).map((note) =>
      bilingual(
        `A command of ${status.image} has failed. ${note.en}`,
        `镜像 ${status.image} 中的一条命令失败了。${note['zh-cn']}`,
      ),
    )
  if (!terminated?.exitCode) return []
  return containerFailureNotes(output, world).map((note) =>
    bilingual(
      `A container of ${status.image} has failed. ${note.en}`,
      `镜像 ${status.image} 的一个容器失败了。${note['zh-cn']}`,
    ),
  )
}

function ignoredUser(hubName: string, { spec }: Pod, { securityContext }: Container): Bilingual | undefined {
  const runAsUser = securityContext?.runAsUser ?? spec.securityContext?.runAsUser
  return hubName === 'curlimages/curl' && runAsUser === undefined
    ? bilingual(
        'its user: it runs as root here, and as curl_user on a real cluster',
        '它的用户：它在这里以 root 运行，在真实集群中则以 curl_user 运行',
      )
    : undefined
}

function awaitedFileNote({ metadata, spec }: Pod, { name, ready, state }: ContainerStatus): Bilingual | undefined {
  const container = spec.containers.find((one) => one.name === name)
  const path = container && awaitedFile(container)
  if (!path || ready || !state?.running) return undefined
  const workload = metadata.generateName ? 'POD' : metadata.name
  return bilingual(
    `The readiness probe of the container ${name} tests the file ${path}, which a stand-in does not create. To make the container ready, run "kubectl exec -n ${metadata.namespace} ${workload} -c ${name} -- touch ${path}".`,
    `容器 ${name} 的就绪探针会检查文件 ${path}，而替身程序不会创建它。要让容器就绪，请运行 "kubectl exec -n ${metadata.namespace} ${workload} -c ${name} -- touch ${path}"。`,
  )
}

/** What the model of an image lacks in general, or which setting of this container it ignores. */
function partialModelNote({ repository }: RegistryImage, pod: Pod, status: ContainerStatus): Bilingual | undefined {
  const name = repository.split('/').at(-1)!
  const hubName = repository.replace('docker.io/', '')
  const container = pod.spec.containers.find((one) => one.name === status.name)
  const partial = getOwn(PARTIAL_MODELS, hubName) ?? getOwn(PARTIAL_MODELS, name)
  const lacking = partial ?? (container && (ignoredSetting(name, container) ?? ignoredUser(hubName, pod, container)))
  return (
    lacking &&
    bilingual(
      `For ${status.image}, kubefold does not model ${lacking.en}.`,
      `对于 ${status.image}，kubefold 没有模拟${lacking['zh-cn']}。`,
    )
  )
}

/**
 * The notes on a container whose image was pulled: that a stand-in runs in its place, or else what its model lacks. `runsPlausibleImages`
 * holds where every image that may exist runs, as in the preset `laptop`.
 */
function containerNotes(
  world: World,
  machine: Machine,
  pod: Pod,
  status: ContainerStatus,
): readonly (Bilingual | undefined)[] {
  const image = imageOf(machine.images, status.imageID ?? '')?.content
  if (!image || isAddOnImage(image)) return []
  if (runsPlausibleImages(machine) && isStandIn(image) && image.otherwise)
    return [standInNote(status.image), awaitedFileNote(pod, status)]
  if (runsPlausibleImages(machine) && hasStandInBanner(machine, pod, status))
    return [
      (image.isStandIn ? standInNote : takeoverNote)(status.image),
      awaitedFileNote(pod, status),
      ...logNotes(world, machine, pod, status),
    ]
  if (isStandIn(image))
    return [
      bilingual(
        `kubefold does not model the program in ${status.image}. A stand-in runs instead, so the entrypoint, user, status, ports, responses, logs and files of its containers are not those of the real program.`,
        `kubefold 没有模拟 ${status.image} 中的程序，而是运行替身程序（stand-in）。因此容器的入口点、用户、状态、端口、响应、日志和文件都与真实程序不同。`,
      ),
    ]
  return [partialModelNote(image, pod, status), ...logNotes(world, machine, pod, status)]
}

export const imageNotes = (world: World): readonly Bilingual[] =>
  listObjects(storeOf(world), 'pods').flatMap((pod) => {
    const machine = getSorted(world.machines, pod.spec.nodeName ?? '')
    if (!machine) return []
    const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod.status ?? {}
    return [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses]
      .flatMap((status) => [pullNote(world, status, machine), ...containerNotes(world, machine, pod, status)])
      .flatMap((note) => note ?? [])
  })
