/** Why a node of a real cluster cannot pull an image. */

import { code, type Language, named } from '../../text/cause-text.ts'
import { changeEn, changeZh, listEn, listZh } from '../../text/places.ts'
import type { CauseDefinitions } from '../definition.ts'
import type { OfImage } from './images.ts'

type PullProblem =
  | 'rate-limit'
  | 'certificate'
  | 'plain-http'
  | 'unknown-host'
  | 'dns'
  | 'refused'
  | 'timeout'
  | 'disk-full'
  | 'schema-1'
  | 'short-name'
  | 'signature'
  | 'throttled'
  | 'interrupted'
  | 'too-slow'
  | 'unpack'

/** These causes are concluded from the error message of a real container runtime. */
export type ObservedImageCause = OfImage &
  (
    | { readonly type: 'image-not-in-registry'; readonly registry: string; readonly lacksRepository: boolean }
    /** Most registries answer alike for a repository that is private and for one that does not exist. */
    | {
        readonly type: 'image-access-denied'
        readonly registry: string
        readonly pullSecrets: readonly string[]
        /** The runtime is known to have sent no credentials. */
        readonly isAnonymous: boolean
      }
    | { readonly type: 'image-pull-secret-wrong-type'; readonly secretType: string }
    | {
        readonly type: 'image-pull-fails'
        readonly registry: string
        readonly node: string
        readonly problem: PullProblem
        readonly text: string
      }
  )

type ReasonAndFix = Readonly<Record<Language, readonly [reason: string, fix: string]>>

interface PullNames {
  readonly registry: string
  readonly node: string
}

/** A reason, which continues the sentence about the failed pull, and a fix. The names are already marked as code. */
const PULL_PROBLEMS: Readonly<Record<PullProblem, (names: PullNames) => ReasonAndFix>> = {
  'rate-limit': ({ registry }) => ({
    en: [
      `the registry ${registry} limits the rate of pulls, and the limit has been reached`,
      'Wait until the limit is reset, pull with an account by listing its Secret under `imagePullSecrets`, or use a copy of the image in another registry.',
    ],
    'zh-cn': [
      `镜像仓库 ${registry} 限制拉取速率，而且已达到上限`,
      '请等待限额重置，或在 `imagePullSecrets` 中列出某个账户的 Secret 以登录后拉取，或改用其他镜像仓库中的副本。',
    ],
  }),
  certificate: ({ registry }) => ({
    en: [
      `its container runtime does not accept the TLS certificate that it gets for ${registry}`,
      'If a private certificate authority has signed it, add that authority to the container runtime of each node. If the certificate has expired or is for another name, replace it, or use that name in the image.',
    ],
    'zh-cn': [
      `容器运行时不接受 ${registry} 的 TLS 证书`,
      '如果证书由私有证书颁发机构签发，请让每个节点的容器运行时信任该机构。如果证书已过期或是为其他名称签发的，请更换证书，或在镜像名称中使用那个名称。',
    ],
  }),
  'plain-http': ({ registry }) => ({
    en: [
      `the registry ${registry} answers in plain HTTP, and the container runtime expects HTTPS`,
      'Serve the registry over HTTPS. On a network that you trust, you can instead allow HTTP for it in the container runtime of each node, for containerd in `hosts.toml`.',
    ],
    'zh-cn': [
      `镜像仓库 ${registry} 以明文 HTTP 应答，而容器运行时要求 HTTPS`,
      '请为镜像仓库启用 HTTPS。在可信的网络中，也可以在每个节点的容器运行时中允许对它使用 HTTP（containerd 的设置在 `hosts.toml` 中）。',
    ],
  }),
  'unknown-host': ({ registry }) => ({
    en: [
      `its DNS server does not know a host name that is needed to reach ${registry}`,
      'Correct the address of the registry in the image. If it is right, check the DNS settings of the node. A node does not use the cluster DNS, so it cannot resolve the name of a Service.',
    ],
    'zh-cn': [
      `节点的 DNS 服务器无法解析访问 ${registry} 所需的主机名`,
      '请更正镜像名称中镜像仓库的地址。如果地址正确，请检查节点的 DNS 设置。节点不使用集群 DNS，因此无法解析 Service 的名称。',
    ],
  }),
  dns: ({ registry, node }) => ({
    en: [
      `the DNS lookup for ${registry} fails`,
      `Check the address of the registry in the image, and that the DNS servers in \`/etc/resolv.conf\` of node ${node} answer.`,
    ],
    'zh-cn': [
      `对 ${registry} 的 DNS 查询失败`,
      `请检查镜像名称中镜像仓库的地址，并确认节点 ${node} 的 \`/etc/resolv.conf\` 中的 DNS 服务器能够应答。`,
    ],
  }),
  refused: ({ registry }) => ({
    en: [
      `the connection to the registry ${registry}, or to a proxy before it, is refused`,
      'Correct the address and the port of the registry in the image, or start the registry. In the name of an image, `localhost` means the node, and not your own machine.',
    ],
    'zh-cn': [
      `到镜像仓库 ${registry}（或它前面的代理）的连接被拒绝`,
      '请更正镜像名称中镜像仓库的地址和端口，或启动该镜像仓库。镜像名称中的 `localhost` 指的是节点，而不是你自己的机器。',
    ],
  }),
  timeout: ({ registry, node }) => ({
    en: [
      `it gets no answer from the registry ${registry}`,
      `Check the address of the registry in the image, and the routes, firewalls and proxy between node ${node} and the registry.`,
    ],
    'zh-cn': [
      `节点得不到镜像仓库 ${registry} 的应答`,
      `请检查镜像名称中镜像仓库的地址，以及节点 ${node} 与镜像仓库之间的路由、防火墙和代理。`,
    ],
  }),
  'disk-full': ({ node }) => ({
    en: [
      'the disk on which it stores images is full',
      `Free space on node ${node} or give it a larger disk, or use a smaller image.`,
    ],
    'zh-cn': ['节点上存放镜像的磁盘已满', `请在节点 ${node} 上释放空间或扩大磁盘，或改用更小的镜像。`],
  }),
  'schema-1': () => ({
    en: [
      'the image has a manifest in the old Docker schema 1, which the container runtime no longer supports',
      'Use a newer version of the image, or build and push it again with a current tool.',
    ],
    'zh-cn': [
      '该镜像的清单是旧的 Docker schema 1 格式，容器运行时已不再支持',
      '请使用该镜像的较新版本，或用当前的工具重新构建并推送。',
    ],
  }),
  'short-name': () => ({
    en: [
      'the name has no registry, and CRI-O does not choose one',
      'Begin the name with its registry, such as `docker.io/`.',
    ],
    'zh-cn': ['镜像名称中没有镜像仓库，而 CRI-O 不会自行选择', '请在名称开头写上镜像仓库，例如 `docker.io/`。'],
  }),
  signature: ({ node }) => ({
    en: [
      'the image policy of its container runtime rejects the image',
      `Use an image that the policy allows, such as one that is signed with a trusted key, or change the policy on node ${node}. CRI-O reads it from \`/etc/containers/policy.json\` by default.`,
    ],
    'zh-cn': [
      '容器运行时的镜像策略拒绝了该镜像',
      `请使用策略允许的镜像（例如用受信任的密钥签名的镜像），或修改节点 ${node} 上的策略。CRI-O 默认从 \`/etc/containers/policy.json\` 读取策略。`,
    ],
  }),
  throttled: () => ({
    en: [
      'its kubelet limits how many pulls may begin each second, and the limit has been reached',
      'Start fewer Pods at once, use `imagePullPolicy: IfNotPresent` for images that do not change, or raise `registryPullQPS` and `registryBurst` in the configuration of the kubelet.',
    ],
    'zh-cn': [
      'kubelet 限制每秒可以发起的拉取次数，而且已达到上限',
      '请减少同时启动的 Pod，对不会变化的镜像使用 `imagePullPolicy: IfNotPresent`，或在 kubelet 的配置中调高 `registryPullQPS` 和 `registryBurst`。',
    ],
  }),
  interrupted: ({ registry, node }) => ({
    en: [
      `the transfer from the registry ${registry} breaks off`,
      `The kubelet keeps trying. If the error stays, check the firewalls and the proxy between node ${node} and the registry, and read the log of the registry.`,
    ],
    'zh-cn': [
      `来自镜像仓库 ${registry} 的传输中断`,
      `kubelet 会不断重试。如果错误持续出现，请检查节点 ${node} 与镜像仓库之间的防火墙和代理，并查看镜像仓库的日志。`,
    ],
  }),
  'too-slow': ({ registry, node }) => ({
    en: [
      'the pull is cancelled before it has finished',
      `This usually means that it has stalled or taken too long. Check the connection between node ${node} and the registry ${registry}, or use a smaller image. The time limit is \`image_pull_progress_timeout\` in containerd, and the kubelet's \`runtimeRequestTimeout\` with Docker Engine.`,
    ],
    'zh-cn': [
      '拉取尚未完成就被取消',
      `这通常说明拉取停滞或耗时过长。请检查节点 ${node} 与镜像仓库 ${registry} 之间的连接，或改用更小的镜像。containerd 的时限是 \`image_pull_progress_timeout\`；使用 Docker Engine 时，时限是 kubelet 的 \`runtimeRequestTimeout\`。`,
    ],
  }),
  unpack: ({ node }) => ({
    en: [
      'its container runtime cannot unpack a layer of the image',
      `The rest of the message tells why. If other nodes can pull the image, read the log of the container runtime on node ${node}. Otherwise build and push the image again.`,
    ],
    'zh-cn': [
      '容器运行时无法解压该镜像的某一层',
      `消息的其余部分说明了原因。如果其他节点能拉取该镜像，请查看节点 ${node} 上容器运行时的日志；否则请重新构建并推送镜像。`,
    ],
  }),
}

const pullProblemOf = ({ problem, registry, node }: PullNames & { readonly problem: PullProblem }): ReasonAndFix =>
  PULL_PROBLEMS[problem]({ registry: code(registry), node: code(node) })

export const OBSERVED_IMAGE_CAUSES: CauseDefinitions<ObservedImageCause> = {
  'image-not-in-registry': {
    lesson: 'before-the-cluster/images',
    en: ({ image, registry, lacksRepository }, link) => ({
      statement: `The registry ${code(registry)} does not have the image ${code(image)}${lacksRepository ? ': it knows no repository of that name' : ''}.`,
      fix: changeEn(
        `Correct the ${lacksRepository ? 'name' : 'tag or the name'} of the image, or push the image to the registry.`,
        link,
      ),
    }),
    'zh-cn': ({ image, registry, lacksRepository }, link) => ({
      statement: `镜像仓库 ${code(registry)} 中没有镜像 ${code(image)}${lacksRepository ? '：其中没有这个名称的仓库' : ''}。`,
      fix: changeZh(`请更正镜像的${lacksRepository ? '名称' : '标签或名称'}，或把镜像推送到该镜像仓库。`, link),
    }),
  },
  'image-access-denied': {
    lesson: 'before-the-cluster/images',
    en: ({ image, registry, pullSecrets, isAnonymous }, link) => {
      const [lack, remedy] =
        pullSecrets.length === 0
          ? [
              'the Pod has no image pull Secret',
              "create a Secret with `kubectl create secret docker-registry` and list it under `imagePullSecrets`. For a cloud provider's registry, you can instead let the identity of the nodes read it",
            ]
          : [
              `Secret ${listEn(pullSecrets)} ${isAnonymous ? 'provides no credentials for that registry' : 'gives no access to it'}`,
              `check that the Secret is in the namespace of the Pod, is for the server ${code(registry)}, and has valid credentials that may read the image`,
            ]
      return {
        statement: `The registry ${code(registry)} denies access to the image ${code(image)}. Either its repository does not exist, or it is private and ${lack}.`,
        fix: changeEn(`Check the name of the image. If it is right, ${remedy}.`, link),
      }
    },
    'zh-cn': ({ image, registry, pullSecrets, isAnonymous }, link) => {
      const [lack, remedy] =
        pullSecrets.length === 0
          ? [
              'Pod 没有镜像拉取 Secret',
              '请用 `kubectl create secret docker-registry` 创建 Secret，并把它列在 `imagePullSecrets` 中。对于云提供商的镜像仓库，也可以为节点的身份授予读取权限',
            ]
          : [
              `Secret ${listZh(pullSecrets)} ${isAnonymous ? '没有提供该镜像仓库的凭据' : '无权访问它'}`,
              `请确认该 Secret 位于 Pod 所在的命名空间，对应的服务器是 ${code(registry)}，而且其中的凭据有效并有权读取该镜像`,
            ]
      return {
        statement: `镜像仓库 ${code(registry)} 拒绝访问镜像 ${code(image)}。该镜像要么不存在，要么是私有的，而 ${lack}。`,
        fix: changeZh(`请检查镜像名称。如果名称正确，${remedy}。`, link),
      }
    },
  },
  'image-pull-secret-wrong-type': {
    lesson: 'before-the-cluster/images',
    en: ({ image, secretType }, { object }) => ({
      statement: `${named(object!)} has the type ${code(secretType)}, so the kubelet does not use it to pull the image ${code(image)}.`,
      fix: 'The type of a Secret cannot be changed. Create one with `kubectl create secret docker-registry`, and list it under `imagePullSecrets`.',
    }),
    'zh-cn': ({ image, secretType }, { object }) => ({
      statement: `${named(object!)} 的类型是 ${code(secretType)}，因此 kubelet 不会用它来拉取镜像 ${code(image)}。`,
      fix: 'Secret 的类型无法修改。请用 `kubectl create secret docker-registry` 另建一个，并把它列在 `imagePullSecrets` 中。',
    }),
  },
  'image-pull-fails': {
    lesson: 'before-the-cluster/images',
    en: (cause) => {
      const [reason, fix] = pullProblemOf(cause).en
      return {
        statement: `Node ${code(cause.node)} cannot pull the image ${code(cause.image)}, because ${reason} (${code(cause.text)}).`,
        fix,
      }
    },
    'zh-cn': (cause) => {
      const [reason, fix] = pullProblemOf(cause)['zh-cn']
      return {
        statement: `节点 ${code(cause.node)} 无法拉取镜像 ${code(cause.image)}：${reason}（${code(cause.text)}）。`,
        fix,
      }
    },
  },
}
