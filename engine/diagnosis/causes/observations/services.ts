/** What is valid about a Service, and may still surprise. `diagnose` does not report these as problems. */

import { code, named } from '../../text/cause-text.ts'
import type { CauseDefinitions, Of } from '../definition.ts'
import { observation } from './observation.ts'

export type ServiceObservationCause =
  | Of<'observed-pod-without-port', { workload: { kind: string; name: string }; port: number }>
  | Of<'observed-no-external-address', { nodePort: number | undefined }>
  | Of<'observed-headless'>
  /** `headless` is the Service that selects the Pods. `exists` tells whether the Service that `serviceName` names exists. */
  | Of<'observed-wrong-service-name', { serviceName: string; exists: boolean; headless: string }>

export const SERVICE_OBSERVATION_CAUSES: CauseDefinitions<ServiceObservationCause> = {
  'observed-no-external-address': observation('networking/services', ({ it }, { nodePort }) =>
    nodePort
      ? {
          en: [
            `${it} has no external IP, because a NodePort Service is reached at the address of a node.`,
            `Use port ${nodePort} at an address that \`kubectl get nodes -o wide\` shows.`,
          ],
          'zh-cn': [
            `${it} 没有外部 IP，因为 NodePort 类型的 Service 通过节点地址访问。`,
            `使用 \`kubectl get nodes -o wide\` 所示地址的端口 ${nodePort}。`,
          ],
        }
      : {
          en: [
            `${it} has no external IP, because a ClusterIP Service can be reached only inside the cluster.`,
            'To reach it from outside, use `kubectl port-forward`, or change its `type` to `NodePort` or `LoadBalancer`. These types admit every client that can reach a node or the load balancer, so use them only for a Service that is meant for such clients.',
          ],
          'zh-cn': [
            `${it} 没有外部 IP，因为 ClusterIP 类型的 Service 只能在集群内部访问。`,
            '要从外部访问，使用 `kubectl port-forward`，或把 `type` 改为 `NodePort` 或 `LoadBalancer`。这两种类型会接受所有能访问节点或负载均衡器的客户端，因此只适用于本应对它们开放的 Service。',
          ],
        },
  ),
  'observed-headless': observation('networking/dns', ({ it }) => ({
    en: [
      `${it} is headless: it has no cluster IP, and its name resolves to the addresses of its endpoints.`,
      'For one stable address, create it again without `clusterIP: None`.',
    ],
    'zh-cn': [
      `${it} 是无头 Service：它没有集群 IP，其名称解析为各端点的地址。`,
      '如果需要一个固定地址，去掉 `clusterIP: None` 后重新创建。',
    ],
  })),
  'observed-pod-without-port': observation('networking/services', ({ it }, { workload, port }) => ({
    en: [
      `${it} also selects ${named(workload)}, which does not declare its target port ${code(port)}. Unless its program listens there, some connections fail.`,
      'Add a label to the selector that only the intended Pods have.',
    ],
    'zh-cn': [
      `${it} 还选中了 ${named(workload)}，而它没有声明目标端口 ${code(port)}。除非它的程序监听该端口，否则部分连接会失败。`,
      '请在选择算符中加入只有目标 Pod 才有的标签。',
    ],
  })),
  'observed-wrong-service-name': observation('workloads/statefulsets', ({ it }, { serviceName, exists, headless }) => ({
    en: [
      `The \`serviceName\` of ${it} names Service ${code(serviceName)}, which ${exists ? 'is not headless' : 'does not exist'}. The headless Service ${code(headless)} selects its Pods, but does not give them DNS names after their Pod names.`,
      `If the Pods need such names, set \`serviceName\` to ${code(headless)}. This field cannot be changed, so the StatefulSet and its Pods must be created again.`,
    ],
    'zh-cn': [
      `${it} 的 \`serviceName\` 指定的 Service ${code(serviceName)} ${exists ? '不是无头（headless）Service' : '不存在'}。无头 Service ${code(headless)} 选中了它的 Pod，但不会按 Pod 名称为它们提供 DNS 名称。`,
      `如果 Pod 需要这样的名称，请把 \`serviceName\` 设为 ${code(headless)}。该字段无法修改，因此必须重新创建 StatefulSet 及其 Pod。`,
    ],
  })),
}
