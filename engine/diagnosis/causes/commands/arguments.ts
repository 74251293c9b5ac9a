/** Why a word of a command is not understood. */

import { code, fullCode } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'
import { KUSTOMIZE_LESSON } from './misuses.ts'

export type ChoiceKind =
  | 'program'
  | 'subcommand'
  | 'flag'
  | 'resource-type'
  | 'output-format'
  | 'container'
  | 'context'
  | 'service-port'
  | 'condition'
  | 'release'

export type ArgumentCause =
  | {
      readonly type: 'command-unknown-choice'
      readonly what: ChoiceKind
      readonly typed: string
      /** The command or the object that offers the choices. */
      readonly owner: string
      readonly similar?: string
      readonly choices?: readonly string[]
    }
  | { readonly type: 'command-type-omitted'; readonly name: string; readonly kind: string }
  | {
      readonly type: 'command-file-missing'
      readonly path: string
      readonly similar?: string
      readonly isInKustomization?: true
    }
  | { readonly type: 'command-not-a-resource'; readonly typed: string; readonly instead: string }
  /** `plain` is the ASCII character that `character` looks like. It is empty for a character that has no width. */
  | { readonly type: 'command-look-alike'; readonly word: string; readonly character: string; readonly plain: string }

/**
 * For each kind of word, the start of the sentence that says it is unknown, in both languages, and the command that lists the valid words.
 */
const CHOICES: Readonly<Record<ChoiceKind, (owner: string) => { en: string; zh: string; list: string }>> = {
  program: () => ({ en: 'This shell has no command', zh: '这个 Shell 中没有命令', list: 'help' }),
  subcommand: (owner) => ({
    en: `${code(owner)} has no subcommand`,
    zh: `${code(owner)} 没有子命令`,
    list: `${owner} --help`,
  }),
  flag: (owner) => ({ en: `${code(owner)} has no flag`, zh: `${code(owner)} 没有参数`, list: `${owner} --help` }),
  'resource-type': () => ({
    en: 'This cluster has no resource type',
    zh: '本集群没有资源类型',
    list: 'kubectl api-resources',
  }),
  'output-format': (owner) => ({
    en: `${code(owner)} has no output format`,
    zh: `${code(owner)} 没有输出格式`,
    list: `${owner} --help`,
  }),
  container: (owner) => ({
    en: `${code(owner)} has no container named`,
    zh: `${code(owner)} 没有容器`,
    list: `kubectl describe ${owner}`,
  }),
  context: () => ({
    en: 'The kubeconfig has no context',
    zh: 'kubeconfig 中没有上下文',
    list: 'kubectl config get-contexts',
  }),
  'service-port': (owner) => ({
    en: `Service ${code(owner)} has no port`,
    zh: `Service ${code(owner)} 没有端口`,
    list: 'kubectl get services',
  }),
  condition: (owner) => ({
    en: `A ${owner} has no condition`,
    zh: `${owner} 没有状况`,
    list: `kubectl describe ${owner.toLowerCase()}`,
  }),
  release: (owner) => ({
    en: `Namespace ${code(owner)} has no Helm release`,
    zh: `命名空间 ${code(owner)} 中没有 Helm Release`,
    list: 'helm list -A',
  }),
}

const codePointOf = (character: string): string =>
  `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`

export const ARGUMENT_CAUSES: CauseDefinitions<ArgumentCause> = {
  'command-unknown-choice': {
    lesson: 'pods/your-first-pod',
    en: ({ what, typed, owner, similar, choices }) => {
      const { en, list } = CHOICES[what](owner)
      const otherwise = choices
        ? `Use one of these: ${choices.map(code).join(', ')}.`
        : `${code(list)} lists what there is.`
      const existing = what === 'container' && choices ? `; it has only ${choices.map(code).join(', ')}` : ''
      return {
        statement: `${en} ${code(typed)}${similar ? `; the nearest is ${code(similar)}` : existing}.`,
        fix: similar ? `Write ${code(similar)}.` : otherwise,
      }
    },
    'zh-cn': ({ what, typed, owner, similar, choices }) => {
      const { zh, list } = CHOICES[what](owner)
      const otherwise = choices ? `使用其中之一：${choices.map(code).join('、')}。` : `${code(list)} 会列出可用的选项。`
      const existing = what === 'container' && choices ? `；它只有 ${choices.map(code).join('、')}` : ''
      return {
        statement: `${zh} ${code(typed)}${similar ? `；最接近的是 ${code(similar)}` : existing}。`,
        fix: similar ? `写成 ${code(similar)}。` : otherwise,
      }
    },
  },
  'command-not-a-resource': {
    lesson: 'pods/your-first-pod',
    en: ({ typed, instead }) => ({
      statement: `${code(typed)} is not a resource type; another command does this.`,
      fix: `Run ${fullCode(instead)}.`,
    }),
    'zh-cn': ({ typed, instead }) => ({
      statement: `${code(typed)} 不是资源类型，这件事要用另一条命令来做。`,
      fix: `运行 ${fullCode(instead)}。`,
    }),
  },
  'command-type-omitted': {
    lesson: 'pods/your-first-pod',
    en: ({ name, kind }) => ({
      statement: `${code(name)} is the name of a ${kind}, and kubectl needs the resource type before the name.`,
      fix: `Write ${code(`${kind.toLowerCase()} ${name}`)}.`,
    }),
    'zh-cn': ({ name, kind }) => ({
      statement: `${code(name)} 是一个 ${kind} 的名称，kubectl 需要在名称前给出资源类型。`,
      fix: `写成 ${code(`${kind.toLowerCase()} ${name}`)}。`,
    }),
  },
  'command-file-missing': {
    lesson: 'before-the-cluster/terminal',
    lessonFor: ({ isInKustomization }) => isInKustomization && KUSTOMIZE_LESSON,
    en: ({ path, similar, isInKustomization }) => ({
      statement: `There is no file or directory ${code(path)}${similar ? `, but there is ${code(similar)}` : ''}.`,
      fix: isInKustomization
        ? 'Correct the path under `resources`. It is relative to the directory of its `kustomization.yaml`, so a directory beside that one is `../NAME`.'
        : similar
          ? `Write ${code(similar)}.`
          : 'Check the path and the current directory with `ls` and `pwd`, or create the file first.',
    }),
    'zh-cn': ({ path, similar, isInKustomization }) => ({
      statement: `文件或目录 ${code(path)} 不存在${similar ? `，但存在 ${code(similar)}` : ''}。`,
      fix: isInKustomization
        ? '请改正 `resources` 中的路径。它相对于 `kustomization.yaml` 所在的目录，所以同级目录要写成 `../NAME`。'
        : similar
          ? `写成 ${code(similar)}。`
          : '用 `ls` 和 `pwd` 核对路径和当前目录，或先创建该文件。',
    }),
  },
  'command-look-alike': {
    lesson: 'before-the-cluster/terminal',
    en: ({ word, character, plain }) => ({
      statement: plain.trim()
        ? `${word === character ? 'The line' : code(word)} has the full-width character ${code(character)} (${codePointOf(character)}) in place of the ASCII character ${code(plain)}. A Chinese or Japanese input method types such characters.`
        : `${code(word)} contains a full-width or invisible space (${codePointOf(character)}), which the shell takes as part of the word. It usually comes from an input method or from copied text.`,
      fix: 'Switch the input method to English, and type the line again.',
    }),
    'zh-cn': ({ word, character, plain }) => ({
      statement: plain.trim()
        ? `${word === character ? '这一行' : `${code(word)} `}中的 ${code(character)}（${codePointOf(character)}）是全角字符，而不是半角的 ${code(plain)}。中文输入法会输入这样的字符。`
        : `${code(word)} 中含有全角空格或不可见的空格（${codePointOf(character)}），Shell 会把它当作单词的一部分。它通常来自输入法或复制的文本。`,
      fix: '请把输入法切换到英文（半角），然后重新输入这一行。',
    }),
  },
}
