/**
 * Notes about objects that nothing in this cluster acts on. A tutorial's cluster usually has add-ons that kubefold's presets lack. If a
 * learner creates an Ingress, for example, and no Ingress controller runs, a note says so and gives the command that installs one.
 *
 * Each `NoteSource` looks for one such gap. It stays silent about a mistake that would fail on a real cluster too, such as a misspelt class.
 */

import type {
  Ingress,
  IngressClass,
  PersistentVolumeClaim,
  PodCertificateRequest,
  StorageClass,
} from '#engine/api/types.generated.ts'
import { HOSTNAME_LABEL, INGRESS_CLASS_ANNOTATION, NO_PROVISIONER } from '#engine/api/well-known-names.ts'
import { hasUnenforcedPolicies } from '#engine/cluster/policy-agents.ts'
import { addOnLocation, PATCH_METRICS_SERVER } from '#engine/cluster/presets/add-ons.ts'
import { START_LAPTOP } from '#engine/cluster/presets/how-to-start.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { CONTROLLER as GATEWAY_CONTROLLER } from '#engine/controllers/gateway/objects.ts'
import { CLASSES, INGRESSES, NGINX_CONTROLLER, OWN_CONTROLLER } from '#engine/controllers/ingress/ingress-class.ts'
import { notesAbout } from '#engine/diagnosis/gaps/notes.ts'
import { getObject, listObjects, type Store } from '#engine/etcd/store.ts'
import { storageClassNameOf } from '#engine/kinds/core/persistentvolume/storage-class.ts'
import { type Bilingual, bilingual, joinBilingual } from '#engine/std/bilingual.ts'
import { type JsonValue, jsonAtPath } from '#engine/std/json-value.ts'
import { noticeQuotedIn, noticeSummary } from '#engine/std/notice.ts'
import { getSorted, hasSorted } from '#engine/std/sorted.ts'
import { laptopObjectNotes } from './laptop-notes.ts'
import { misspellsOneOf } from './misspelling.ts'

type NoteSource = (store: Store, world: World) => readonly Bilingual[]

const install = (addOn: string): string => `kubectl apply -f ${addOnLocation(addOn)}`

const objectNames = (store: Store, resource: string): readonly string[] =>
  listObjects(store, resource).map(({ metadata }) => metadata.name)

const LOCAL_PATH_PROVISIONER = 'rancher.io/local-path'
const MODELLED_PROVISIONERS = [LOCAL_PATH_PROVISIONER, 'disk.csi.example.com', NO_PROVISIONER]

const MAKE_DEFAULT = 'kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=true'

export const NO_DEFAULT_CLASS: Bilingual = joinBilingual(
  bilingual(
    'kubefold does not model the default StorageClass of minikube, kind or a cloud, so a claim without a matching PersistentVolume stays Pending. To add one:',
    'kubefold 没有模拟 minikube、kind 或云平台的默认 StorageClass，因此没有匹配的 PersistentVolume 时，PVC 会保持 Pending。要添加默认的 StorageClass，请运行：',
  ),
  `\n  ${install('local-path-storage')}\n  ${MAKE_DEFAULT}`,
)

const STORAGE_CLASSES = 'storageclasses.storage.k8s.io'

const storageClassNamed = (store: Store, name: string): StorageClass | undefined =>
  getObject(store, STORAGE_CLASSES, name) as StorageClass | undefined

/** Whether a claim is Pending, and no existing PersistentVolume is meant for it. */
function needsProvisioning(store: Store, claim: PersistentVolumeClaim): boolean {
  const className = storageClassNameOf(claim)
  // With an empty class or the name of a volume, a claim asks for an existing volume.
  if (claim.status?.phase !== 'Pending' || className === '' || claim.spec.volumeName) return false
  return !listObjects(store, 'persistentvolumes').some(
    (volume) =>
      (storageClassNameOf(volume) ?? '') === (className ?? '') &&
      (volume.spec.claimRef?.name ?? claim.metadata.name) === claim.metadata.name,
  )
}

/** Whether a real cluster might provision a volume of this class, although kubefold does not. */
function isUnmodelledClass(store: Store, name: string): boolean {
  const storageClass = storageClassNamed(store, name)
  if (storageClass) return !MODELLED_PROVISIONERS.includes(storageClass.provisioner)
  const volumeClasses = listObjects(store, 'persistentvolumes').flatMap((volume) => storageClassNameOf(volume) || [])
  // The class only labels the learner's own volumes, which are all taken.
  if (volumeClasses.includes(name)) return false
  return !misspellsOneOf(name, [...objectNames(store, STORAGE_CLASSES), ...volumeClasses])
}

/** Says what is missing for a claim of the class `name`, and how to get a volume instead. */
function unmodelledClassNote(store: Store, { isLaptop }: World, claimName: string, name: string): Bilingual {
  const storageClass = storageClassNamed(store, name)
  if (isLaptop && !storageClass && name === 'standard')
    return joinBilingual(
      bilingual(
        `The StorageClass "standard" has been deleted, so the claim ${claimName} stays Pending. To create the class again:`,
        `StorageClass "standard" 已被删除，因此 PVC ${claimName} 会保持 Pending。要重新创建它，请运行：`,
      ),
      '\n  minikube addons enable default-storageclass',
    )
  const usableClasses = (listObjects(store, STORAGE_CLASSES) as readonly StorageClass[])
    .filter(({ provisioner }) => provisioner === LOCAL_PATH_PROVISIONER)
    .map((one) => one.metadata.name)
  const missingClass =
    usableClasses.length > 0
      ? bilingual(`a StorageClass named "${name}"`, `名为 "${name}" 的 StorageClass`)
      : bilingual('preinstalled StorageClasses', '预装的 StorageClass')
  const missing = storageClass
    ? bilingual(`the provisioner ${storageClass.provisioner}`, `制备器 ${storageClass.provisioner}`)
    : missingClass
  if (usableClasses.length > 0)
    return bilingual(
      `kubefold does not model ${missing.en}, so the claim ${claimName} stays Pending without a matching PersistentVolume. To get a volume, create the claim again with one of these classes: ${usableClasses.join(', ')}.`,
      `kubefold 没有模拟${missing['zh-cn']}，因此没有匹配的 PersistentVolume 时，PVC ${claimName} 会保持 Pending。要获得卷，请用以下存储类之一重新创建 PVC：${usableClasses.join('、')}。`,
    )
  return joinBilingual(
    bilingual(
      `kubefold does not model ${missing.en}, so a claim of the class "${name}" stays Pending without a matching PersistentVolume. Add the class local-path, and create the claim again with it:`,
      `kubefold 没有模拟${missing['zh-cn']}，因此没有匹配的 PersistentVolume 时，存储类为 "${name}" 的 PVC 会保持 Pending。请添加存储类 local-path，并用它重新创建 PVC：`,
    ),
    `\n  ${install('local-path-storage')}`,
  )
}

const claimNotes: NoteSource = (store, world) =>
  listObjects(store, 'persistentvolumeclaims')
    .filter((claim) => needsProvisioning(store, claim))
    .flatMap((claim) => {
      const className = storageClassNameOf(claim)
      if (className === undefined) return NO_DEFAULT_CLASS
      return isUnmodelledClass(store, className)
        ? unmodelledClassNote(store, world, claim.metadata.name, className)
        : []
    })

const NO_LOAD_BALANCER = bilingual(
  `kubefold does not model a load balancer in this preset, so the EXTERNAL-IP of a LoadBalancer Service stays <pending>. Use its node port. For a cluster that has one, ${START_LAPTOP.en}.`,
  `在这个预设中，kubefold 没有模拟负载均衡器，因此 LoadBalancer 类型 Service 的 EXTERNAL-IP 会保持 <pending>。请使用它的节点端口。如需带有负载均衡器的集群，请${START_LAPTOP['zh-cn']}。`,
)

const loadBalancerNotes: NoteSource = (store, { cloud }) =>
  !cloud && listObjects(store, 'services').some(({ spec }) => spec.type === 'LoadBalancer') ? [NO_LOAD_BALANCER] : []

/** A manifest of a tutorial often names one of its author's nodes. */
const nodeNameNotes: NoteSource = (store, { machines }) =>
  listObjects(store, 'pods')
    .flatMap(({ spec }) => spec.nodeName ?? spec.nodeSelector?.[HOSTNAME_LABEL] ?? [])
    .filter((name) => !hasSorted(machines, name) && !getObject(store, 'nodes', name))
    .map((name) =>
      bilingual(
        `kubefold does not model a node named ${name} in this preset. "kubectl get nodes" lists the names.`,
        `这个预设中没有名为 ${name} 的节点。"kubectl get nodes" 会列出节点名称。`,
      ),
    )

const ingressNotes: NoteSource = (store, { isLaptop }) =>
  (listObjects(store, INGRESSES) as readonly Ingress[]).flatMap(({ metadata, spec }) => {
    const name = spec.ingressClassName ?? metadata.annotations?.[INGRESS_CLASS_ANNOTATION]
    const controller = (getObject(store, CLASSES, name ?? '') as IngressClass | undefined)?.spec.controller
    if (controller === OWN_CONTROLLER || controller === NGINX_CONTROLLER) return []
    const classes = objectNames(store, CLASSES)
    // A missing or misspelt class is a mistake on a real cluster too.
    if (classes.length > 0 && (name === undefined || misspellsOneOf(name, classes))) return []
    if (!controller && classes.length > 0)
      return bilingual(
        `Ingress ${metadata.name} names none of the installed classes (${classes.join(', ')}). Set its ingressClassName to one of them: kubefold does not model ${isLaptop ? 'other Ingress controllers' : 'a preinstalled Ingress controller'}.`,
        `Ingress ${metadata.name} 指定的类不在已安装的类（${classes.join('、')}）之中。请把它的 ingressClassName 设为其中之一，因为 kubefold 没有模拟${isLaptop ? '其他' : '预装的'} Ingress 控制器。`,
      )
    const missing = controller
      ? bilingual(`the Ingress controller ${controller}`, `名为 ${controller} 的 Ingress 控制器`)
      : bilingual('a preinstalled Ingress controller', '预装的 Ingress 控制器')
    if (isLaptop && classes.includes('nginx'))
      return bilingual(
        `kubefold does not model ${missing.en}, so Ingress ${metadata.name} gets no address and no traffic. Set its ingressClassName to nginx.`,
        `kubefold 没有模拟${missing['zh-cn']}，因此 Ingress ${metadata.name} 不会获得地址，也收不到流量。请把它的 ingressClassName 设为 nginx。`,
      )
    const ingress = name
      ? bilingual(`an Ingress of the class "${name}"`, `类为 "${name}" 的 Ingress`)
      : bilingual('an Ingress without a class', '没有指定类的 Ingress')
    return joinBilingual(
      bilingual(
        `kubefold does not model ${missing.en}, so ${ingress.en} gets no address and no traffic. This controller serves "ingressClassName: generic" on the node port 30080:`,
        `kubefold 没有模拟${missing['zh-cn']}，因此${ingress['zh-cn']} 不会获得地址，也收不到流量。下面的控制器会在节点端口 30080 上处理 "ingressClassName: generic"：`,
      ),
      `\n  ${install('ingress-controller')}`,
    )
  })

const specField = (object: unknown, field: string): string => String(jsonAtPath(object as JsonValue, 'spec', field))

const gatewayNotes: NoteSource = (store) =>
  listObjects(store, 'gateways.gateway.networking.k8s.io').flatMap((gateway) => {
    const name = specField(gateway, 'gatewayClassName')
    const gatewayClass = getObject(store, 'gatewayclasses.gateway.networking.k8s.io', name)
    if (gatewayClass && specField(gatewayClass, 'controllerName') === GATEWAY_CONTROLLER) return []
    if (misspellsOneOf(name, objectNames(store, 'gatewayclasses.gateway.networking.k8s.io'))) return []
    return joinBilingual(
      bilingual(
        `kubefold does not model a controller for the GatewayClass "${name}", so its Gateways are not programmed. To add a generic controller and its class:`,
        `kubefold 没有模拟 GatewayClass "${name}" 的控制器，因此它的 Gateway 不会生效。要添加通用控制器和对应的类，请运行：`,
      ),
      `\n  ${install('gateway-controller')}`,
    )
  })

export const NO_METRICS: Bilingual = joinBilingual(
  bilingual(
    'kubefold does not model a preinstalled metrics-server, which "kubectl top" and autoscaling on CPU or memory need. To add it:',
    '这个集群没有预装 metrics-server，而 "kubectl top" 和基于 CPU 或内存的自动扩缩都需要它。要添加它，请运行：',
  ),
  `\n  ${install('metrics-server')}\n  ${PATCH_METRICS_SERVER}`,
)

export const lacksMetricsApi = (store: Store): boolean =>
  !getObject(store, 'apiservices.apiregistration.k8s.io', 'v1beta1.metrics.k8s.io')

const autoscalerNotes: NoteSource = (store) =>
  listObjects(store, 'horizontalpodautoscalers.autoscaling').length > 0 && lacksMetricsApi(store) ? [NO_METRICS] : []

const NO_ENFORCEMENT = joinBilingual(
  bilingual(
    'kubefold does not model NetworkPolicies without an agent that enforces them, and none is running, so all traffic is allowed. To add one:',
    'NetworkPolicy 需要由代理程序来执行。当前没有这样的代理在运行，因此所有流量都会被放行。要添加一个，请运行：',
  ),
  `\n  ${install('kube-network-policies')}`,
)

const policyNotes: NoteSource = (_store, world) => (hasUnenforcedPolicies(world) ? [NO_ENFORCEMENT] : [])

/** The custom resources that simulated controllers act on. */
const MODELLED_RESOURCES =
  /^(?:(?:gateways|gatewayclasses|httproutes|referencegrants)\.gateway\.networking\.k8s\.io|\w+\.snapshot\.storage\.k8s\.io|(?:ippools|blockaffinities)\.crd\.projectcalico\.org)$/

const operatorNotes: NoteSource = (store) =>
  listObjects(store, 'customresourcedefinitions.apiextensions.k8s.io')
    .map(({ metadata }) => metadata.name)
    .filter((name) => !MODELLED_RESOURCES.test(name) && listObjects(store, name).length > 0)
    .map((name) =>
      bilingual(
        `kubefold does not model an operator for ${name}. The objects are validated and stored.`,
        `kubefold 没有模拟 ${name} 的 Operator。这些对象只会被校验和存储。`,
      ),
    )

/** Kubernetes has no signer for the certificates of Pods. A real cluster gets one as an add-on. */
const signerNotes: NoteSource = (store) =>
  (listObjects(store, 'podcertificaterequests.certificates.k8s.io') as readonly PodCertificateRequest[])
    .filter(({ status }) => !status?.conditions?.length)
    .map(({ spec: { signerName } }) =>
      bilingual(
        `kubefold does not model a signer for ${signerName}, so a Pod with its podCertificate volume stays in ContainerCreating. "kubectl get podcertificaterequests" lists the requests that wait.`,
        `kubefold 没有模拟 ${signerName} 的签名者（signer），因此使用其 podCertificate 卷的 Pod 会保持 ContainerCreating。"kubectl get podcertificaterequests" 会列出等待中的请求。`,
      ),
    )

const settingNotes: NoteSource = (store) =>
  ['namespaces', 'pods', 'services', 'deployments.apps', INGRESSES]
    .flatMap((resource) => listObjects(store, resource))
    .flatMap(notesAbout)

/**
 * Repeats the Events in which a component says that kubefold lacks something, because few learners read Events. Two kinds are left out.
 * Failed pulls and starts have notes of their own in `image-notes.ts`, and kubectl has already warned about the fields of a Pod.
 */
const eventNotes: NoteSource = (store, { machines }) =>
  listObjects(store, 'events').flatMap(({ reason, message = '', involvedObject, source }) => {
    const raised = noticeQuotedIn(message, getSorted(machines, source?.host ?? '')?.notices)
    const notice = reason === 'NotModelled' ? message : raised && noticeSummary(raised)
    const isAboutFields = reason === 'NotModelled' && / model spec\./.test(message)
    if (!notice || isAboutFields || reason === 'Failed' || reason === 'BackOff') return []
    return bilingual(
      `${involvedObject.kind} Event ${reason}: ${notice}`,
      `${involvedObject.kind} 的事件 ${reason} 来自 kubefold 没有模拟的功能，事件的原文是：${notice}`,
    )
  })

const SOURCES: readonly NoteSource[] = [
  claimNotes,
  laptopObjectNotes,
  loadBalancerNotes,
  nodeNameNotes,
  ingressNotes,
  gatewayNotes,
  autoscalerNotes,
  policyNotes,
  operatorNotes,
  signerNotes,
  settingNotes,
  eventNotes,
]

export const objectNotes = (world: World): readonly Bilingual[] =>
  SOURCES.flatMap((source) => source(storeOf(world), world))
