/** The texts of an open promise. */

import type { Bilingual } from '#engine/std/bilingual.ts'
import type { Millis } from '#engine/std/time.ts'
import type { AttackBudget } from '#exercises/promises/task.ts'
import { timeText } from '#shared/player/parts.ts'

function boundText({ max, period, minInterval }: AttackBudget): Bilingual {
  const gap = max > 1 && minInterval > 0 ? timeText(minInterval) : ''
  return {
    en: `${max === 1 ? 'one fault' : `up to ${max} faults`} in the first ${timeText(period)}${gap && `, at least ${gap} apart`}`,
    'zh-cn': `前 ${timeText(period)} 内最多 ${max} 个故障${gap && `，间隔至少 ${gap}`}`,
  }
}

const EN = {
  stagesLabel: 'Stages',
  stages: { write: 'Write it', attack: 'Attack it', search: 'Search', repair: 'Repair it' },
  passed: 'Done:',
  check: 'The promise as a Check',
  files: 'The files of the application',
  hint: 'Hint',
  writeIntro: {
    always:
      'Write a condition that is true whenever the promise is kept. We test it twice: it must catch the flaw in these manifests, and accept a repaired version.',
    never:
      'Write a condition that is true only when the promise is broken. We test it twice: it must catch the flaw in these manifests, and accept a repaired version.',
  },
  testCondition: 'Test the condition',
  answer: 'Show an answer',
  written: {
    onBroken: 'Test 1 of 2: does it catch the flaw?',
    onSolution: 'It fails on the flawed manifests. Test 2 of 2: does it accept the repaired ones?',
    tooWeak: 'Too weak. These manifests break the promise, but your condition noticed nothing.',
    tooStrict: 'Too strict. It also rejects manifests that keep the promise, as the run below shows.',
    inconclusive: 'The search could not decide your condition. The reason is below.',
    right: 'Your condition catches the flaw, and accepts the repaired manifests.',
  },
  toAttack: 'Next: attack it',
  attackIntro: (budget: AttackBudget) => `You may cause ${boundText(budget).en}. Can you break the promise?`,
  fault: 'Fault',
  target: 'Target',
  start: 'Starts at',
  duration: 'Lasts',
  noTarget: 'This fault has no target at that moment. Choose another time.',
  inject: 'Cause this fault',
  replace: 'Try this instead',
  yourFaults: 'Your faults',
  chosen: (fault: string, target: string, at: Millis) => `${fault} on ${target} at ${timeText(at)}`,
  remove: (fault: string) => `Remove ${fault}`,
  attacked: {
    none: 'This is the run without any fault. Choose one above.',
    judging: 'Running your attack…',
    broken: 'You broke it. Step through the run to see why.',
    survived: 'That did not break it. Try another fault, target or moment.',
    outside: 'This attack does not count, because a fault is too late, or too close to another.',
  },
  toSearch: 'Next: the search',
  searchIntro:
    'A search has the same budget as you, but does not guess. It goes through the faults, targets and moments, until one case breaks the promise.',
  startSearch: 'Let the search attack',
  searchAgain: 'Search again',
  found: 'The search broke it. Your repair must withstand this case, and all the others.',
  toRepair: 'Next: repair it',
  repairIntro: (budget: AttackBudget) =>
    `Edit the files until the promise holds in every case with ${boundText(budget).en}.`,
  also: ' This must hold too:',
  readOnly: 'read-only',
  edited: 'edited',
  testRepair: 'Test the repair',
  nextHint: (left: number) => `Hint (${left} left)`,
  solution: (file: string) => `Show a solution for ${file}`,
  reset: {
    label: 'Reset',
    question: 'Reset the files?',
    help: 'This discards your edits. If you have already kept the promise, it still counts.',
    no: 'Cancel',
    yes: 'Reset the files',
  },
  tooLong: 'This text is too long to save or test. Shorten it.',
  repaired: {
    kept: 'Promise kept: the search found no case within this bound that breaks it. It counts in your progress.',
    broken: 'Not yet. The run below shows what still breaks.',
    inconclusive: 'Not yet. The search reached no verdict, which does not count as kept. The reason is below.',
  },
}

export type PromiseStrings = typeof EN

const ZH_CN: typeof EN = {
  stagesLabel: '阶段',
  stages: { write: '写出条件', attack: '手动攻击', search: '自动搜索', repair: '修复' },
  passed: '已完成：',
  check: '用 Check 表达的承诺',
  files: '应用的文件',
  hint: '提示',
  writeIntro: {
    always: '写一个条件：只要承诺成立，它就为真。我们会测试两次：它必须能发现这些清单的缺陷，并且接受修复后的版本。',
    never: '写一个条件：只有承诺被打破时，它才为真。我们会测试两次：它必须能发现这些清单的缺陷，并且接受修复后的版本。',
  },
  testCondition: '测试条件',
  answer: '查看参考答案',
  written: {
    onBroken: '测试 1/2：它能发现缺陷吗？',
    onSolution: '它拒绝了有缺陷的清单。测试 2/2：它接受修复后的清单吗？',
    tooWeak: '太宽松了。这些清单会打破承诺，你的条件却没有发现。',
    tooStrict: '太严格了。它连能守住承诺的清单也拒绝了，见下面这次运行。',
    inconclusive: '搜索无法判定你的条件，原因见下方。',
    right: '你的条件发现了缺陷，也接受了修复后的清单。',
  },
  toAttack: '下一步：手动攻击',
  attackIntro: (budget) => `你的预算是${boundText(budget)['zh-cn']}。你能打破这个承诺吗？`,
  fault: '故障',
  target: '目标',
  start: '开始时刻',
  duration: '持续时间',
  noTarget: '这种故障在该时刻没有目标，请换一个时刻。',
  inject: '注入这个故障',
  replace: '改用这个故障',
  yourFaults: '你注入的故障',
  chosen: (fault, target, at) => `${timeText(at)} 时对 ${target} 注入 ${fault}`,
  remove: (fault) => `移除：${fault}`,
  attacked: {
    none: '下面是没有任何故障的运行。请在上方选择一个故障。',
    judging: '正在运行你的攻击…',
    broken: '你打破了承诺。逐步查看这次运行，找出原因。',
    survived: '承诺没有被打破。换一种故障、目标或时刻试试。',
    outside: '这次攻击不算数：有故障开始得太晚，或与另一个故障相隔太近。',
  },
  toSearch: '下一步：自动搜索',
  searchIntro: '搜索的预算和你一样，但它不靠猜。它会逐一尝试各种故障、目标和时刻，直到某种情况打破承诺。',
  startSearch: '让搜索来攻击',
  searchAgain: '重新搜索',
  found: '搜索打破了承诺。你的修复必须经得住这种情况，以及其余所有情况。',
  toRepair: '下一步：修复',
  repairIntro: (budget) => `修改文件，直到承诺在限定范围（${boundText(budget)['zh-cn']}）的每种情况下都成立。`,
  also: '同时还必须满足：',
  readOnly: '只读',
  edited: '已修改',
  testRepair: '测试修复',
  nextHint: (left) => `提示（剩余 ${left} 条）`,
  solution: (file) => `查看 ${file} 的参考解答`,
  reset: {
    label: '重置',
    question: '要重置文件吗？',
    help: '这会丢弃你的修改。如果你已经守住过这个承诺，成绩仍然有效。',
    no: '取消',
    yes: '重置文件',
  },
  tooLong: '内容太长，无法保存或测试。请缩短后再试。',
  repaired: {
    kept: '承诺守住了：在限定范围内，搜索没有找到能打破它的情况。已计入你的进度。',
    broken: '还不行。下面这次运行显示了仍然存在的问题。',
    inconclusive: '还不行。搜索没有得出结论，这不算守住承诺。原因见下方。',
  },
}

export const PROMISE_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
