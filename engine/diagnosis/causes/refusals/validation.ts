/** Why the API server finds a field of an object invalid. */

import type { ObjectReference } from '../../model/subject.ts'
import { code, named } from '../../text/cause-text.ts'
import { deletionOf, POD_FILES_LOST } from '../../text/places.ts'
import type { CauseDefinitions } from '../definition.ts'

/** `target` is the kind and the name of what was sent. */
interface FieldProblem {
  readonly target: { readonly kind: string; readonly name: string }
  readonly path: string
}

export type ValidationCause =
  | (FieldProblem & { readonly type: 'field-required'; readonly detail: string })
  | (FieldProblem & {
      readonly type: 'field-unsupported'
      readonly value: string
      readonly supported: readonly string[]
    })
  | (FieldProblem & { readonly type: 'field-duplicate'; readonly value: string })
  | (FieldProblem & { readonly type: 'field-invalid'; readonly value?: string; readonly detail: string })
  | (FieldProblem & { readonly type: 'field-immutable' })
  /** The manifest is valid. `kept` is only in the live object, and clashes with it. */
  | (FieldProblem & { readonly type: 'field-kept-from-live-object'; readonly kept: string; readonly detail: string })
  | (FieldProblem & { readonly type: 'field-invalid-name'; readonly value: string; readonly suggestion?: string })
  | (FieldProblem & { readonly type: 'selector-not-in-template'; readonly selector?: string; readonly labels?: string })
  | (FieldProblem & { readonly type: 'mount-without-volume'; readonly volume: string })
  | (FieldProblem & {
      readonly type: 'request-above-limit'
      readonly resource: string
      readonly request: string
      readonly limit: string
    })
  | { readonly type: 'node-port-out-of-range'; readonly port: string; readonly range: string }
  | { readonly type: 'node-port-in-use'; readonly port: string; readonly holder?: string }
  | { readonly type: 'secret-not-base64'; readonly key?: string }
  | { readonly type: 'quantity-malformed'; readonly path?: string; readonly value?: string }
  | { readonly type: 'field-not-in-schema'; readonly path: string }

const QUANTITY_EXAMPLES = '`128Mi`, `1Gi`, `500m`, `2`'

/** What to write in a required field, by the end of its path. */
const REQUIRED_VALUES: readonly (readonly [path: string, en: string, zh: string])[] = [
  [
    'spec.selector',
    'Its `matchLabels` must repeat the labels of `spec.template.metadata.labels`.',
    '其 `matchLabels` 必须与 `spec.template.metadata.labels` 中的标签一致。',
  ],
  [
    '].image',
    'In a patch, use the name of an existing container, and leave out `--type merge`, which replaces the whole list.',
    '在补丁中，请使用已有容器的名称，并且不要使用会替换整个列表的 `--type merge`。',
  ],
  ['.pathType', '`Prefix` matches the path and everything below it.', '`Prefix` 匹配该路径及其下的所有路径。'],
  ['.accessModes', 'The usual value is `[ReadWriteOnce]`.', '常用的值是 `[ReadWriteOnce]`。'],
  ['.containers', 'Each item needs a `name` and an `image`.', '每一项都需要 `name` 和 `image`。'],
]

const requiredValue = (path: string) => REQUIRED_VALUES.find(([end]) => path.endsWith(end))

const inOtherCase = (value: string, supported: readonly string[]): string | undefined =>
  supported.find((one) => one.toLowerCase() === value.toLowerCase())

const isQuotedPort = (path: string, value = ''): boolean => /[pP]ort$/.test(path) && /^\d+$/.test(value)

const wantsToRunOnce = (path: string, value: string): boolean =>
  path.endsWith('template.spec.restartPolicy') && ['Never', 'OnFailure'].includes(value)

/** The path is `spec` if the field is not known. */
function statefulSetRecreation(path: string): { readonly en: string; readonly zh: string } {
  if (path === 'spec.selector')
    return {
      en: 'Keep the old selector, and the labels that it selects in the Pod template. To change it, delete only the StatefulSet with `kubectl delete --cascade=orphan`, and create it again with labels that never change. If the new selector does not match the old Pods, they are not adopted and you must delete them too, which interrupts the service. Their claims stay.',
      zh: '保留原来的选择算符，以及 Pod 模板中被它选中的标签。要修改它，请用 `kubectl delete --cascade=orphan` 只删除 StatefulSet，再用不会变化的标签重新创建。如果新的选择算符不匹配旧 Pod，它们不会被接管，必须一并删除，这会中断服务。它们的申领会保留。',
    }
  const notes: readonly (readonly [path: string, en: string, zh: string])[] = [
    [
      'spec',
      ' It adopts only the Pods that its selector matches: you must delete the others, which interrupts the service.',
      '它只接管与选择算符匹配的 Pod，其余的必须删除，这会中断服务。',
    ],
    [
      'spec.serviceName',
      ' A Pod gets its new DNS name only when it is replaced.',
      'Pod 只有在被替换后才会得到新的 DNS 名称。',
    ],
    [
      'spec.volumeClaimTemplates',
      ' Existing claims do not follow `volumeClaimTemplates`, so expand each of them yourself.',
      '已有的申领不会跟随 `volumeClaimTemplates` 变化，需要逐个自行扩容。',
    ],
  ]
  const shown = notes.filter(([field]) => field === path || (path === 'spec' && field === 'spec.volumeClaimTemplates'))
  return {
    en: `Keep the old value, or delete only the StatefulSet with ${code('kubectl delete --cascade=orphan')}, which leaves its Pods running, and create it again.${shown.map(([, en]) => en).join('')}`,
    zh: `保留原值，或用 ${code('kubectl delete --cascade=orphan')} 只删除 StatefulSet（Pod 会继续运行），然后重新创建。${shown.map(([, , zh]) => zh).join('')}`,
  }
}

/** How to change an immutable field. To delete some kinds loses data, or interrupts a service. */
function recreation(
  kind: string,
  path: string,
  object: ObjectReference | undefined,
): { readonly en: string; readonly zh: string } {
  const command = object ? { en: ` with ${deletionOf(object)}`, zh: `用 ${deletionOf(object)} ` } : { en: '', zh: '' }
  switch (kind) {
    case 'StatefulSet':
      return statefulSetRecreation(path)
    case 'PersistentVolumeClaim':
    case 'PersistentVolume':
      return {
        en: `Keep the old value, or create a new ${kind} under another name and copy the data. Deleting a claim or a volume can delete its data.`,
        zh: `保留原值，或用另一个名称新建 ${kind} 并复制数据。删除申领或卷可能会删除其数据。`,
      }
    case 'Job':
      return {
        en: `Delete the Job${command.en} and create it again, which runs it again. Its Pods and their logs are lost. In a Helm chart, make it a hook, or put the revision in its name.`,
        zh: `${command.zh}删除该 Job 后重新创建，它会再次运行。它的 Pod 及其日志会丢失。在 Helm chart 中，请把它设为钩子，或在名称中加入修订版本号。`,
      }
    case 'Deployment':
    case 'DaemonSet':
      return {
        en: `Keep the old value: in a selector, use only labels that never change. Otherwise delete the ${kind} and create it again, which interrupts its service.`,
        zh: `保留原值：选择算符中只应使用不会变化的标签。否则需要删除该 ${kind} 后重新创建，这会中断服务。`,
      }
    case 'Pod':
      return {
        en: `Keep the old value, or delete the Pod${command.en} and create it again. ${POD_FILES_LOST.en}`,
        zh: `保留原值，或${command.zh}删除该 Pod 后重新创建。${POD_FILES_LOST.zh}`,
      }
    default:
      return {
        en: `Keep the old value, or save a copy of the ${kind}, delete it and create it again. What your manifest lacks is lost, and so are the objects that it owns or contains.`,
        zh: `保留原值，或先保存该 ${kind} 的副本，再删除并重新创建。清单中没有的内容，以及它拥有或包含的对象都会丢失。`,
      }
  }
}

export const VALIDATION_CAUSES: CauseDefinitions<ValidationCause> = {
  'field-required': {
    lesson: 'api/apply',
    en: ({ target, path, detail }) => ({
      statement: `${named(target)} needs a value for ${code(path)}${detail && ` (${code(detail)})`}.`,
      fix: `Set ${code(path)}. ${requiredValue(path)?.[1].concat(' ') ?? ''}If it is in the manifest already, check its indentation.`,
    }),
    'zh-cn': ({ target, path, detail }) => ({
      statement: `${named(target)} 的 ${code(path)} 必须有值${detail && `（${code(detail)}）`}。`,
      fix: `设置 ${code(path)}。${requiredValue(path)?.[2] ?? ''}如果清单中已有该字段，请检查缩进。`,
    }),
  },
  'field-unsupported': {
    lesson: 'api/apply',
    en: ({ target, path, value, supported }) => ({
      statement: `${named(target)} has ${code(value || '""')} in ${code(path)}, which accepts only ${supported.map(code).join(', ')}.`,
      fix: wantsToRunOnce(path, value)
        ? `A ${target.kind} keeps its Pods running. For a program that ends, use a Job instead. For a server, remove \`restartPolicy\`.`
        : `Use an accepted value.${inOtherCase(value, supported) ? ' Upper and lower case matter.' : ''}`,
    }),
    'zh-cn': ({ target, path, value, supported }) => ({
      statement: `${named(target)} 的 ${code(path)} 是 ${code(value || '""')}，但该字段只接受 ${supported.map(code).join('、')}。`,
      fix: wantsToRunOnce(path, value)
        ? `${target.kind} 会让 Pod 持续运行。对于会结束的程序，改用 Job；对于服务器程序，删除 \`restartPolicy\`。`
        : `改用可接受的值。${inOtherCase(value, supported) ? '注意区分大小写。' : ''}`,
    }),
  },
  'field-duplicate': {
    lesson: 'api/apply',
    en: ({ target, path, value }) => ({
      statement: `${named(target)} repeats ${code(value)} in ${code(path)}, and it must be unique in its list.`,
      fix: 'Change or remove one of the two entries.',
    }),
    'zh-cn': ({ target, path, value }) => ({
      statement: `${named(target)} 的 ${code(path)} 重复使用了 ${code(value)}，而它在列表中必须唯一。`,
      fix: '修改或删除其中一项。',
    }),
  },
  'field-invalid': {
    lesson: 'api/apply',
    en: ({ target, path, value, detail }) => ({
      statement: `The API server does not accept ${value ? `${code(value)} in ` : ''}${code(path)} of ${named(target)}: ${code(detail)}.`,
      fix:
        isQuotedPort(path, value) && detail.includes('letter')
          ? 'Write the number without quotes. A string is taken as the name of a port.'
          : `Change ${code(path)} so that it meets this rule.`,
    }),
    'zh-cn': ({ target, path, value, detail }) => ({
      statement: `API 服务器不接受 ${named(target)} 的 ${code(path)}${value ? `（值为 ${code(value)}）` : ''}：${code(detail)}。`,
      fix:
        isQuotedPort(path, value) && detail.includes('letter')
          ? '请去掉数字两边的引号。字符串会被当作端口的名称。'
          : `修改 ${code(path)}，使其符合这条规则。`,
    }),
  },
  'field-kept-from-live-object': {
    lesson: 'api/apply',
    en: ({ target, path, kept, detail }) => ({
      statement: `The manifest is valid, but the live ${named(target)} has ${code(kept)}, which the manifest lacks. \`kubectl apply\` keeps what it did not set itself, and the merged object is refused at ${code(path)}: ${code(detail)}.`,
      fix: `Make your change in the live object with \`kubectl edit\`, and remove ${code(kept)} in the same edit. Then apply again.`,
    }),
    'zh-cn': ({ target, path, kept, detail }) => ({
      statement: `清单本身是合法的，但集群中的 ${named(target)} 含有清单里没有的 ${code(kept)}。\`kubectl apply\` 会保留不是由它设置的字段，合并后的对象在 ${code(path)} 处被拒绝：${code(detail)}。`,
      fix: `请用 \`kubectl edit\` 直接修改集群中的对象，并在同一次编辑中删除 ${code(kept)}，然后重新应用。`,
    }),
  },
  'field-immutable': {
    lesson: 'api/apply',
    en: ({ target, path }, { object }) => ({
      statement: `${named(target)} already exists, and ${path === 'spec' ? 'this part of its `spec`' : `its ${code(path)}`} cannot be changed after creation.`,
      fix: recreation(target.kind, path, object).en,
    }),
    'zh-cn': ({ target, path }, { object }) => ({
      statement: `${named(target)} 已存在，${path === 'spec' ? '其 `spec` 的这一部分' : `其 ${code(path)} `}在创建后不可变更。`,
      fix: recreation(target.kind, path, object).zh,
    }),
  },
  'field-invalid-name': {
    lesson: 'api/names-and-labels',
    en: ({ path, value, suggestion }) => ({
      statement: `${code(value || '""')} is not a valid name for ${code(path)}.`,
      fix: `Use lower-case letters, digits and \`-\`, starting with a letter and not ending with \`-\`${suggestion ? `, such as ${code(suggestion)}` : ''}.`,
    }),
    'zh-cn': ({ path, value, suggestion }) => ({
      statement: `${code(value || '""')} 不是 ${code(path)} 的合法名称。`,
      fix: `只使用小写字母、数字和 \`-\`，以字母开头，且不以 \`-\` 结尾${suggestion ? `，例如 ${code(suggestion)}` : ''}。`,
    }),
  },
  'selector-not-in-template': {
    lesson: 'workloads/deployments',
    en: ({ target, selector, labels }) => ({
      statement: `The selector${selector ? ` ${code(selector)}` : ''} of ${named(target)} does not match the labels${labels ? ` ${code(labels)}` : ''} of its Pod template, so it would not find its own Pods.`,
      fix: 'Put every label of `spec.selector.matchLabels` in `spec.template.metadata.labels`, with the same value.',
    }),
    'zh-cn': ({ target, selector, labels }) => ({
      statement: `${named(target)} 的选择算符${selector ? ` ${code(selector)} ` : ''}与其 Pod 模板的标签${labels ? ` ${code(labels)} ` : ''}不匹配，因此它找不到自己的 Pod。`,
      fix: '把 `spec.selector.matchLabels` 中的每个标签都以相同的值写入 `spec.template.metadata.labels`。',
    }),
  },
  'mount-without-volume': {
    lesson: 'storage/volumes',
    en: ({ target, volume }) => ({
      statement: `A container of ${named(target)} mounts the volume ${code(volume)}, but \`volumes\` has no valid entry with that name.`,
      fix: `Use the same name in \`volumeMounts\` and in the \`volumes\` of the Pod spec.`,
    }),
    'zh-cn': ({ target, volume }) => ({
      statement: `${named(target)} 的容器挂载了卷 ${code(volume)}，但 \`volumes\` 中没有同名的有效条目。`,
      fix: '在 `volumeMounts` 和 Pod 规约的 `volumes` 中使用相同的名称。',
    }),
  },
  'request-above-limit': {
    lesson: 'pods/resources',
    en: ({ target, resource, request, limit }) => ({
      statement: `A container of ${named(target)} requests ${code(request)} of ${code(resource)}, which is more than its limit of ${code(limit)}.`,
      fix: 'Lower the request or raise the limit. If you set no limit, it is the default of a LimitRange.',
    }),
    'zh-cn': ({ target, resource, request, limit }) => ({
      statement: `${named(target)} 的容器请求了 ${code(request)} 的 ${code(resource)}，超过了它的限制 ${code(limit)}。`,
      fix: '调低请求或调高限制。如果你没有设置限制，该值来自 LimitRange 的默认值。',
    }),
  },
  'node-port-out-of-range': {
    lesson: 'networking/services',
    en: ({ port, range }) => ({
      statement: `The \`nodePort\` ${code(port)} is outside the range of node ports, ${range}.`,
      fix: 'Choose a port in that range, or leave `nodePort` out so that one is assigned.',
    }),
    'zh-cn': ({ port, range }) => ({
      statement: `\`nodePort\` ${code(port)} 不在节点端口范围 ${range} 内。`,
      fix: '选择该范围内的端口，或省略 `nodePort` 让系统自动分配。',
    }),
  },
  'node-port-in-use': {
    lesson: 'networking/services',
    en: ({ port, holder }) => ({
      statement: `The node port ${code(port)} is already in use${holder ? ` by Service ${code(holder)}` : ''}.`,
      fix: 'Choose another port, or leave `nodePort` out so that a free one is assigned.',
    }),
    'zh-cn': ({ port, holder }) => ({
      statement: `节点端口 ${code(port)} 已被${holder ? ` Service ${code(holder)} ` : ''}占用。`,
      fix: '换一个端口，或省略 `nodePort` 让系统分配空闲端口。',
    }),
  },
  'secret-not-base64': {
    lesson: 'configuration/configmaps-and-secrets',
    en: ({ key }) => ({
      statement: `${key ? `The value of ${code(`data.${key}`)}` : 'A value'} must be encoded in base64, and it is not.`,
      fix: 'Encode it with `echo -n VALUE | base64`. In a Secret, you can put plain text under `stringData` instead.',
    }),
    'zh-cn': ({ key }) => ({
      statement: `${key ? `${code(`data.${key}`)} 的值` : '有一个值'}必须是 base64 编码，但它不是。`,
      fix: '用 `echo -n VALUE | base64` 编码。在 Secret 中，也可以把明文写在 `stringData` 下。',
    }),
  },
  'quantity-malformed': {
    lesson: 'pods/resources',
    en: ({ path, value }) => ({
      statement: `${path && value ? `${code(value)} in ${code(path)}` : 'An amount of CPU, memory or storage'} is not a valid quantity.`,
      fix: `Write a number with an optional suffix, and no space or \`B\`: ${QUANTITY_EXAMPLES}.`,
    }),
    'zh-cn': ({ path, value }) => ({
      statement: `${path && value ? `${code(path)} 中的 ${code(value)} ` : '某个 CPU、内存或存储用量'}不是合法的数量。`,
      fix: `写成数字加可选的后缀，不要带空格或 \`B\`：${QUANTITY_EXAMPLES}。`,
    }),
  },
  'field-not-in-schema': {
    lesson: 'api/apply',
    en: ({ path }) => ({
      statement: `This kind of object has no field ${code(path)}.`,
      fix: 'Check the spelling and the nesting of the field. `kubectl explain TYPE.spec` lists the fields.',
    }),
    'zh-cn': ({ path }) => ({
      statement: `这类对象没有 ${code(path)} 字段。`,
      fix: '检查字段的拼写和层级。`kubectl explain TYPE.spec` 会列出各字段。',
    }),
  },
}
