/** The topics of the page on differences from a real cluster: a summary for learners, and the engine paths of each. */
import type { Language } from '../../platform/language.ts'

export interface Topic {
  /** Matches paths below `engine/`. The first topic that matches applies. */
  readonly paths: RegExp
  readonly text: Readonly<Record<Language, readonly [title: string, summary: string]>>
}

export const TOPICS: readonly Topic[] = [
  {
    paths: /^(images|node\/(programs|podman))\//,
    text: {
      en: [
        'Images and containers',
        'No real image is downloaded or executed. Common images, such as nginx, busybox, Redis and PostgreSQL, are models with their usual behaviour and output. Shell scripts and small Python scripts run; programs in other languages do not.',
      ],
      'zh-cn': [
        '镜像与容器',
        '不会下载或执行真实的镜像。nginx、busybox、Redis、PostgreSQL 等常用镜像是模型，具有与原程序一致的常见行为和输出。Shell 脚本和小型 Python 脚本可以运行，其他语言的程序不能运行。',
      ],
    },
  },
  {
    paths: /^(node\/(network|proxy|dns)|controllers\/(ingress|gateway|endpoint\w*))\//,
    text: {
      en: [
        'Networking',
        'Packets pass through routes and kube-proxy rules like those of a real node, with Flannel or Calico. DNS, NetworkPolicy, Ingress and Gateway API work. IPv6 and service meshes are not modelled.',
      ],
      'zh-cn': [
        '网络',
        '数据包会经过与真实节点一致的路由和 kube-proxy 规则，网络插件可选 Flannel 或 Calico。DNS、NetworkPolicy、Ingress 和 Gateway API 均可使用。不支持 IPv6 和服务网格。',
      ],
    },
  },
  {
    paths: /^(controllers\/(volume|csi)|kinds\/storage)\//,
    text: {
      en: [
        'Storage',
        'Volumes are bound, provisioned, attached, expanded and snapshotted. They hold files, but have no latency or throughput.',
      ],
      'zh-cn': ['存储', '卷可以绑定、制备、挂接、扩容和创建快照。卷中可以保存文件，但不模拟延迟和吞吐量。'],
    },
  },
  {
    paths: /^(scheduler|controllers|client|metrics|traffic|cluster\/traffic)\//,
    text: {
      en: [
        'Workloads, scheduling and autoscaling',
        'The built-in controllers and the default scheduler plugins follow the upstream algorithms. CPU and memory usage come from the image models, not from measurement. Latency under load comes from a queueing model.',
      ],
      'zh-cn': [
        '工作负载、调度与自动扩缩',
        '内置控制器和默认调度插件遵循上游的算法。CPU 和内存用量来自镜像模型，而非实际测量。负载下的延迟来自排队模型。',
      ],
    },
  },
  {
    paths: /^(api|kinds|apiserver)\//,
    text: {
      en: [
        'The API and security',
        'Validation, defaults, server-side apply, RBAC, admission, audit logs and encryption at rest work. Keys and certificates are simulated and protect nothing. Tools such as Falco and Trivy do not run.',
      ],
      'zh-cn': [
        'API 与安全',
        '校验、默认值、服务器端应用、RBAC、准入控制、审计日志和静态加密均可使用。密钥和证书是模拟的，不提供实际保护。Falco、Trivy 等工具不能运行。',
      ],
    },
  },
  {
    paths: /^(node|etcd|cluster)\//,
    text: {
      en: [
        'Nodes and the control plane',
        'Over `ssh`, a node offers systemctl, journalctl, crictl and kubeadm, but it is not a complete Linux system. In most lessons the control plane runs outside the nodes, as on a managed cluster.',
      ],
      'zh-cn': [
        '节点与控制平面',
        '通过 `ssh` 登录节点后可以使用 systemctl、journalctl、crictl 和 kubeadm，但节点不是完整的 Linux 系统。在大多数课程中，控制平面与托管集群一样运行在节点之外。',
      ],
    },
  },
  {
    paths: /^/,
    text: {
      en: [
        'The terminal and its tools',
        'kubectl, Helm, Kustomize and the shell tools are reimplementations of their commonly used parts. `trace`, `traffic`, `explain-scheduling` and `answer` exist only in kubefold.',
      ],
      'zh-cn': [
        '终端与工具',
        'kubectl、Helm、Kustomize 和各种 Shell 工具都是对其常用功能的重新实现。`trace`、`traffic`、`explain-scheduling` 和 `answer` 是 kubefold 特有的命令。',
      ],
    },
  },
]
