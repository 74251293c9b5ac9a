/** What is wrong with a component of the control plane. The remedies are commands for the machine, and none deletes a file. */

import type { KubeconfigFault, KubeconfigMistake } from '../../../node/host/client-config.ts'
import { KNOWN_FLAGS } from '../../../node/programs/known-flags.ts'
import { getOwn } from '../../../std/own.ts'
import { similarName } from '../../../std/similar-name.ts'
import type { Problem, Proposal } from '../../remedies/proposal.ts'
import { code, fullCode, named } from '../../text/cause-text.ts'
import { restartDelayEn, restartDelayZh } from '../../text/places.ts'
import type { CauseDefinitions } from '../definition.ts'
import { type OnNode, onNode } from './machines.ts'

/** A component, such as `kube-scheduler`, on a control plane node. */
interface OfComponent extends OnNode {
  readonly component: string
}

interface InManifest extends OfComponent {
  readonly path: string
}

export type ControlPlaneCause =
  | { readonly type: 'component-down'; readonly component: string; readonly node: string | undefined }
  | (OfComponent & { readonly type: 'component-starting' })
  | (OfComponent & { readonly type: 'component-awaits-restart'; readonly file: string; readonly seconds: number })
  | (InManifest & { readonly type: 'static-pod-manifest-missing'; readonly foundAt: string | undefined })
  | (InManifest & { readonly type: 'static-pod-manifest-invalid'; readonly problem: string })
  | (InManifest & { readonly type: 'component-unknown-flag'; readonly flag: string })
  | (InManifest & { readonly type: 'component-file-missing'; readonly flag: string; readonly file: string })
  | (InManifest & { readonly type: 'component-fails'; readonly error: string })
  | (InManifest & { readonly type: 'wrong-etcd-address'; readonly servers: string; readonly listening: string })
  | (OnNode &
      KubeconfigFault & { readonly type: 'kubeconfig-mistake'; readonly program: string; readonly file: string })
  | (OfComponent & { readonly type: 'component-kubeconfig-unusable'; readonly file: string })
  | (OnNode & { readonly type: 'control-plane-certificate-expired'; readonly file: string })
  | { readonly type: 'etcd-without-quorum'; readonly running: number; readonly members: number }
  | { readonly type: 'etcd-out-of-space' }

const KUBECONFIG_MISTAKES_EN: Readonly<Record<KubeconfigMistake, string>> = {
  invalid: 'cannot be loaded',
  'no-context': 'has no `current-context` that names one of its contexts',
  'no-cluster': 'has no cluster with a `server` for its current context',
  'no-credentials': 'has no user with a client certificate for its current context',
  'rejected-credentials': 'has credentials that the API server does not accept',
  'other-user': 'has the credentials of a user who lacks the permissions of this component',
  'untrusted-server': "does not have the CA that signed the API server's certificate",
  'wrong-server': 'has the wrong `server`',
}

const KUBECONFIG_MISTAKES_ZH: typeof KUBECONFIG_MISTAKES_EN = {
  invalid: '无法加载',
  'no-context': '的 `current-context` 没有指向其中的任何上下文',
  'no-cluster': '的当前上下文没有对应的、带 `server` 的集群',
  'no-credentials': '的当前上下文没有对应的、带客户端证书的用户',
  'rejected-credentials': '中的凭据不被 API 服务器接受',
  'other-user': '中的凭据属于另一个用户，该用户没有这个组件所需的权限',
  'untrusted-server': '中没有签发 API 服务器证书的 CA',
  'wrong-server': '中的 `server` 不正确',
}

/** Text that means nothing to sed, apart from dots, which also match themselves. */
const PLAIN = /^[\w:/=.,-]+$/

const replaceIn = (problem: Problem, file: string, old: string, text: string): readonly Proposal[] =>
  PLAIN.test(old + text) ? onNode(problem, ['sed', '-i', `s#${old}#${text}#`, file]) : []

export const CONTROL_PLANE_CAUSES: CauseDefinitions<ControlPlaneCause> = {
  'component-down': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node }) => ({
      statement: `${code(component)} is not running${node ? ` on ${code(node)}` : ''}.`,
    }),
    'zh-cn': ({ component, node }) => ({
      statement: `${node ? `${code(node)} 上的 ` : ''}${code(component)} 没有运行。`,
    }),
  },
  'component-starting': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node }) => ({
      statement: `${code(component)} is starting on ${code(node)}.`,
    }),
    'zh-cn': ({ component, node }) => ({
      statement: `${code(node)} 上的 ${code(component)} 正在启动。`,
    }),
    isTransient: true,
  },
  'component-awaits-restart': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node, file, seconds }) => ({
      statement: `${code(component)} on ${code(node)} last failed before ${code(file)} was written, so the problem may be solved already. ${restartDelayEn(seconds)}`,
    }),
    'zh-cn': ({ component, node, file, seconds }) => ({
      statement: `${code(node)} 上的 ${code(component)} 上次失败是在写入 ${code(file)} 之前，所以问题可能已经解决。${restartDelayZh(seconds)}`,
    }),
    isTransient: true,
  },
  'static-pod-manifest-missing': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node, path, foundAt }) => ({
      statement: `The kubelet on ${code(node)} does not run ${code(component)}, because there is no static Pod manifest at ${code(path)}.`,
      fix: foundAt
        ? `There is a copy at ${code(foundAt)}. Move it to ${code(path)}, or correct \`staticPodPath\` of the kubelet.`
        : 'Restore the manifest, or write it again with `kubeadm init phase`.',
    }),
    'zh-cn': ({ component, node, path, foundAt }) => ({
      statement: `${code(node)} 上的 kubelet 没有运行 ${code(component)}，因为 ${code(path)} 处没有静态 Pod 清单。`,
      fix: foundAt
        ? `${code(foundAt)} 处有一份副本。把它移到 ${code(path)}，或改正 kubelet 的 \`staticPodPath\`。`
        : '恢复该清单，或用 `kubeadm init phase` 重新生成。',
    }),
    remedies: (problem) => {
      const { foundAt, path } = problem.cause
      return foundAt ? onNode(problem, ['mv', foundAt, path]) : []
    },
  },
  'static-pod-manifest-invalid': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node, path, problem }) => ({
      statement: `The kubelet on ${code(node)} does not run ${code(component)}, because its static Pod manifest is invalid: ${code(problem)}.`,
      fix: `Correct ${code(path)} on ${code(node)}. The kubelet then starts the Pod by itself.`,
    }),
    'zh-cn': ({ component, node, path, problem }) => ({
      statement: `${code(node)} 上的 kubelet 没有运行 ${code(component)}，因为它的静态 Pod 清单无效：${code(problem)}。`,
      fix: `改正 ${code(node)} 上的 ${code(path)}，kubelet 随后会自动启动该 Pod。`,
    }),
  },
  'component-unknown-flag': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node, path, flag }) => ({
      statement: `${code(component)} on ${code(node)} exits at startup, because it does not know the flag ${code(`--${flag}`)}.`,
      fix: `Correct or remove the flag in ${code(path)} on ${code(node)}.`,
    }),
    'zh-cn': ({ component, node, path, flag }) => ({
      statement: `${code(node)} 上的 ${code(component)} 不认识参数 ${code(`--${flag}`)}，一启动就退出。`,
      fix: `在 ${code(node)} 的 ${code(path)} 中改正或删除该参数。`,
    }),
    remedies: (problem) => {
      const { component, path } = problem.cause
      const flag = problem.cause.flag.replace(/^-+/, '')
      const meant = similarName(flag, (getOwn(KNOWN_FLAGS, component) ?? '').split(/\s+/))
      if (meant) return replaceIn(problem, path, `--${flag}=`, `--${meant}=`)
      return /^[\w-]+$/.test(flag) ? onNode(problem, ['sed', '-i', `/- --${flag}=/d`, path]) : []
    },
  },
  'component-file-missing': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node, path, flag, file }) => ({
      statement: `${code(component)} on ${code(node)} exits at startup, because its container has no file ${code(file)}, which ${code(flag)} names.`,
      fix: `Correct the flag in ${code(path)} on ${code(node)}. If the file exists on the node, mount it there with a \`hostPath\` volume.`,
    }),
    'zh-cn': ({ component, node, path, flag, file }) => ({
      statement: `${code(node)} 上的 ${code(component)} 一启动就退出，因为它的容器中没有 ${code(flag)} 指定的文件 ${code(file)}。`,
      fix: `在 ${code(node)} 的 ${code(path)} 中改正该参数。如果节点上有这个文件，用 \`hostPath\` 卷把它挂载进去。`,
    }),
  },
  'component-fails': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node, path, error }) => ({
      statement: `${code(component)} on ${code(node)} fails with ${code(error)}.`,
      fix: `Look in ${code(path)} on ${code(node)} for the setting that the error names.`,
    }),
    'zh-cn': ({ component, node, path, error }) => ({
      statement: `${code(node)} 上的 ${code(component)} 运行失败：${code(error)}。`,
      fix: `在 ${code(node)} 的 ${code(path)} 中查找错误信息提到的设置。`,
    }),
  },
  'wrong-etcd-address': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ node, path, servers, listening }) => ({
      statement: `The API server on ${code(node)} looks for etcd at ${code(servers)}, but etcd serves clients at ${code(listening)}.`,
      fix: `In ${code(path)} on ${code(node)}, set \`--etcd-servers\` to ${code(listening.split(',')[0]!)}.`,
    }),
    'zh-cn': ({ node, path, servers, listening }) => ({
      statement: `${code(node)} 上的 API 服务器到 ${code(servers)} 连接 etcd，但 etcd 在 ${code(listening)} 为客户端提供服务。`,
      fix: `在 ${code(node)} 的 ${code(path)} 中把 \`--etcd-servers\` 设为 ${code(listening.split(',')[0]!)}。`,
    }),
    remedies: (problem) => {
      const { path, servers, listening } = problem.cause
      return replaceIn(problem, path, `--etcd-servers=${servers}`, `--etcd-servers=${listening.split(',')[0]}`)
    },
  },
  'kubeconfig-mistake': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ program, node, file, mistake, error }) => ({
      statement: `The kubeconfig ${code(file)} of ${code(program)} on ${code(node)} ${KUBECONFIG_MISTAKES_EN[mistake]}: ${code(error)}.`,
      fix: `Correct the file, or have \`kubeadm kubeconfig user\` print a new one on a control plane node. Then restart ${code(program)}, which reads the file only at startup.`,
    }),
    'zh-cn': ({ program, node, file, mistake, error }) => ({
      statement: `${code(node)} 上 ${code(program)} 的 kubeconfig ${code(file)} ${KUBECONFIG_MISTAKES_ZH[mistake]}：${code(error)}。`,
      fix: `改正这个文件，或在控制平面节点上用 \`kubeadm kubeconfig user\` 生成一份新的。然后重启 ${code(program)}，它只在启动时读取该文件。`,
    }),
  },
  'component-kubeconfig-unusable': {
    lesson: 'troubleshooting/broken-control-plane',
    en: ({ component, node, file }) => ({
      statement: `${code(component)} on ${code(node)} cannot use the API server with the kubeconfig ${code(file)}, as it was when the process started.`,
      fix: `Check the server address and the certificate in the file, then restart ${code(component)}, which reads the file only at startup.`,
    }),
    'zh-cn': ({ component, node, file }) => ({
      statement: `${code(node)} 上的 ${code(component)} 无法用启动时读取的 kubeconfig ${code(file)} 访问 API 服务器。`,
      fix: `检查文件中的服务器地址和证书，然后重启 ${code(component)}，它只在启动时读取该文件。`,
    }),
  },
  'control-plane-certificate-expired': {
    lesson: 'security/certificates',
    en: ({ node, file }) => ({
      statement: `The certificate in ${code(file)} on ${code(node)} has expired.`,
      fix: `Run ${fullCode(`ssh ${node} kubeadm certs renew all`)}, restart the static Pods of the control plane, and copy the new \`admin.conf\` to your kubeconfig.`,
    }),
    'zh-cn': ({ node, file }) => ({
      statement: `${code(node)} 上 ${code(file)} 中的证书已过期。`,
      fix: `运行 ${fullCode(`ssh ${node} kubeadm certs renew all`)}，重启控制平面的静态 Pod，再把新的 \`admin.conf\` 复制为你的 kubeconfig。`,
    }),
  },
  'etcd-without-quorum': {
    lesson: 'control-plane/log-and-majority',
    en: ({ running, members }) => ({
      statement: `etcd has no quorum: ${running * 2 > members ? `no majority of its ${members} members can reach each other` : `it needs a majority of its ${members} members, and has ${running} running`}.`,
      fix: 'Bring members back, or the links between them, until a majority is connected.',
    }),
    'zh-cn': ({ running, members }) => ({
      statement: `etcd 没有达到法定人数（quorum）：${running * 2 > members ? `${members} 个成员中没有能互相通信的多数派` : `它需要 ${members} 个成员中的多数，但只有 ${running} 个在运行`}。`,
      fix: '恢复成员或成员之间的链路，直到多数成员互相连通。',
    }),
  },
  'etcd-out-of-space': {
    lesson: 'control-plane/etcd-in-operation',
    en: (_, { object }) => ({
      statement: `The etcd database on ${named(object!)} has exceeded its quota, and the NOSPACE alarm blocks writes.`,
      fix: 'Delete what is not needed, then run `etcdctl compact`, `etcdctl defrag` and `etcdctl alarm disarm`.',
    }),
    'zh-cn': (_, { object }) => ({
      statement: `${named(object!)} 上的 etcd 数据库超出了配额，NOSPACE 告警阻止了写入。`,
      fix: '删除不需要的数据，然后运行 `etcdctl compact`、`etcdctl defrag` 和 `etcdctl alarm disarm`。',
    }),
  },
}
