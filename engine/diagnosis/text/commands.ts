/** The texts of failed commands. */

import { pathArgument } from '../../std/shell-word.ts'
import type { ChoiceKind, CommandCause, DelayedHooks, DrainObstacle, NearObject } from '../model/causes/commands.ts'
import { type CauseTexts, code, fullCode, type Language, named, type Wording } from './cause-text.ts'
import { MISUSE_TEXTS } from './misuses.ts'

type CauseOf<Type> = Extract<CommandCause, { readonly type: Type }>

const HELM_LESSON = 'configuration/helm'
const KUSTOMIZE_LESSON = 'configuration/kustomize'

/** The name of a misuse says which tool it is about. */
const LESSONS_OF_MISUSES: readonly (readonly [name: RegExp, lesson: string])[] = [
  [/^helm-/, HELM_LESSON],
  [/kustomiz/, KUSTOMIZE_LESSON],
  [/^docker-/, 'before-the-cluster/images'],
  [/^certificate-(?:untrusted|of-other-host)/, 'security/encryption-in-transit'],
  [/^certificate-|^no-credentials/, 'security/certificates'],
  [/^unit-|^container-id-/, 'troubleshooting/broken-nodes'],
  [/^etcd-/, 'control-plane/etcd-in-operation'],
  [/^(?:sed|jq|shell|tool|empty)-|-on-node$/, 'before-the-cluster/terminal'],
]

const unblockingCommand = ({ release, namespace, deployed, revision }: CauseOf<'helm-release-pending'>): string =>
  fullCode(
    deployed
      ? `helm rollback ${release} ${deployed} -n ${namespace}`
      : `kubectl delete secret sh.helm.release.v1.${release}.v${revision} -n ${namespace}`,
  )

const delayedEn = ({ event, hooks }: DelayedHooks): string =>
  `With \`--wait\`, Helm runs ${code(event)} hooks only after the objects of the release are ready, so these have not run: ${hooks.map(code).join(', ')}.`

const delayedZh = ({ event, hooks }: DelayedHooks): string =>
  `使用 \`--wait\` 时，Helm 要等 release 的对象全部就绪后才运行 ${code(event)} 钩子（hook），因此以下钩子尚未运行：${hooks.map(code).join('、')}。`

const misuseWording =
  (language: Language) =>
  ({ misuse, command, value }: CauseOf<'command-misuse'>): Wording => {
    const [statement, fix] = MISUSE_TEXTS[misuse]({ command: code(command), value: code(value) })[language]
    return { statement, fix }
  }

/** The start of the sentence in each language, and the command that lists the choices. */
const CHOICES: Readonly<Record<ChoiceKind, (owner: string) => { en: string; zh: string; list: string }>> = {
  program: () => ({ en: 'This shell has no command', zh: '这个 Shell 中没有命令', list: 'help' }),
  subcommand: (owner) => ({
    en: `${code(owner)} has no subcommand`,
    zh: `${code(owner)} 没有子命令`,
    list: `${owner} --help`,
  }),
  flag: (owner) => ({ en: `${code(owner)} has no flag`, zh: `${code(owner)} 没有参数`, list: `${owner} --help` }),
  'resource-type': () => ({
    en: 'This cluster has no resource type',
    zh: '本集群没有资源类型',
    list: 'kubectl api-resources',
  }),
  'output-format': (owner) => ({
    en: `${code(owner)} has no output format`,
    zh: `${code(owner)} 没有输出格式`,
    list: `${owner} --help`,
  }),
  container: (owner) => ({
    en: `${code(owner)} has no container named`,
    zh: `${code(owner)} 没有容器`,
    list: `kubectl describe ${owner}`,
  }),
  context: () => ({
    en: 'The kubeconfig has no context',
    zh: 'kubeconfig 中没有上下文',
    list: 'kubectl config get-contexts',
  }),
  'service-port': (owner) => ({
    en: `Service ${code(owner)} has no port`,
    zh: `Service ${code(owner)} 没有端口`,
    list: 'kubectl get services',
  }),
  condition: (owner) => ({
    en: `A ${owner} has no condition`,
    zh: `${owner} 没有状况`,
    list: `kubectl describe ${owner.toLowerCase()}`,
  }),
  release: (owner) => ({
    en: `Namespace ${code(owner)} has no Helm release`,
    zh: `命名空间 ${code(owner)} 中没有 Helm Release`,
    list: 'helm list -A',
  }),
}

const LESSONS_OF_ABSENCE: Partial<Readonly<Record<NearObject['type'], string>>> = {
  'other-namespace': 'api/names-and-labels',
  'in-file': 'api/apply',
  replaced: 'workloads/deployments',
}

const applyCommand = (path: string, namespace = 'default'): string =>
  fullCode(`kubectl apply -f ${pathArgument(path)}${namespace === 'default' ? '' : ` -n ${namespace}`}`)

function missingObjectInEnglish({
  kind,
  name,
  namespace,
  near,
  existing = [],
}: CauseOf<'command-object-missing'>): Wording {
  const missing = `There is no ${named({ kind, name })}${namespace ? ` in namespace ${code(namespace)}` : ''}`
  switch (near?.type) {
    case 'other-namespace':
      return {
        statement: `${missing}, but there is one in namespace ${code(near.namespace)}.`,
        fix: `Use ${code(`-n ${near.namespace}`)}.`,
      }
    case 'other-kind':
      return {
        statement: `${missing}: that is the name of a ${near.kind}${near.pod ? ', whose Pods have longer names' : ''}.`,
        fix: `Write ${code(`${near.kind.toLowerCase()}/${name}`)}${near.pod ? `, or name a Pod such as ${code(near.pod)}` : ' if you meant that object'}.`,
      }
    case 'similar-name':
      return {
        statement: `${missing}, but there is ${code(near.name)}.`,
        fix: `Use ${code(near.name)} if you meant that one.`,
      }
    case 'shortened-name':
      return {
        statement: `${missing}: that is the shortened name that the Map shows, and kubectl needs the full one.`,
        fix: `Use ${code(near.pod)}.`,
      }
    case 'replaced':
      return {
        statement: `${missing}: the Pods of ${near.kind} ${code(near.owner)} have other names, because each new Pod gets a new one.`,
        fix: `Use a current name, such as ${code(near.pod)}.`,
      }
    case 'in-file':
      return {
        statement: `There is no ${named({ kind, name })} in the cluster. The file ${code(near.path)} defines one, which exists only after you apply the file.`,
        fix: `Run ${applyCommand(near.path, namespace)} if you meant that one.`,
      }
    case 'deleted':
      return {
        statement: `${named({ kind, name })} existed earlier, but it has been deleted.`,
        fix: 'Create it again if you still need it.',
      }
    default:
      return {
        statement: `There is no ${named({ kind, name })} in the cluster. It may not have been created yet${existing.length > 0 ? `, or you may mean ${existing.map(code).join(' or ')}` : ''}.`,
        fix: `Look up the name with ${fullCode(`kubectl get ${kind.toLowerCase()}`)}, or create the object first.`,
      }
  }
}

function missingObjectInChinese({
  kind,
  name,
  namespace,
  near,
  existing = [],
}: CauseOf<'command-object-missing'>): Wording {
  const missing = `${namespace ? `命名空间 ${code(namespace)} 中` : ''}没有 ${named({ kind, name })}`
  switch (near?.type) {
    case 'other-namespace':
      return {
        statement: `${missing}，但命名空间 ${code(near.namespace)} 中有。`,
        fix: `使用 ${code(`-n ${near.namespace}`)}。`,
      }
    case 'other-kind':
      return {
        statement: `${missing}：这是一个 ${near.kind} 的名称${near.pod ? '，其 Pod 的名称更长' : ''}。`,
        fix: `写成 ${code(`${near.kind.toLowerCase()}/${name}`)}${near.pod ? `，或指定一个 Pod，例如 ${code(near.pod)}` : ''}。`,
      }
    case 'similar-name':
      return { statement: `${missing}，但有 ${code(near.name)}。`, fix: `如果指的是它，请使用 ${code(near.name)}。` }
    case 'shortened-name':
      return {
        statement: `${missing}：这是拓扑图上显示的缩写名称，而 kubectl 需要完整的名称。`,
        fix: `请使用 ${code(near.pod)}。`,
      }
    case 'replaced':
      return {
        statement: `${missing}：${near.kind} ${code(near.owner)} 的 Pod 现在是别的名称，因为每个新 Pod 都会得到新名称。`,
        fix: `使用当前的名称，例如 ${code(near.pod)}。`,
      }
    case 'in-file':
      return {
        statement: `集群中没有 ${named({ kind, name })}。文件 ${code(near.path)} 定义了它，但要应用该文件之后它才会存在。`,
        fix: `如果指的是它，请运行 ${applyCommand(near.path, namespace)}。`,
      }
    case 'deleted':
      return { statement: `${named({ kind, name })} 之前存在，但已被删除。`, fix: '如果仍然需要它，请重新创建。' }
    default:
      return {
        statement: `集群中没有 ${named({ kind, name })}，它可能还没有被创建${existing.length > 0 ? `，或者你指的是 ${existing.map(code).join(' 或 ')}` : ''}。`,
        fix: `用 ${fullCode(`kubectl get ${kind.toLowerCase()}`)} 查看名称，或先创建该对象。`,
      }
  }
}

const DRAIN_OBSTACLES: Readonly<Record<DrainObstacle, { en: string; zh: string; fixEn: string; fixZh: string }>> = {
  'daemon-set': {
    en: 'belong to a DaemonSet',
    zh: '属于 DaemonSet',
    fixEn: '`--ignore-daemonsets` to leave the Pods of DaemonSets running',
    fixZh: '`--ignore-daemonsets`（保留 DaemonSet 的 Pod）',
  },
  'local-storage': {
    en: 'keep data in an emptyDir volume',
    zh: '在 emptyDir 卷中存有数据',
    fixEn: '`--delete-emptydir-data` if that data may be lost',
    fixZh: '`--delete-emptydir-data`（这些数据会丢失）',
  },
  'no-controller': {
    en: 'have no controller to replace them',
    zh: '没有控制器来重建',
    fixEn: '`--force` if Pods without a controller may be deleted for good',
    fixZh: '`--force`（没有控制器的 Pod 会被永久删除）',
  },
}

const METRICS: Readonly<Record<CauseOf<'command-no-metrics'>['state'], Readonly<Record<Language, Wording>>>> = {
  'not-installed': {
    en: {
      statement: '`kubectl top` reads the Metrics API, which is not installed in this cluster.',
      fix: 'Install metrics-server.',
    },
    'zh-cn': { statement: '`kubectl top` 读取 Metrics API，而本集群没有安装它。', fix: '安装 metrics-server。' },
  },
  unavailable: {
    en: {
      statement: 'The Metrics API is installed, but it did not answer.',
      fix: 'Wait until metrics-server is ready, and try again.',
    },
    'zh-cn': { statement: 'Metrics API 已安装，但没有应答。', fix: '等 metrics-server 就绪后重试。' },
  },
  'no-sample': {
    en: {
      statement: 'metrics-server has no measurement for this yet.',
      fix: 'Check that the Pod is running, and try again in a minute.',
    },
    'zh-cn': { statement: 'metrics-server 还没有相应的测量数据。', fix: '确认 Pod 正在运行，一分钟后重试。' },
  },
}

const codePointOf = (character: string): string =>
  `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`

const debugCommand = (pod = 'POD'): string => fullCode(`kubectl debug -it ${pod} --image=busybox`)

export const COMMAND_TEXTS: CauseTexts<CommandCause> = {
  'command-misuse': {
    lesson: 'cheat-sheet',
    lessonFor: ({ misuse }) => LESSONS_OF_MISUSES.find(([name]) => name.test(misuse))?.[1],
    en: misuseWording('en'),
    'zh-cn': misuseWording('zh-cn'),
  },
  'command-unknown-choice': {
    lesson: 'pods/your-first-pod',
    en: ({ what, typed, owner, similar, choices }) => {
      const { en, list } = CHOICES[what](owner)
      const otherwise = choices
        ? `Use one of these: ${choices.map(code).join(', ')}.`
        : `${code(list)} lists what there is.`
      const existing = what === 'container' && choices ? `; it has only ${choices.map(code).join(', ')}` : ''
      return {
        statement: `${en} ${code(typed)}${similar ? `; the nearest is ${code(similar)}` : existing}.`,
        fix: similar ? `Write ${code(similar)}.` : otherwise,
      }
    },
    'zh-cn': ({ what, typed, owner, similar, choices }) => {
      const { zh, list } = CHOICES[what](owner)
      const otherwise = choices ? `使用其中之一：${choices.map(code).join('、')}。` : `${code(list)} 会列出可用的选项。`
      const existing = what === 'container' && choices ? `；它只有 ${choices.map(code).join('、')}` : ''
      return {
        statement: `${zh} ${code(typed)}${similar ? `；最接近的是 ${code(similar)}` : existing}。`,
        fix: similar ? `写成 ${code(similar)}。` : otherwise,
      }
    },
  },
  'command-not-a-resource': {
    lesson: 'pods/your-first-pod',
    en: ({ typed, instead }) => ({
      statement: `${code(typed)} is not a resource type; another command does this.`,
      fix: `Run ${fullCode(instead)}.`,
    }),
    'zh-cn': ({ typed, instead }) => ({
      statement: `${code(typed)} 不是资源类型，这件事要用另一条命令来做。`,
      fix: `运行 ${fullCode(instead)}。`,
    }),
  },
  'command-type-omitted': {
    lesson: 'pods/your-first-pod',
    en: ({ name, kind }) => ({
      statement: `${code(name)} is the name of a ${kind}, and kubectl needs the resource type before the name.`,
      fix: `Write ${code(`${kind.toLowerCase()} ${name}`)}.`,
    }),
    'zh-cn': ({ name, kind }) => ({
      statement: `${code(name)} 是一个 ${kind} 的名称，kubectl 需要在名称前给出资源类型。`,
      fix: `写成 ${code(`${kind.toLowerCase()} ${name}`)}。`,
    }),
  },
  'command-file-missing': {
    lesson: 'before-the-cluster/terminal',
    lessonFor: ({ isInKustomization }) => isInKustomization && KUSTOMIZE_LESSON,
    en: ({ path, similar, isInKustomization }) => ({
      statement: `There is no file or directory ${code(path)}${similar ? `, but there is ${code(similar)}` : ''}.`,
      fix: isInKustomization
        ? 'Correct the path under `resources`. It is relative to the directory of its `kustomization.yaml`, so a directory beside that one is `../NAME`.'
        : similar
          ? `Write ${code(similar)}.`
          : 'Check the path and the current directory with `ls` and `pwd`, or create the file first.',
    }),
    'zh-cn': ({ path, similar, isInKustomization }) => ({
      statement: `文件或目录 ${code(path)} 不存在${similar ? `，但存在 ${code(similar)}` : ''}。`,
      fix: isInKustomization
        ? '请改正 `resources` 中的路径。它相对于 `kustomization.yaml` 所在的目录，所以同级目录要写成 `../NAME`。'
        : similar
          ? `写成 ${code(similar)}。`
          : '用 `ls` 和 `pwd` 核对路径和当前目录，或先创建该文件。',
    }),
  },
  'command-object-missing': {
    lesson: 'pods/your-first-pod',
    lessonFor: ({ near, kind }) =>
      (near && LESSONS_OF_ABSENCE[near.type]) ?? (kind === 'Pod' ? undefined : 'cheat-sheet'),
    en: missingObjectInEnglish,
    'zh-cn': missingObjectInChinese,
  },
  'command-list-elsewhere': {
    lesson: 'api/names-and-labels',
    en: ({ kind, namespace, others }) => ({
      statement: `The command looks only in namespace ${code(namespace)}, which has no such ${kind}; there are some in ${others.map(code).join(', ')}.`,
      fix: `Use ${code(`-n ${others[0]}`)}, or \`-A\` for all namespaces.`,
    }),
    'zh-cn': ({ kind, namespace, others }) => ({
      statement: `该命令只查看命名空间 ${code(namespace)}，其中没有这样的 ${kind}；${others.map(code).join('、')} 中有。`,
      fix: `使用 ${code(`-n ${others[0]}`)}，或用 \`-A\` 查看所有命名空间。`,
    }),
  },
  'command-selector-matches-nothing': {
    lesson: 'api/names-and-labels',
    lessonFor: ({ isNearMiss }) => (isNearMiss ? undefined : 'pods/your-first-pod'),
    en: ({ kind, selector, labels, isNearMiss }) => ({
      statement: `No ${kind} in the namespace has labels that match ${code(selector)}.${isNearMiss ? '' : ' It may not have been created or labelled yet.'}`,
      fix:
        labels.length > 0
          ? `Select labels that are in use, such as ${labels.map(code).join(' or ')}.`
          : 'Label the objects first.',
    }),
    'zh-cn': ({ kind, selector, labels, isNearMiss }) => ({
      statement: `该命名空间中没有标签与 ${code(selector)} 匹配的 ${kind}。${isNearMiss ? '' : '它可能还没有被创建，或者还没有加上标签。'}`,
      fix: labels.length > 0 ? `选择正在使用的标签，例如 ${labels.map(code).join(' 或 ')}。` : '先给对象添加标签。',
    }),
  },
  'command-needs-running-pod': {
    lesson: 'pods/life-and-death',
    en: ({ command, pod }) => ({
      statement: `${code(command)} failed because the container in Pod ${code(pod)} is not running.`,
    }),
    'zh-cn': ({ command, pod }) => ({ statement: `Pod ${code(pod)} 中的容器没有运行，所以 ${code(command)} 失败。` }),
  },
  'command-pod-finished': {
    lesson: 'pods/life-and-death',
    en: ({ command, pod }) => ({
      statement: `Pod ${code(pod)} has completed, so it has no running container for ${code(command)}.`,
      fix: 'Read its output with `kubectl logs`. To keep a Pod running, give it a command that does not end, such as `sleep 3600`.',
    }),
    'zh-cn': ({ command, pod }) => ({
      statement: `Pod ${code(pod)} 已运行结束，没有可供 ${code(command)} 使用的容器。`,
      fix: '用 `kubectl logs` 查看其输出。要让 Pod 持续运行，给它一条不会很快结束的命令，例如 `sleep 3600`。',
    }),
  },
  'command-failed-in-faulty-pod': {
    lesson: 'troubleshooting/broken-workloads',
    en: ({ pod }) => ({
      statement: `The command failed in Pod ${code(pod)}, which has this problem. The command may also have failed for another reason.`,
    }),
    'zh-cn': ({ pod }) => ({
      statement: `命令在 Pod ${code(pod)} 中执行失败，而该 Pod 存在这个问题。命令失败也可能另有原因。`,
    }),
  },
  'command-no-previous-container': {
    lesson: 'pods/life-and-death',
    en: ({ pod, container }) => ({
      statement: `Container ${code(container)} of Pod ${code(pod)} has not restarted, so there is no previous log.`,
      fix: 'Leave out `--previous` or `-p`.',
    }),
    'zh-cn': ({ pod, container }) => ({
      statement: `Pod ${code(pod)} 的容器 ${code(container)} 没有重启过，所以没有上一次的日志。`,
      fix: '去掉 `--previous` 或 `-p`。',
    }),
  },
  'command-program-not-in-image': {
    lesson: 'before-the-cluster/images',
    en: ({ program, image, pod, substitute }) => ({
      statement: `The container${image ? ` of the image ${code(image)}` : ''} has no program ${code(program)}.`,
      fix: substitute
        ? `Use ${code(substitute)}, which this image has.`
        : `If the name is right, use an image that has it, or start a container with tools in the same Pod: ${debugCommand(pod)}. It has \`sh\`, \`wget -qO- URL\`, \`nslookup\`, \`nc\` and \`ping\`.`,
    }),
    'zh-cn': ({ program, image, pod, substitute }) => ({
      statement: `${image ? `镜像 ${code(image)} 的` : '该'}容器中没有程序 ${code(program)}。`,
      fix: substitute
        ? `改用该镜像中有的 ${code(substitute)}。`
        : `如果名称无误，改用带有它的镜像，或在同一个 Pod 中启动带工具的容器：${debugCommand(pod)}。其中有 \`sh\`、\`wget -qO- URL\`、\`nslookup\`、\`nc\` 和 \`ping\`。`,
    }),
  },
  'command-wait-failed': {
    lesson: 'troubleshooting/broken-workloads',
    en: (cause) => ({
      statement: `${named(cause)} did not reach the state that ${code(cause.command)} waited for in time.${cause.delayed ? ` ${delayedEn(cause.delayed)}` : ''}`,
    }),
    'zh-cn': (cause) => ({
      statement: `${named(cause)} 没有及时达到 ${code(cause.command)} 所等待的状态。${cause.delayed ? delayedZh(cause.delayed) : ''}`,
    }),
  },
  'command-drain-refused': {
    lesson: 'scheduling/priority-and-disruption',
    en: ({ node, obstacles, pods }) => ({
      statement: `\`kubectl drain\` stops because Pods on node ${code(node)} ${obstacles.map((one) => DRAIN_OBSTACLES[one].en).join(', or ')}: ${code(pods.join(', '))}.`,
      fix: `Add ${obstacles.map((one) => DRAIN_OBSTACLES[one].fixEn).join(', and ')}. The node stays cordoned until \`kubectl uncordon\`.`,
    }),
    'zh-cn': ({ node, obstacles, pods }) => ({
      statement: `\`kubectl drain\` 已停止，因为节点 ${code(node)} 上有 Pod ${obstacles.map((one) => DRAIN_OBSTACLES[one].zh).join('，或')}：${code(pods.join(', '))}。`,
      fix: `加上 ${obstacles.map((one) => DRAIN_OBSTACLES[one].fixZh).join('、')}。在运行 \`kubectl uncordon\` 之前，该节点保持不可调度。`,
    }),
  },
  'command-eviction-refused': {
    lesson: 'scheduling/priority-and-disruption',
    en: ({ pod, budget }) => ({
      statement: `Pod ${code(pod)} cannot be evicted, because PodDisruptionBudget ${code(budget)} allows no disruption now.`,
      fix: 'Run more ready replicas than the budget requires, or relax the budget.',
    }),
    'zh-cn': ({ pod, budget }) => ({
      statement: `PodDisruptionBudget ${code(budget)} 目前不允许任何干扰，所以无法驱逐 Pod ${code(pod)}。`,
      fix: '让就绪副本数多于预算的要求，或放宽预算。',
    }),
  },
  'command-no-metrics': {
    lesson: 'troubleshooting/usage-logs-signals',
    en: ({ state }) => METRICS[state].en,
    'zh-cn': ({ state }) => METRICS[state]['zh-cn'],
  },
  'helm-hooks-delayed': {
    lesson: HELM_LESSON,
    en: (cause) => ({
      statement: `${delayedEn(cause)} If the Pod needs their work to become ready, Helm and the Pod wait for each other.`,
      fix: 'If the Pod needs a hook, run Helm without `--wait`, or remove the `helm.sh/hook` annotation, so that Helm creates the object with the others. Otherwise look into the failure of the Pod.',
    }),
    'zh-cn': (cause) => ({
      statement: `${delayedZh(cause)}如果 Pod 要靠这些钩子才能就绪，Helm 和 Pod 就会互相等待。`,
      fix: '如果 Pod 依赖某个钩子，请在运行 Helm 时去掉 `--wait`，或删除 `helm.sh/hook` 注解，让 Helm 把该对象与其他对象一起创建。否则请排查 Pod 本身的故障。',
    }),
  },
  'helm-release-pending': {
    lesson: HELM_LESSON,
    en: (cause) => ({
      statement: `Revision ${cause.revision} of the Helm release ${code(cause.release)} has the status ${code(cause.status)}: the command that created it is still running, or was stopped before it could record a result. Until then, Helm refuses to install or upgrade the release.`,
      fix: `If that command is still running, wait for it. Otherwise ${cause.deployed ? 'roll back to the last deployed revision' : 'delete the record of the unfinished revision'} with ${unblockingCommand(cause)}, and try again.${cause.deployed ? '' : ' Only that record is lost, and the objects of the release stay.'}`,
    }),
    'zh-cn': (cause) => ({
      statement: `Helm release ${code(cause.release)} 的第 ${cause.revision} 个修订版本处于 ${code(cause.status)} 状态：创建它的命令仍在运行，或者在记录结果之前就被终止了。在此期间，Helm 拒绝安装或升级该 release。`,
      fix: `如果那条命令仍在运行，请等待它结束。否则请用 ${unblockingCommand(cause)} ${cause.deployed ? '回滚到上一个已部署的修订版本' : '删除未完成的修订版本的记录'}，然后重试。${cause.deployed ? '' : '丢失的只有这条记录，release 的对象会保留。'}`,
    }),
  },
  'helm-release-uninstalled': {
    lesson: HELM_LESSON,
    en: ({ release, namespace }) => ({
      statement: `The Helm release ${code(release)} was uninstalled with \`--keep-history\`, so its name is still taken but it has no deployed revision.`,
      fix: `Use \`helm upgrade --install\`, or remove the history with ${fullCode(`helm uninstall ${release} -n ${namespace}`)} and install it again.`,
    }),
    'zh-cn': ({ release, namespace }) => ({
      statement: `Helm release ${code(release)} 卸载时使用了 \`--keep-history\`，因此名称仍被占用，但没有已部署的修订版本。`,
      fix: `请使用 \`helm upgrade --install\`，或用 ${fullCode(`helm uninstall ${release} -n ${namespace}`)} 删除历史记录后重新安装。`,
    }),
  },
  'command-look-alike': {
    lesson: 'before-the-cluster/terminal',
    en: ({ word, character, plain }) => ({
      statement: plain.trim()
        ? `${word === character ? 'The line' : code(word)} has the full-width character ${code(character)} (${codePointOf(character)}) in place of the ASCII character ${code(plain)}. A Chinese or Japanese input method types such characters.`
        : `${code(word)} contains a full-width or invisible space (${codePointOf(character)}), which the shell takes as part of the word. It usually comes from an input method or from copied text.`,
      fix: 'Switch the input method to English, and type the line again.',
    }),
    'zh-cn': ({ word, character, plain }) => ({
      statement: plain.trim()
        ? `${word === character ? '这一行' : `${code(word)} `}中的 ${code(character)}（${codePointOf(character)}）是全角字符，而不是半角的 ${code(plain)}。中文输入法会输入这样的字符。`
        : `${code(word)} 中含有全角空格或不可见的空格（${codePointOf(character)}），Shell 会把它当作单词的一部分。它通常来自输入法或复制的文本。`,
      fix: '请把输入法切换到英文（半角），然后重新输入这一行。',
    }),
  },
  'command-etcd-error': {
    lesson: 'control-plane/etcd-in-operation',
    en: ({ error }) => ({
      statement: `The error ${code(error)} comes from etcd, in which the API server stores its objects.`,
    }),
    'zh-cn': ({ error }) => ({ statement: `错误 ${code(error)} 来自 etcd，API 服务器的对象都存储在其中。` }),
  },
  'command-no-kubeconfig': {
    lesson: 'security/certificates',
    en: () => ({
      statement:
        'kubectl finds no kubeconfig with a current context that names a cluster, so it does not know where the API server is.',
      fix: 'Check `echo $KUBECONFIG` and `kubectl config get-contexts`, and choose one with `kubectl config use-context`. On a control plane node, use `/etc/kubernetes/admin.conf`.',
    }),
    'zh-cn': () => ({
      statement: 'kubectl 找不到当前上下文指向某个集群的 kubeconfig，所以不知道 API 服务器在哪里。',
      fix: '检查 `echo $KUBECONFIG` 和 `kubectl config get-contexts`，并用 `kubectl config use-context` 选择上下文。在控制平面节点上，使用 `/etc/kubernetes/admin.conf`。',
    }),
  },
  'command-server-unreachable': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ server }) => ({
      statement: `The client cannot connect to an API server${server && ` at ${code(server)}`}.`,
      fix: 'Check the address and the certificate authority in `kubectl config view --minify`, and that the API server is running.',
    }),
    'zh-cn': ({ server }) => ({
      statement: `客户端无法连接到${server && ` ${code(server)} 上的`} API 服务器。`,
      fix: '检查 `kubectl config view --minify` 中的地址和证书颁发机构，并确认 API 服务器正在运行。',
    }),
  },
  'command-obstacle-gone': {
    lesson: 'api/reconcile-loop',
    en: () => ({
      statement: 'The cluster no longer shows the obstacle that the error names.',
      fix: 'Run the command again.',
    }),
    'zh-cn': () => ({ statement: '错误所指的障碍在集群中已不存在。', fix: '再次运行该命令。' }),
  },
}
