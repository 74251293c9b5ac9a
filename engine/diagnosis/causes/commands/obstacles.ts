/** Why a correct command fails because of the state of a Pod, a node or a workload. */

import type { CauseOf } from '../../model/cause.ts'
import { code, fullCode, type Language, named, type Wording } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'
import { type DelayedHooks, delayedEn, delayedZh } from './helm.ts'

export type DrainObstacle = 'daemon-set' | 'local-storage' | 'no-controller'

export type ObstacleCause =
  | { readonly type: 'command-failed-in-faulty-pod'; readonly pod: string }
  | { readonly type: 'command-needs-running-pod'; readonly command: string; readonly pod: string }
  | { readonly type: 'command-pod-finished'; readonly command: string; readonly pod: string }
  | { readonly type: 'command-no-previous-container'; readonly pod: string; readonly container: string }
  | {
      readonly type: 'command-program-not-in-image'
      readonly program: string
      readonly image?: string
      readonly pod?: string
      /** A program of the image that can be used instead. */
      readonly substitute?: string
    }
  | {
      readonly type: 'command-wait-failed'
      readonly command: string
      readonly kind: string
      readonly name: string
      readonly delayed?: DelayedHooks
    }
  | {
      readonly type: 'command-drain-refused'
      readonly node: string
      readonly obstacles: readonly DrainObstacle[]
      readonly pods: readonly string[]
    }
  | { readonly type: 'command-eviction-refused'; readonly pod: string; readonly budget: string }
  | { readonly type: 'command-no-metrics'; readonly state: 'not-installed' | 'unavailable' | 'no-sample' }
  /** The obstacle that the output names is no longer there. */
  | { readonly type: 'command-obstacle-gone' }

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

const debugCommand = (pod = 'POD'): string => fullCode(`kubectl debug -it ${pod} --image=busybox`)

export const OBSTACLE_CAUSES: CauseDefinitions<ObstacleCause> = {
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
  'command-obstacle-gone': {
    lesson: 'api/reconcile-loop',
    en: () => ({
      statement: 'The cluster no longer shows the obstacle that the error names.',
      fix: 'Run the command again.',
    }),
    'zh-cn': () => ({ statement: '错误所指的障碍在集群中已不存在。', fix: '再次运行该命令。' }),
  },
}
