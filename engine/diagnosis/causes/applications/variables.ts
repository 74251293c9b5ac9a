/** Why a program does not get the environment variable that it needs. */

import { removeField, setToEach } from '../../remedies/proposal.ts'
import { code } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'
import { type InContainer, place } from './phrases.ts'

export type VariableCause =
  | (InContainer & { readonly type: 'app-variable-missing'; readonly variable: string; readonly similar?: string })
  | (InContainer & { readonly type: 'app-variable-overridden'; readonly variable: string; readonly configMap: string })
  | (InContainer & { readonly type: 'app-variable-outdated'; readonly variable: string })
  | (InContainer & { readonly type: 'app-service-link'; readonly variable: string; readonly service: string })

export const VARIABLE_CAUSES: CauseDefinitions<VariableCause> = {
  'app-variable-missing': {
    lesson: 'configuration/configmaps-and-secrets',
    en: ({ container, variable, similar }, link) => ({
      statement: `Container ${code(container)} needs a value for the environment variable ${code(variable)}, and ${place(link)} ${similar ? `sets ${code(similar)} instead` : 'gives it none'}.`,
      fix: `${similar ? `Rename ${code(similar)} to` : 'Set'} ${code(variable)} in the environment of the container.`,
    }),
    'zh-cn': ({ container, variable, similar }, link) => ({
      statement: `容器 ${code(container)} 需要环境变量 ${code(variable)} 的值，而 ${place(link)} ${similar ? `设置的是 ${code(similar)}` : '没有提供'}。`,
      fix: `在容器的环境变量中${similar ? `把 ${code(similar)} 改名为` : '设置'} ${code(variable)}。`,
    }),
  },
  'app-variable-overridden': {
    lesson: 'configuration/configmaps-and-secrets',
    en: ({ container, variable, configMap }, link) => ({
      statement: `The variable ${code(variable)} in the \`env\` of ${place(link)} overrides the value that container ${code(container)} would get from ConfigMap ${code(configMap)}.`,
      fix: `Remove ${code(variable)} from \`env\`, which takes precedence over \`envFrom\`.`,
    }),
    'zh-cn': ({ container, variable, configMap }, link) => ({
      statement: `${place(link)} 的 \`env\` 中的变量 ${code(variable)} 覆盖了容器 ${code(container)} 本应从 ConfigMap ${code(configMap)} 得到的值。`,
      fix: `从 \`env\` 中删除 ${code(variable)}，因为 \`env\` 的优先级高于 \`envFrom\`。`,
    }),
    remedies: (problem) => removeField(problem),
    stage: 'work',
    reporting: { rules: [], needs: 'values' },
  },
  'app-variable-outdated': {
    lesson: 'configuration/configmaps-and-secrets',
    en: ({ container, variable }, link) => ({
      statement: `Container ${code(container)} of ${place(link)} still has the value that ${code(variable)} had when it started, although its source has changed.`,
      fix: 'Replace the Pods, for example with `kubectl rollout restart`.',
    }),
    'zh-cn': ({ container, variable }, link) => ({
      statement: `${place(link)} 的容器 ${code(container)} 仍在使用启动时 ${code(variable)} 的值，而该值的来源已被修改。`,
      fix: '替换这些 Pod，例如使用 `kubectl rollout restart`。',
    }),
    remedies: ({ object }) => (object ? [[{ type: 'restart', target: object }]] : []),
  },
  'app-service-link': {
    lesson: 'networking/services',
    en: ({ container, variable, service }, link) => ({
      statement: `The kubelet sets the variable ${code(variable)} to a URL because Service ${code(service)} exists, and container ${code(container)} of ${place(link)} mistakes it for its own setting.`,
      fix: `Set \`enableServiceLinks: false\` in the Pod spec, or set ${code(variable)} yourself.`,
    }),
    'zh-cn': ({ container, variable, service }, link) => ({
      statement: `由于存在 Service ${code(service)}，kubelet 把变量 ${code(variable)} 设成了一个 URL，而 ${place(link)} 的容器 ${code(container)} 把它误当作自己的设置。`,
      fix: `在 Pod 规约中设置 \`enableServiceLinks: false\`，或者自己设置 ${code(variable)}。`,
    }),
    remedies: (problem) => setToEach(problem, [false]),
    reporting: { rules: [], needs: 'values' },
  },
}
