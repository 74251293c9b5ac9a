/** The causes that lie in the user's own scripts: the command of a step, or a Pod that runs kubectl in a loop and so acts as a controller. */

import { code, fullCode, named } from '../../text/cause-text.ts'
import type { Definitions, NamedObject } from './definition.ts'
import { namesText } from './phrases.ts'

type Script = {
  readonly scriptPod: string
  /** A fault has hit that Pod, so the script has started again. */
  readonly wasRestarted: boolean
}

export type ScriptCause = Readonly<
  | (Script & { type: 'controller-loses-track' })
  | (Script & { type: 'controller-creates-too-many' })
  | (Script & { type: 'controller-leaves-orphans'; orphans: readonly string[] })
  /** `earlyCount` of the Pods were created before the first one was running. */
  | { type: 'controller-ignores-starting-pods'; scriptPod: string; podCount: number; earlyCount: number }
  /** `mayPassOnRetry` says that a fault may have made the command fail. */
  | { type: 'step-command-failed'; error: string; mayPassOnRetry: boolean }
  | { type: 'command-not-simulated'; workload: NamedObject; image: string }
>

const englishScript = ({ scriptPod, wasRestarted }: Script): string =>
  wasRestarted ? `${code(scriptPod)}, which lost its memory when it started again,` : code(scriptPod)

const chineseScript = ({ scriptPod, wasRestarted }: Script): string =>
  wasRestarted ? `${code(scriptPod)}中的脚本重新启动后丢失了内存中的状态，` : `${code(scriptPod)}中的脚本`

const RECONCILE = {
  en: 'In every round, let the controller list what exists, and compare that with what should exist, instead of relying on its memory or on events.',
  'zh-cn': '让控制器每一轮都列出实际存在的对象并与期望状态比较，而不是依赖内存或事件。',
}

export const SCRIPT_CAUSES = {
  'controller-loses-track': {
    en: (cause) => ({
      statement: `The script in ${englishScript(cause)} does not create what is missing.`,
      fix: RECONCILE.en,
    }),
    'zh-cn': (cause) => ({ statement: `${chineseScript(cause)}没有补上缺少的对象。`, fix: RECONCILE['zh-cn'] }),
  },
  'controller-creates-too-many': {
    reportedAs: 'controller-loses-track',
    en: (cause) => ({
      statement: `The script in ${englishScript(cause)} creates more, although enough exist.`,
      fix: RECONCILE.en,
    }),
    'zh-cn': (cause) => ({
      statement: `${chineseScript(cause)}在对象已经足够时又创建了新的。`,
      fix: RECONCILE['zh-cn'],
    }),
  },
  'controller-leaves-orphans': {
    reportedAs: 'controller-loses-track',
    en: (cause) => ({
      statement: `The script in ${englishScript(cause)} does not clean up ${namesText(cause.orphans, 'en')}. Without an owner reference, Kubernetes does not either.`,
      fix: 'Set `ownerReferences` on what the controller creates, so that the garbage collector deletes it with its owner.',
    }),
    'zh-cn': (cause) => ({
      statement: `${chineseScript(cause)}没有清理${namesText(cause.orphans, 'zh-cn')}。没有属主引用，Kubernetes也不会清理。`,
      fix: '为控制器创建的对象设置`ownerReferences`，让垃圾收集器随属主一起删除它们。',
    }),
  },
  'controller-ignores-starting-pods': {
    reportedAs: 'controller-loses-track',
    en: ({ scriptPod, podCount, earlyCount }) => ({
      statement: `The script in ${code(scriptPod)} created ${podCount} Pods during the installation${earlyCount > 1 ? `, ${earlyCount} of them before the first was running` : ''}.`,
      fix: 'Let the script count every Pod that it has created, including those that are still starting, before it creates another.',
    }),
    'zh-cn': ({ scriptPod, podCount, earlyCount }) => ({
      statement: `${code(scriptPod)}中的脚本在安装期间创建了${podCount}个Pod${earlyCount > 1 ? `，其中${earlyCount}个是在第一个Pod开始运行之前创建的` : ''}。`,
      fix: '让脚本在创建新Pod之前，先统计它已创建的所有Pod，包括仍在启动的。',
    }),
  },
  'step-command-failed': {
    en: ({ error, mayPassOnRetry }) => ({
      statement: `A command fails, and the steps go on without its result. Its error is ${fullCode(error)}.`,
      fix: mayPassOnRetry
        ? 'Repeat that command until it succeeds, and go on only then.'
        : 'Fix the cause of that error.',
    }),
    'zh-cn': ({ error, mayPassOnRetry }) => ({
      statement: `一条命令失败了，而后续步骤照常继续。它的错误是${fullCode(error)}。`,
      fix: mayPassOnRetry ? '重试该命令，成功之后再继续。' : '修正该错误指出的问题。',
    }),
  },
  'command-not-simulated': {
    en: ({ workload, image }) => ({
      statement: `kubefold has no model of the image ${code(image)} of ${named(workload)}, so its kubectl command changes nothing. Unless the name or the tag is wrong, that is a limit of the simulation.`,
      fix: 'To test that command and its permissions, give the container the image `bitnami/kubectl` in this Check, which kubefold simulates.',
    }),
    'zh-cn': ({ workload, image }) => ({
      statement: `kubefold无法模拟${named(workload)}的镜像${code(image)}，因此它的kubectl命令不会产生任何效果。如果镜像名称和标签都没有写错，这就是模拟的限制。`,
      fix: '要测试该命令及其权限，请在这个Check中改用kubefold能模拟的镜像`bitnami/kubectl`。',
    }),
  },
} satisfies Definitions<ScriptCause>
