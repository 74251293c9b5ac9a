/** Why a command gets no answer from the API server. */

import { code } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'

export type ApiServerCause =
  | { readonly type: 'command-etcd-error'; readonly error: string }
  | { readonly type: 'command-no-kubeconfig' }
  | { readonly type: 'command-server-unreachable'; readonly server: string }

export const API_SERVER_CAUSES: CauseDefinitions<ApiServerCause> = {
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
}
