/** Why a program does not reach another program, or does not get what it asks the API server for. */

import { podTemplatePathOf } from '../../../api/pod-template.ts'
import type { CauseOf } from '../../model/cause.ts'
import { editedWorkload } from '../../refusals/sender.ts'
import type { Problem, Proposal } from '../../remedies/proposal.ts'
import { replacingHost } from '../../remedies/replace-host.ts'
import { rewriteSetting } from '../../remedies/settings.ts'
import { configuredNamesIn } from '../../requests/configured-names.ts'
import { withoutRole } from '../../requests/meant-service.ts'
import { code, named } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'
import { type InContainer, list, place } from './phrases.ts'

export type ApplicationConnectionCause =
  | (InContainer & { readonly type: 'app-connection-fails'; readonly address: string })
  | (InContainer & { readonly type: 'app-api-request-refused' })
  | (InContainer & { readonly type: 'app-object-not-found'; readonly kind: string; readonly name: string })
  | (InContainer & { readonly type: 'app-nslookup-short-name'; readonly host: string; readonly fullName: string })
  | (InContainer & { readonly type: 'app-kubelet-certificate' })
  | (InContainer & { readonly type: 'app-localhost-is-own-pod'; readonly service: string; readonly port: number })
  | (InContainer & { readonly type: 'app-host-is-container'; readonly host: string })
  | (InContainer & { readonly type: 'app-token-not-mounted' })
  | (InContainer & {
      readonly type: 'app-unknown-host'
      readonly host: string
      readonly services: readonly string[]
      readonly meant?: string
    })
  /** `path` is a file that defines the object, and `ttl` the `ttlSecondsAfterFinished` that has expired. */
  | ({ readonly kind: string; readonly name: string } & (
      | { readonly type: 'app-object-only-in-file'; readonly path: string }
      | { readonly type: 'app-object-deleted'; readonly path?: string; readonly ttl?: number }
    ))

/**
 * Proposes other hosts for the setting that has the unknown one. After its value in an earlier revision come the Service that the detector
 * thinks was meant, and then the Services whose names are part of the host.
 */
function correctHost(problem: Problem<CauseOf<'app-unknown-host'>>): readonly Proposal[] {
  const { host, meant, services } = problem.cause
  const [name = ''] = host.split('.')
  const used = configuredNamesIn(problem.world, problem.object?.namespace ?? '')
  // The Service `api` is proposed for the host `api-svc`. For `backend-api`, it is proposed only if no setting names `api` already.
  const related = services
    .filter((other) => name.split('-').includes(other) || name.startsWith(`${other}-`))
    .filter((other) => withoutRole(name) === other || !used.has(other))
  // Keeps the domain of the host, as in `api.shop.svc.cluster.local`. Some clients, such as the nslookup of BusyBox, need the full name.
  const withSuffix = (other: string): string => [other, ...host.split('.').slice(other.split('.').length)].join('.')
  const names = [...(meant ? [meant] : []), ...related.flatMap((other) => [withSuffix(other), other])]
  return rewriteSetting(
    problem,
    names.map((other) => replacingHost([host], other)),
  )
}

export const APPLICATION_CONNECTION_CAUSES: CauseDefinitions<ApplicationConnectionCause> = {
  'app-connection-fails': {
    lesson: 'troubleshooting/broken-paths',
    en: ({ container, address }, link) => ({
      statement: `Container ${code(container)} of ${place(link)} cannot connect to ${code(address)}.`,
    }),
    'zh-cn': ({ container, address }, link) => ({
      statement: `${place(link)} 的容器 ${code(container)} 无法连接 ${code(address)}。`,
    }),
  },
  'app-api-request-refused': {
    lesson: 'security/rbac',
    en: ({ container }, link) => ({
      statement: `The API server refused a request from container ${code(container)} of ${place(link)}.`,
    }),
    'zh-cn': ({ container }, link) => ({
      statement: `API 服务器拒绝了 ${place(link)} 的容器 ${code(container)} 发出的请求。`,
    }),
  },
  'app-object-not-found': {
    lesson: 'troubleshooting/broken-workloads',
    en: (cause, link) => ({
      statement: `Container ${code(cause.container)} of ${place(link)} logs that ${named(cause)} was not found.`,
    }),
    'zh-cn': (cause, link) => ({
      statement: `${place(link)} 的容器 ${code(cause.container)} 在日志中报告找不到 ${named(cause)}。`,
    }),
  },
  'app-object-only-in-file': {
    lesson: 'troubleshooting/broken-workloads',
    en: (cause) => ({
      statement: `${named(cause)} is defined in ${code(cause.path)}, but it is not in the cluster.`,
      fix: `Apply ${code(cause.path)} in the namespace in which the program looks for it.`,
    }),
    'zh-cn': (cause) => ({
      statement: `${code(cause.path)} 定义了 ${named(cause)}，但集群中没有这个对象。`,
      fix: `请在程序查找它的命名空间中应用 ${code(cause.path)}。`,
    }),
  },
  'app-object-deleted': {
    lesson: 'troubleshooting/broken-workloads',
    en: ({ ttl, path, ...object }) => ({
      statement: `${named(object)} existed, but it has been deleted.${ttl === undefined ? '' : ` It had ${code(`ttlSecondsAfterFinished: ${ttl}`)}, and Kubernetes deletes a finished Job after that many seconds.`}${path ? ` It is defined in ${code(path)}.` : ''}`,
      fix: `${ttl === undefined ? 'Create it again' : 'Remove `ttlSecondsAfterFinished` and create the Job again, which runs it once more'}, or change the program so that it does not need this object.`,
    }),
    'zh-cn': ({ ttl, path, ...object }) => ({
      statement: `${named(object)} 曾经存在，但已被删除。${ttl === undefined ? '' : `它设置了 ${code(`ttlSecondsAfterFinished: ${ttl}`)}，Job 结束后经过这么多秒，Kubernetes 就会删除它。`}${path ? `它定义在 ${code(path)} 中。` : ''}`,
      fix: `${ttl === undefined ? '请重新创建它' : '请删除 `ttlSecondsAfterFinished` 并重新创建该 Job（它会再运行一次）'}，或修改程序，使其不再依赖这个对象。`,
    }),
  },
  'app-nslookup-short-name': {
    lesson: 'networking/dns',
    en: ({ container, host, fullName }, link) => ({
      statement: `Container ${code(container)} of ${place(link)} waits until ${code(`nslookup ${host}`)} succeeds. The Service exists, but the \`nslookup\` of BusyBox tries the name in every search domain, and fails if one of them does not have it.`,
      fix: `Look up the full name ${code(fullName)}.`,
    }),
    'zh-cn': ({ container, host, fullName }, link) => ({
      statement: `${place(link)} 的容器 ${code(container)} 在等待 ${code(`nslookup ${host}`)} 成功。该 Service 存在，但 BusyBox 的 \`nslookup\` 会在每个搜索域中查找该名称，只要有一个搜索域中没有它，就会失败。`,
      fix: `请查找完整名称 ${code(fullName)}。`,
    }),
  },
  'app-kubelet-certificate': {
    lesson: 'scheduling/autoscaling',
    en: ({ container }, link) => ({
      statement: `Container ${code(container)} gets no metrics from the kubelets, because it cannot verify their serving certificates.`,
      fix: `In a test cluster, add \`--kubelet-insecure-tls\` to the \`args\` in ${place(link)}, which turns the verification off. In production, give the kubelets certificates from the cluster's CA, with \`serverTLSBootstrap: true\`.`,
    }),
    'zh-cn': ({ container }, link) => ({
      statement: `容器 ${code(container)} 无法验证 kubelet 的服务证书，因此得不到指标。`,
      fix: `在测试集群中，可以在 ${place(link)} 的 \`args\` 中添加 \`--kubelet-insecure-tls\` 来关闭验证。在生产环境中，请用 \`serverTLSBootstrap: true\` 让 kubelet 使用集群 CA 签发的证书。`,
    }),
  },
  'app-localhost-is-own-pod': {
    lesson: 'networking/services',
    en: ({ container, service, port }, link) => ({
      statement: `Container ${code(container)} connects to port ${port} of \`localhost\`, which is its own Pod, and nothing listens there. Service ${code(service)} has that port.`,
      fix: `If that Service is meant, use the host ${code(service)} in ${place(link)}.`,
    }),
    'zh-cn': ({ container, service, port }, link) => ({
      statement: `容器 ${code(container)} 连接 \`localhost\` 的端口 ${port}，这是它自己所在的 Pod，其中没有程序监听该端口。Service ${code(service)} 有这个端口。`,
      fix: `如果要连接的是该 Service，请在 ${place(link)} 中使用主机名 ${code(service)}。`,
    }),
    remedies: (problem) =>
      rewriteSetting(problem, [replacingHost(['localhost', '127.0.0.1'], problem.cause.service, problem.cause.port)]),
  },
  'app-host-is-container': {
    lesson: 'pods/several-containers',
    en: ({ container, host }, link) => ({
      statement: `Container ${code(container)} uses the host ${code(host)}, which is another container of its Pod, but the name of a container does not resolve in DNS.`,
      fix: `The containers of a Pod share their network, so use \`127.0.0.1\` in ${place(link)}.`,
    }),
    'zh-cn': ({ container, host }, link) => ({
      statement: `容器 ${code(container)} 使用了主机名 ${code(host)}，这是同一 Pod 中的另一个容器，但容器的名称无法通过 DNS 解析。`,
      fix: `同一 Pod 中的容器共享网络，请在 ${place(link)} 中使用 \`127.0.0.1\`。`,
    }),
    remedies: (problem) => rewriteSetting(problem, [replacingHost([problem.cause.host], '127.0.0.1')]),
  },
  'app-token-not-mounted': {
    lesson: 'security/service-accounts',
    en: ({ container }, link) => ({
      statement: `Container ${code(container)} needs a ServiceAccount token to call the API server, but ${place(link)} turns off the mount of the token.`,
      fix: `Set \`automountServiceAccountToken: true\` in ${place(link)}. Only new Pods get the token. It gives their containers all permissions of the ServiceAccount, so do this only if the program is meant to use the API.`,
    }),
    'zh-cn': ({ container }, link) => ({
      statement: `容器 ${code(container)} 需要 ServiceAccount 令牌来访问 API 服务器，但 ${place(link)} 关闭了令牌的挂载。`,
      fix: `在 ${place(link)} 中设置 \`automountServiceAccountToken: true\`。只有新的 Pod 才会得到令牌。令牌会让其中的容器获得该 ServiceAccount 的全部权限，因此只有当程序本应使用 API 时才这样做。`,
    }),
    remedies: (problem) => {
      const { world, chain } = problem
      // The Pod template is changed, because its setting overrides that of the ServiceAccount, whose other Pods then still get no token.
      const pod = chain.findLast(({ object }) => object?.kind === 'Pod')?.object
      const target = pod ? editedWorkload(world, pod) : problem.object
      const template = target && podTemplatePathOf(target.kind)
      if (!target || !template) return []
      return [[{ type: 'set', target, path: [...template, 'spec', 'automountServiceAccountToken'], value: true }]]
    },
  },
  'app-unknown-host': {
    lesson: 'networking/dns',
    en: ({ container, host, services, meant }, link) => ({
      statement: `${place(link)} tells container ${code(container)} to use the host ${code(host)}, which does not lead to any Service.`,
      fix: `Correct the name in ${place(link)}${meant ? `, probably to ${code(meant)}` : ''}, or create the Service.${services.length > 0 ? ` The namespace of the Pod has ${list(services)}.` : ''}`,
    }),
    'zh-cn': ({ container, host, services, meant }, link) => ({
      statement: `${place(link)} 让容器 ${code(container)} 使用主机 ${code(host)}，但这个名字不指向任何 Service。`,
      fix: `更正 ${place(link)} 中的名称${meant ? `（很可能应为 ${code(meant)}）` : ''}，或者创建该 Service。${services.length > 0 ? `Pod 所在的命名空间中有 ${list(services)}。` : ''}`,
    }),
    remedies: correctHost,
    reporting: { rules: ['unknown-service-address'] },
  },
}
