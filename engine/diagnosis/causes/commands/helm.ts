/** Why a Helm command fails because of the state of its release. */

import type { CauseOf } from '../../model/cause.ts'
import { code, fullCode } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'

/** The hooks that Helm has not run yet, because it still waits for the objects of the release to become ready. */
export interface DelayedHooks {
  /** `post-install` */
  readonly event: string
  /** `Job/db-init` */
  readonly hooks: readonly string[]
}

export type HelmCause =
  | (DelayedHooks & { readonly type: 'helm-hooks-delayed' })
  | {
      readonly type: 'helm-release-pending'
      readonly release: string
      readonly namespace: string
      readonly revision: number
      /** `pending-upgrade` */
      readonly status: string
      /** The revision that was deployed before it. */
      readonly deployed?: number
    }
  | { readonly type: 'helm-release-uninstalled'; readonly release: string; readonly namespace: string }

export const HELM_LESSON = 'configuration/helm'

/** The command that ends the pending state: a rollback, or if no revision was ever deployed, the deletion of Helm's record of this one. */
const unblockingCommand = ({ release, namespace, deployed, revision }: CauseOf<'helm-release-pending'>): string =>
  fullCode(
    deployed
      ? `helm rollback ${release} ${deployed} -n ${namespace}`
      : `kubectl delete secret sh.helm.release.v1.${release}.v${revision} -n ${namespace}`,
  )

export const delayedEn = ({ event, hooks }: DelayedHooks): string =>
  `With \`--wait\`, Helm runs ${code(event)} hooks only after the objects of the release are ready, so these have not run: ${hooks.map(code).join(', ')}.`

export const delayedZh = ({ event, hooks }: DelayedHooks): string =>
  `使用 \`--wait\` 时，Helm 要等 release 的对象全部就绪后才运行 ${code(event)} 钩子（hook），因此以下钩子尚未运行：${hooks.map(code).join('、')}。`

export const HELM_CAUSES: CauseDefinitions<HelmCause> = {
  'helm-hooks-delayed': {
    lesson: HELM_LESSON,
    en: (cause) => ({
      statement: `${delayedEn(cause)} If the Pod needs their work to become ready, Helm and the Pod wait for each other.`,
      fix: 'If the Pod needs a hook, run Helm without `--wait`, or remove the `helm.sh/hook` annotation, so that Helm creates the object with the others. Otherwise look into the failure of the Pod.',
    }),
    'zh-cn': (cause) => ({
      statement: `${delayedZh(cause)}如果 Pod 要靠这些钩子才能就绪，Helm 和 Pod 就会互相等待。`,
      fix: '如果 Pod 依赖某个钩子，请在运行 Helm 时去掉 `--wait`，或删除 `helm.sh/hook` 注解，让 Helm 把该对象与其他对象一起创建。否则请排查 Pod 本身的故障。',
    }),
  },
  'helm-release-pending': {
    lesson: HELM_LESSON,
    en: (cause) => ({
      statement: `Revision ${cause.revision} of the Helm release ${code(cause.release)} has the status ${code(cause.status)}: the command that created it is still running, or was stopped before it could record a result. Until then, Helm refuses to install or upgrade the release.`,
      fix: `If that command is still running, wait for it. Otherwise ${cause.deployed ? 'roll back to the last deployed revision' : 'delete the record of the unfinished revision'} with ${unblockingCommand(cause)}, and try again.${cause.deployed ? '' : ' Only that record is lost, and the objects of the release stay.'}`,
    }),
    'zh-cn': (cause) => ({
      statement: `Helm release ${code(cause.release)} 的第 ${cause.revision} 个修订版本处于 ${code(cause.status)} 状态：创建它的命令仍在运行，或者在记录结果之前就被终止了。在此期间，Helm 拒绝安装或升级该 release。`,
      fix: `如果那条命令仍在运行，请等待它结束。否则请用 ${unblockingCommand(cause)} ${cause.deployed ? '回滚到上一个已部署的修订版本' : '删除未完成的修订版本的记录'}，然后重试。${cause.deployed ? '' : '丢失的只有这条记录，release 的对象会保留。'}`,
    }),
  },
  'helm-release-uninstalled': {
    lesson: HELM_LESSON,
    en: ({ release, namespace }) => ({
      statement: `The Helm release ${code(release)} was uninstalled with \`--keep-history\`, so its name is still taken but it has no deployed revision.`,
      fix: `Use \`helm upgrade --install\`, or remove the history with ${fullCode(`helm uninstall ${release} -n ${namespace}`)} and install it again.`,
    }),
    'zh-cn': ({ release, namespace }) => ({
      statement: `Helm release ${code(release)} 卸载时使用了 \`--keep-history\`，因此名称仍被占用，但没有已部署的修订版本。`,
      fix: `请使用 \`helm upgrade --install\`，或用 ${fullCode(`helm uninstall ${release} -n ${namespace}`)} 删除历史记录后重新安装。`,
    }),
  },
}
