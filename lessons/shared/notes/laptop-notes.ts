/**
 * Notes for the preset `laptop`, where it differs from the minikube, kind or Docker Desktop of a tutorial.
 *
 * Some steps of a tutorial need a change:
 * - Installing ingress-nginx or metrics-server with Helm must be skipped. Applying their manifests by URL succeeds and
 *   changes nothing, because both are installed already.
 * - A `hostPath` volume that assumes a single node needs `kubectl cordon node-2 node-3` first, so that all Pods see the
 *   same directory.
 * - Nothing enforces NetworkPolicies before `kubectl apply -f add-ons/kube-network-policies.yaml`.
 */
import { keyOf } from '#engine/api/object.ts'
import type { Ingress, PersistentVolumeClaim, StorageClass } from '#engine/api/types.generated.ts'
import { preinstalledAt } from '#engine/cluster/presets/laptop-add-ons.ts'
import { publishedPort, servicesOnLocalPort } from '#engine/cluster/published-ports.ts'
import { forwardedPorts } from '#engine/cluster/terminal/port-forward.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { INGRESSES } from '#engine/controllers/ingress/ingress-class.ts'
import { unpinnedHostPathOf } from '#engine/diagnosis/gaps/notes.ts'
import { getObject, listObjects, type Store } from '#engine/etcd/store.ts'
import { type Bilingual, bilingual, joinBilingual } from '#engine/std/bilingual.ts'
import type { EnteredCommand } from './command-reader.ts'

type NoteSource = (command: EnteredCommand, world: World) => Bilingual | undefined

const installNote: NoteSource = ({ line }) => {
  const published = preinstalledAt(line)?.name
  if (published && / delete /.test(line))
    return bilingual(
      `This cluster has had ${published} from the start, and that URL names its objects. To get them back after deleting them, apply the same URL.`,
      `这个集群已预装 ${published}，该 URL 指向的就是它的对象。删除之后如需恢复，请再次应用同一个 URL。`,
    )
  if (published)
    return bilingual(
      `This cluster has had ${published} from the start, so kubefold answers that URL with the manifest of its own copy. Nothing more needs to be installed or patched.`,
      `这个集群已预装 ${published}，因此 kubefold 对该 URL 返回已安装副本的清单。无需再安装或修改任何内容。`,
    )
  const chart = /\bhelm .*\b(ingress-nginx|nginx-ingress|metrics-server)\b/.exec(line)?.[1]
  if (chart === 'metrics-server')
    return bilingual(
      'This cluster has had metrics-server from the start. Skip its installation.',
      '这个集群已预装 metrics-server。请跳过安装步骤。',
    )
  if (chart && / (?:repo add|install|upgrade) /.test(line))
    return bilingual(
      'This cluster has had ingress-nginx from the start, with the default IngressClass "nginx". Skip its installation.',
      '这个集群已预装 ingress-nginx，默认的 IngressClass 是 "nginx"。请跳过安装步骤。',
    )
  return /\b(?:apply|install|add) .*metallb|^(?:sudo )?cloud-provider-kind/.test(line)
    ? bilingual(
        'This cluster has had load balancers from the start. Skip the installation: a LoadBalancer Service gets an address without it.',
        '这个集群已带有负载均衡器。请跳过安装步骤：LoadBalancer 类型的 Service 会直接获得地址。',
      )
    : undefined
}

function waitsForPod(store: Store, claim: PersistentVolumeClaim): boolean {
  const { metadata, spec, status } = claim
  const storageClass = getObject(store, 'storageclasses.storage.k8s.io', spec.storageClassName ?? '')
  const isUsed = listObjects(store, 'pods').some(
    (pod) =>
      pod.metadata.namespace === metadata.namespace &&
      pod.spec.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === metadata.name),
  )
  const { volumeBindingMode, provisioner } = (storageClass ?? {}) as Partial<StorageClass>
  const isDelayed = volumeBindingMode === 'WaitForFirstConsumer' && provisioner === 'rancher.io/local-path'
  return status?.phase === 'Pending' && isDelayed && !isUsed
}

const pendingClaimNote: NoteSource = ({ line, output }, world) => {
  if (!/ (?:get|describe) .*\b(?:pvc?|persistentvolume(?:claim)?s?)\b/i.test(line)) return undefined
  const store = storeOf(world)
  const claim = listObjects(store, 'persistentvolumeclaims').find((one) => waitsForPod(store, one))
  if (!claim || !/Pending|No resources/.test(output)) return undefined
  return bilingual(
    `The claim ${claim.metadata.name} stays Pending until a Pod uses it, because its StorageClass "${claim.spec.storageClassName}" has the binding mode WaitForFirstConsumer, as in kind. minikube would bind it at once. Go on with the Pod.`,
    `PVC ${claim.metadata.name} 在被 Pod 使用之前会保持 Pending，因为它的 StorageClass "${claim.spec.storageClassName}" 与 kind 一样使用绑定模式 WaitForFirstConsumer。minikube 则会立即绑定。请继续创建 Pod。`,
  )
}

const LOCAL_URL = /\b(?:curl|wget) .*?\b(?:localhost|127\.0\.0\.1)(?::(\d+))?(?![\w.])/

/** The containers of `docker run` that publish a port of localhost. */
const containersOnPort = ({ workstationContainers = [] }: World, port: number) =>
  workstationContainers.filter(({ ports }) => ports.some(({ host }) => host === port))

/** Several Services can ask for one port of localhost, most often for port 80. */
const sharedPortNote: NoteSource = ({ line, isNested }, world) => {
  const match = isNested || / exec /.test(line) ? null : LOCAL_URL.exec(line)
  const port = Number(match?.[1] ?? (line.includes('https://') ? 443 : 80))
  if (!match || forwardedPorts(world).includes(port)) return undefined
  if (containersOnPort(world, port).some(({ state }) => state === 'running')) return undefined
  const [holder, ...others] = servicesOnLocalPort(world, port)
  const other = others.find(({ metadata }) => metadata.namespace !== 'ingress-nginx')
  const address = other?.status?.loadBalancer?.ingress?.[0]?.ip
  if (!holder || !other || !address) return undefined
  return bilingual(
    `Port ${port} of localhost belongs to the Service ${keyOf(holder)}. For the Service ${keyOf(other)}, use its EXTERNAL-IP: curl ${address}:${port}`,
    `localhost 的 ${port} 端口属于 Service ${keyOf(holder)}。要访问 Service ${keyOf(other)}，请使用它的 EXTERNAL-IP：curl ${address}:${port}`,
  )
}

const TOOL_DOWNLOAD =
  /\b(?:curl|wget) .*(?:get[-_]helm|get\.helm\.sh|minikube[-_](?:linux|darwin|latest)|kind-(?:linux|darwin)|\/(?:amd64|arm64)\/kubectl|get\.k3s\.io|k3d.*install\.sh)/

const toolNote: NoteSource = ({ line }) =>
  TOOL_DOWNLOAD.test(line)
    ? bilingual(
        'Skip the installation of tools. This terminal has kubectl, helm and docker, and its cluster is running.',
        '请跳过工具的安装。这个终端已有 kubectl、helm 和 docker，集群也已在运行。',
      )
    : undefined

/** Older versions of minikube ran the controller in kube-system. */
const controllerNamespaceNote: NoteSource = ({ line }) =>
  / get /.test(line) && line.includes('kube-system') && /ingress/.test(line)
    ? bilingual(
        'The Ingress controller of this cluster is in the namespace ingress-nginx.',
        '这个集群的 Ingress 控制器位于命名空间 ingress-nginx 中。',
      )
    : undefined

/**
 * Notes on commands of minikube and microk8s. A command that has failed gets none, because its notes would be repeated each time, and these
 * are meant to appear once.
 */
const clusterToolNote: NoteSource = ({ line, hasFailed, isNested }) => {
  const tool = /(?:^|[(`;|&] *|sudo )(minikube|microk8s)[ .]/.exec(line)?.[1]
  if (!tool || hasFailed || isNested) return undefined
  if (/\bminikube .*\bssh\b/.test(line))
    return bilingual(
      '"minikube ssh" opens one of several nodes, and each has its own files. For a hostPath volume, keep new Pods on that node: run "kubectl cordon" for the others.',
      '"minikube ssh" 登录的是多个节点中的一个，每个节点都有自己的文件。使用 hostPath 卷时，请对其他节点运行 "kubectl cordon"，让新的 Pod 留在该节点上。',
    )
  return bilingual(
    `${tool} is not needed here, because the cluster is already running. Its usual commands work on this cluster. To open an address that one prints, use curl or the Browser tab of the playground.`,
    `集群已在运行，因此这里不需要 ${tool}。它的常用命令会作用于这个集群。要打开命令输出的地址，请使用 curl 或练习场的“浏览器”标签页。`,
  )
}

const logSearchNote: NoteSource = ({ line, output }) =>
  /\b(?:kubectl|k) (?:[^|]* )?logs [^|]*\| *e?grep [^>]*$/.test(line) && output === ''
    ? bilingual(
        'The models and stand-ins of kubefold log less than the real programs, so a real cluster may have the line that you searched for.',
        'kubefold 的模型和替身程序输出的日志比真实程序少，因此真实集群中可能有你要找的那一行。',
      )
    : undefined

const SOURCES: readonly NoteSource[] = [
  logSearchNote,
  clusterToolNote,
  installNote,
  toolNote,
  controllerNamespaceNote,
  pendingClaimNote,
  sharedPortNote,
]

export const laptopCommandNotes = (command: EnteredCommand, world: World): readonly Bilingual[] =>
  world.isLaptop ? SOURCES.flatMap((source) => source(command, world) ?? []) : []

/**
 * Explains a failed connection to the host of an Ingress, which no DNS server knows, or to a port of localhost that nothing publishes.
 * @param text The line and the errors of the command on the workstation that has failed to connect.
 */
export function laptopConnectionNote(text: string, world: World): Bilingual | undefined {
  const host = (listObjects(storeOf(world), INGRESSES) as readonly Ingress[])
    .flatMap(({ spec }) => spec.rules ?? [])
    .map((rule) => rule.host)
    .find((name) => name && text.split(/[^\w.-]+/).includes(name) && !/host: |--resolve/i.test(text.split('\n')[0]!))
  if (host)
    return joinBilingual(
      bilingual(
        'No DNS server knows the host of an Ingress. To send it to the Ingress controller:',
        '没有 DNS 服务器能解析 Ingress 的主机名。要把它指向 Ingress 控制器，请运行：',
      ),
      `\n  echo "127.0.0.1 ${host}" | sudo tee -a /etc/hosts`,
    )
  const port = Number(/\b(?:localhost|127\.0\.0\.1)(?::| port )(\d+)/.exec(text)?.[1])
  if (!port || publishedPort(world, port) || forwardedPorts(world).includes(port)) return undefined
  const containers = containersOnPort(world, port)
  if (containers.some(({ state }) => state === 'running')) return undefined
  const stopped = containers.at(-1)?.name
  if (stopped)
    return bilingual(
      `The container ${stopped} publishes port ${port}, but is not running. Start it with "docker start ${stopped}".`,
      `容器 ${stopped} 发布了 ${port} 端口，但它没有在运行。请用 "docker start ${stopped}" 启动它。`,
    )
  return bilingual(
    `No Service has port ${port} on localhost. This cluster publishes its Ingress controller on 80 and 443, every node port, and the ports of LoadBalancer Services. For any other port, keep "kubectl port-forward" running, with "&" at the end of its line.`,
    `没有 Service 使用 localhost 的 ${port} 端口。这个集群在 localhost 上发布 Ingress 控制器的 80 和 443 端口、所有节点端口，以及 LoadBalancer 类型 Service 的端口。对于其他端口，请在 "kubectl port-forward" 命令末尾加上 "&"，让它保持运行。`,
  )
}

/** A tutorial for a cluster without a default class expects its claim to bind the PersistentVolume that it has created. */
function unboundVolumeNotes(store: Store): readonly Bilingual[] {
  const volume = listObjects(store, 'persistentvolumes').find(({ spec }) => !spec.storageClassName && !spec.claimRef)
  if (!volume) return []
  return listObjects(store, 'persistentvolumeclaims')
    .filter(({ spec, status }) => spec.storageClassName === 'standard' && status?.phase === 'Pending')
    .map(({ metadata }) =>
      bilingual(
        `The claim ${metadata.name} has the default StorageClass "standard", so it gets a new volume and not the PersistentVolume ${volume.metadata.name}, which has no class. To bind that one, create the claim again with storageClassName: "".`,
        `PVC ${metadata.name} 使用默认的 StorageClass "standard"，因此会得到一个新卷，而不是没有存储类的 PersistentVolume ${volume.metadata.name}。要绑定后者，请设置 storageClassName: ""，并重新创建 PVC。`,
      ),
    )
}

/** A tutorial for a cluster with one node expects every Pod to see the same directory. */
function hostPathNotes(store: Store): readonly Bilingual[] {
  const [first, ...others] = listObjects(store, 'nodes')
    .filter(({ spec }) => !spec?.unschedulable)
    .map(({ metadata }) => metadata.name)
  const objects = [...listObjects(store, 'persistentvolumes'), ...listObjects(store, 'pods')]
  if (others.length === 0 || !objects.some(unpinnedHostPathOf)) return []
  return [
    joinBilingual(
      bilingual(
        `A hostPath volume is a directory on the node of its Pod, and this cluster has several nodes. A Pod on another node finds other files. If a tutorial assumes one node, as in minikube, keep new Pods on ${first}, and then create any existing Pod again:`,
        `hostPath 卷是 Pod 所在节点上的目录，而这个集群有多个节点，其他节点上的 Pod 会看到不同的文件。如果教程假定只有一个节点（如 minikube），请让新的 Pod 留在 ${first} 上，然后重新创建已有的 Pod：`,
      ),
      `\n  kubectl cordon ${others.join(' ')}`,
    ),
  ]
}

export const laptopObjectNotes = (store: Store, { isLaptop }: World): readonly Bilingual[] =>
  isLaptop ? [...unboundVolumeNotes(store), ...hostPathNotes(store)] : []
