/** The texts of the causes in Ingresses, Gateways and routes. */

import { BACKEND_PROTOCOL_ANNOTATION } from '../../../api/well-known-names.ts'
import { ANNOTATION_PREFIX } from '../../../controllers/ingress/settings.ts'
import type { RoutingCause } from '../../model/causes/requests.ts'
import { type CauseTexts, code } from '../cause-text.ts'
import { nearEn, nearZh } from '../near-object.ts'
import { listEn, listZh } from '../places.ts'

const REWRITE_TARGET = 'nginx.ingress.kubernetes.io/rewrite-target'

export const ROUTING_TEXTS: CauseTexts<RoutingCause> = {
  'routed-to-service': {
    lesson: 'networking/ingress',
    en: ({ kind, name, service }) => ({
      statement: `${kind} ${code(name)} sends requests to Service ${code(service)}.`,
    }),
    'zh-cn': ({ kind, name, service }) => ({
      statement: `${kind} ${code(name)} 把请求发给 Service ${code(service)}。`,
    }),
  },
  'route-backend-missing': {
    lesson: 'networking/ingress',
    en: ({ kind, name, service, namespace, services, near }, { object }) => ({
      statement: `${kind} ${code(name)} sends requests to Service ${code(service)}, which does not exist in namespace ${code(namespace)}.${nearEn(near)}`,
      fix:
        near?.type === 'other-namespace' && namespace === object?.namespace
          ? `Create the ${kind} in namespace ${code(near.namespace!)}, beside its Service, and remove the rule from this one.`
          : `Create this Service${services.length > 0 ? `, or name an existing one: ${listEn(services)}` : ''}.`,
    }),
    'zh-cn': ({ kind, name, service, namespace, services, near }, { object }) => ({
      statement: `${kind} ${code(name)} 把请求发给 Service ${code(service)}，但命名空间 ${code(namespace)} 中没有它。${nearZh(near)}`,
      fix:
        near?.type === 'other-namespace' && namespace === object?.namespace
          ? `在 Service 所在的命名空间 ${code(near.namespace!)} 中创建该 ${kind}，并从现在这个中删除该规则。`
          : `创建该 Service${services.length > 0 ? `，或改用现有的：${listZh(services)}` : ''}。`,
    }),
  },
  'route-backend-port-unknown': {
    lesson: 'networking/ingress',
    en: ({ kind, name, port, service, ports }) => ({
      statement: `${kind} ${code(name)} sends requests to port ${code(port)} of Service ${code(service)}, whose ports are: ${listEn(ports) || 'none'}.`,
      fix: 'Name a `port` of the Service, not its `targetPort`.',
    }),
    'zh-cn': ({ kind, name, service, port, ports }) => ({
      statement: `${kind} ${code(name)} 把请求发给 Service ${code(service)} 的端口 ${code(port)}，但它的端口是：${listZh(ports) || '无'}。`,
      fix: '填写 Service 的 `port`，而不是 `targetPort`。',
    }),
  },
  'route-class-unknown': {
    lesson: 'networking/ingress',
    en: ({ kind, name, className, classes }) => ({
      statement: `No controller serves ${kind} ${code(name)}, because ${className ? `its class ${code(className)} does not exist` : 'it names no class'}.`,
      fix: `Name an existing class: ${listEn(classes) || 'none'}.`,
    }),
    'zh-cn': ({ kind, name, className, classes }) => ({
      statement: `没有控制器处理 ${kind} ${code(name)}，因为${className ? `它的类 ${code(className)} 不存在` : '它没有指定类'}。`,
      fix: `指定现有的类：${listZh(classes) || '无'}。`,
    }),
  },
  'route-controller-missing': {
    lesson: 'networking/ingress',
    en: ({ kind, name }) => ({
      statement: `${kind} ${code(name)} has no effect, because no controller for it is installed.`,
      fix: 'Install a controller, and name its class.',
    }),
    'zh-cn': ({ kind, name }) => ({
      statement: `${kind} ${code(name)} 不起作用，因为没有安装相应的控制器。`,
      fix: '安装控制器，并指定它的类。',
    }),
  },
  'route-controller-down': {
    lesson: 'networking/ingress',
    en: ({ kind, name }) => ({
      statement: `The controller or proxy that serves ${kind} ${code(name)} has no ready Pod.`,
      fix: 'Get one of its Pods running.',
    }),
    'zh-cn': ({ kind, name }) => ({
      statement: `处理 ${kind} ${code(name)} 的控制器或代理没有就绪的 Pod。`,
      fix: '让它的 Pod 运行起来。',
    }),
  },
  'route-certificate-missing': {
    lesson: 'networking/ingress',
    en: ({ kind, name, secret, namespace, near }) => ({
      statement: `${kind} ${code(name)} takes its certificate from Secret ${code(secret)}, but namespace ${code(namespace)} has no such Secret with a certificate.${nearEn(near)}`,
      fix: `Correct the name, or create the Secret in namespace ${code(namespace)} with \`kubectl create secret tls\`.`,
    }),
    'zh-cn': ({ kind, name, secret, namespace, near }) => ({
      statement: `${kind} ${code(name)} 从 Secret ${code(secret)} 读取证书，但命名空间 ${code(namespace)} 中没有含证书的同名 Secret。${nearZh(near)}`,
      fix: `改正名称，或用 \`kubectl create secret tls\` 在命名空间 ${code(namespace)} 中创建它。`,
    }),
  },
  'route-reference-not-granted': {
    lesson: 'networking/gateway-api',
    en: ({ kind, name, targetKind, target, namespace }) => ({
      statement: `${kind} ${code(name)} refers to ${targetKind} ${code(target)} in namespace ${code(namespace)}, and no ReferenceGrant there allows it.`,
      fix: `If the owners of namespace ${code(namespace)} agree, create a ReferenceGrant there. It applies to every ${kind} of the referring namespace, so name only ${code(target)} in its ${code('to')}.`,
    }),
    'zh-cn': ({ kind, name, namespace, targetKind, target }) => ({
      statement: `${kind} ${code(name)} 引用了命名空间 ${code(namespace)} 中的 ${targetKind} ${code(target)}，但那里没有 ReferenceGrant 允许这样做。`,
      fix: `如果命名空间 ${code(namespace)} 的所有者同意，请在其中创建 ReferenceGrant。它对引用方命名空间中的每个 ${kind} 都生效，因此请在 ${code('to')} 中只写 ${code(target)}。`,
    }),
  },
  'route-host-unknown': {
    lesson: 'networking/ingress',
    en: ({ host, hosts }) => ({
      statement: `No routing rule matches the host ${code(host)}; there are rules for: ${listEn(hosts) || 'none'}.`,
      fix: 'Send the right `Host` header, or correct the host of the rule.',
    }),
    'zh-cn': ({ host, hosts }) => ({
      statement: `没有针对主机 ${code(host)} 的路由规则；现有规则的主机是：${listZh(hosts) || '无'}。`,
      fix: '发送正确的 `Host` 头，或改正规则的主机。',
    }),
  },
  'route-path-unknown': {
    lesson: 'networking/ingress',
    en: ({ kind, name, path, paths }) => ({
      statement: `No rule of ${kind} ${code(name)} matches the request for ${code(path)}; its paths are: ${listEn(paths) || 'none'}.`,
      fix: 'Request one of these paths, or change what the rule matches. An `Exact` path matches nothing below it, and `*` is no wildcard in an `Exact` or `Prefix` path.',
    }),
    'zh-cn': ({ kind, name, path, paths }) => ({
      statement: `${kind} ${code(name)} 没有规则匹配对 ${code(path)} 的请求；它的路径是：${listZh(paths) || '无'}。`,
      fix: '请求其中一个路径，或修改规则的匹配条件。`Exact` 路径不匹配其下级路径；在 `Exact` 和 `Prefix` 路径中，`*` 不是通配符。',
    }),
  },
  'route-wrong-backend-protocol': {
    lesson: 'networking/ingress',
    en: ({ kind, name, served }) => ({
      statement: `${kind} ${code(name)} does not use ${served} for the connection to its backend, whichever scheme the client uses.`,
      fix:
        kind === 'Ingress'
          ? `Set the annotation ${code(BACKEND_PROTOCOL_ANNOTATION)} to ${code(served)}.`
          : 'Send the requests to a port that serves plain HTTP. On a real cluster, you can add a BackendTLSPolicy instead.',
    }),
    'zh-cn': ({ kind, name, served }) => ({
      statement: `无论客户端使用哪种协议，${kind} ${code(name)} 连接后端时都不使用 ${served}。`,
      fix:
        kind === 'Ingress'
          ? `请把注解 ${code(BACKEND_PROTOCOL_ANNOTATION)} 设为 ${code(served)}。`
          : '请把请求发往提供明文 HTTP 的端口。在真实集群中，也可以添加 BackendTLSPolicy。',
    }),
  },
  'ingress-body-too-large': {
    lesson: 'networking/ingress',
    en: ({ name, limit }) => ({
      statement: `The Ingress controller answers with 413, because the request's body is larger than the \`proxy-body-size\` of Ingress ${code(name)}, which is ${code(limit)}.`,
      fix: `Set the annotation \`${ANNOTATION_PREFIX}proxy-body-size\` to a larger size.`,
    }),
    'zh-cn': ({ name, limit }) => ({
      statement: `请求体超过了 Ingress ${code(name)} 的 \`proxy-body-size\`（${code(limit)}），因此 Ingress 控制器返回 413。`,
      fix: `请把注解 \`${ANNOTATION_PREFIX}proxy-body-size\` 设为更大的值。`,
    }),
  },
  'ingress-source-refused': {
    lesson: 'networking/ingress',
    en: ({ name, ranges }) => ({
      statement: `The Ingress controller answers with 403, because Ingress ${code(name)} does not admit the client's address: ${listEn(ranges)}.`,
      fix: "If this client should have access, change the ranges. The controller sees a node's address in place of the client's, unless its Service has `externalTrafficPolicy: Local`.",
    }),
    'zh-cn': ({ name, ranges }) => ({
      statement: `Ingress ${code(name)} 不允许这个客户端的地址访问，因此 Ingress 控制器返回 403：${listZh(ranges)}。`,
      fix: '如果这个客户端应当能够访问，请修改地址范围。除非控制器的 Service 设置了 `externalTrafficPolicy: Local`，否则控制器看到的是节点的地址，而不是客户端的地址。',
    }),
  },
  'ingress-password-required': {
    lesson: 'networking/ingress',
    en: ({ name, secret }) => ({
      statement: `The Ingress controller answers with 401, because Ingress ${code(name)} requires a user name and a password from Secret ${code(secret)}.`,
      fix: 'Send them with `curl -u USER:PASSWORD`. The Secret must have the hash of the password, as `htpasswd` writes it.',
    }),
    'zh-cn': ({ name, secret }) => ({
      statement: `Ingress ${code(name)} 要求提供 Secret ${code(secret)} 中的用户名和密码，因此 Ingress 控制器返回 401。`,
      fix: '请用 `curl -u USER:PASSWORD` 发送它们。Secret 中必须是密码的哈希值，格式与 `htpasswd` 的输出相同。',
    }),
  },
  'ingress-auth-secret-unusable': {
    lesson: 'networking/ingress',
    en: ({ name, error }) => ({
      statement: `The Ingress controller answers with 503, because it cannot read the passwords for Ingress ${code(name)}: ${code(error)}.`,
      fix: `Set the annotation \`${ANNOTATION_PREFIX}auth-secret\` to a Secret in the same namespace that has an htpasswd file under the key \`auth\`.`,
    }),
    'zh-cn': ({ name, error }) => ({
      statement: `Ingress 控制器无法读取 Ingress ${code(name)} 的密码，因此返回 503：${code(error)}。`,
      fix: `请让注解 \`${ANNOTATION_PREFIX}auth-secret\` 指向同一命名空间中的 Secret，其键 \`auth\` 的值应当是 htpasswd 文件。`,
    }),
  },
  'route-path-not-served': {
    lesson: 'networking/ingress',
    en: ({ kind, name, path, sent, served }) => ({
      statement: `${kind} ${code(name)} forwards ${code(path)} as ${code(sent)}, which the backend does not have, although it serves ${code(served)}.`,
      fix:
        kind === 'Ingress'
          ? `Set the annotation ${code(REWRITE_TARGET)} so that the backend receives ${code(served)}. Its value replaces the whole path; a capture group such as \`$2\` keeps a part of it.`
          : `Set the \`URLRewrite\` filter of the rule so that the backend receives ${code(served)}.`,
    }),
    'zh-cn': ({ kind, name, path, sent, served }) => ({
      statement: `${kind} ${code(name)} 把 ${code(path)} 转发为 ${code(sent)}，后端没有这个路径，但提供 ${code(served)}。`,
      fix:
        kind === 'Ingress'
          ? `设置注解 ${code(REWRITE_TARGET)}，使后端收到 ${code(served)}。它的值会替换整个路径；用 \`$2\` 这样的捕获组可以保留其中一部分。`
          : `设置该规则的 \`URLRewrite\` 过滤器，使后端收到 ${code(served)}。`,
    }),
  },
  'route-parent-missing': {
    lesson: 'networking/gateway-api',
    en: ({ route, gateway, namespace, gateways }) => ({
      statement: `HTTPRoute ${code(route)} names Gateway ${code(gateway)}, which does not exist in namespace ${code(namespace)}.`,
      fix: `Correct the name and the namespace in \`parentRefs\`. The Gateways are: ${listEn(gateways) || 'none'}.`,
    }),
    'zh-cn': ({ route, gateway, namespace, gateways }) => ({
      statement: `HTTPRoute ${code(route)} 指定的 Gateway ${code(gateway)} 在命名空间 ${code(namespace)} 中不存在。`,
      fix: `改正 \`parentRefs\` 中的名称和命名空间。现有的 Gateway：${listZh(gateways) || '无'}。`,
    }),
  },
  'route-listener-unknown': {
    lesson: 'networking/gateway-api',
    en: ({ route, gateway, listeners }) => ({
      statement: `HTTPRoute ${code(route)} names a listener that Gateway ${code(gateway)} does not have; it has: ${listEn(listeners) || 'none'}.`,
      fix: 'Correct `sectionName` or `port` in `parentRefs`.',
    }),
    'zh-cn': ({ route, gateway, listeners }) => ({
      statement: `HTTPRoute ${code(route)} 指定了 Gateway ${code(gateway)} 没有的监听器；现有的是：${listZh(listeners) || '无'}。`,
      fix: '改正 `parentRefs` 中的 `sectionName` 或 `port`。',
    }),
  },
  'route-namespace-not-allowed': {
    lesson: 'networking/gateway-api',
    en: ({ gateway, route, namespace }) => ({
      statement: `Gateway ${code(gateway)} does not allow HTTPRoute ${code(route)} from namespace ${code(namespace)}.`,
      fix: 'If that namespace is meant to use the Gateway, select it in `allowedRoutes` of the listener. Every route in it can then receive traffic from the listener.',
    }),
    'zh-cn': ({ gateway, namespace, route }) => ({
      statement: `Gateway ${code(gateway)} 不允许来自命名空间 ${code(namespace)} 的 HTTPRoute ${code(route)}。`,
      fix: '如果该命名空间本应使用此 Gateway，请在监听器的 `allowedRoutes` 中选中它。此后其中的每个路由都能接收该监听器的流量。',
    }),
  },
  'route-hostname-not-allowed': {
    lesson: 'networking/gateway-api',
    en: ({ route, gateway, hostnames }) => ({
      statement: `No hostname of HTTPRoute ${code(route)} matches the listeners of Gateway ${code(gateway)}: ${listEn(hostnames) || 'none'}.`,
      fix: 'Correct the hostnames of the route or of the listener.',
    }),
    'zh-cn': ({ route, gateway, hostnames }) => ({
      statement: `HTTPRoute ${code(route)} 的主机名都不匹配 Gateway ${code(gateway)} 的监听器：${listZh(hostnames) || '无'}。`,
      fix: '改正路由或监听器的主机名。',
    }),
  },
  'route-condition-false': {
    lesson: 'networking/gateway-api',
    en: ({ kind, name, reason, message }) => ({
      statement: `The controller rejects a setting of ${kind} ${code(name)} with the reason ${code(reason)}: ${code(message)}.`,
    }),
    'zh-cn': ({ reason, kind, name, message }) => ({
      statement: `控制器以原因 ${code(reason)} 拒绝了 ${kind} ${code(name)} 的一项设置：${code(message)}。`,
    }),
  },
}
