/** The texts of an open promise. */

import type { FaultKind } from '#engine/search/faults/definitions.ts'
import type { TargetType } from '#engine/search/faults/fault.ts'
import type { Bilingual } from '#engine/std/bilingual.ts'
import { counted } from '#engine/std/plural.ts'
import type { Millis } from '#engine/std/time.ts'
import type { AttackBudget } from '#exercises/promises/task.ts'
import { timeText } from '#shared/player/parts.ts'

function boundText({ max, period, minInterval }: AttackBudget): Bilingual {
  const hasGap = max > 1 && minInterval > 0
  const gap: Bilingual = {
    en: hasGap ? `, at least ${timeText(minInterval, 'en')} apart` : '',
    'zh-cn': hasGap ? `，间隔至少 ${timeText(minInterval, 'zh-cn')}` : '',
  }
  return {
    en: `${max === 1 ? 'one fault' : `up to ${max} faults`} in the first ${timeText(period, 'en')}${gap.en}`,
    'zh-cn': `前 ${timeText(period, 'zh-cn')}内最多 ${max} 个故障${gap['zh-cn']}`,
  }
}

const EN = {
  stages: { write: 'Edit the condition', attack: 'Attack it', search: 'Let the search try', repair: 'Repair it' },
  verbs: {
    NodeCrash: 'Power off',
    NodeDrain: 'Drain',
    PodDeletion: 'Delete',
    ContainerCrash: 'Crash',
    NetworkPartition: 'Cut',
    ControllerCrash: 'Crash',
    KubeletCrash: 'Stop the kubelet',
    WatchDelay: 'Delay its watch',
    StaleKubeletRestart: 'Restart the kubelet with stale data',
    WatchDrop: 'Drop its watch',
    RequestLoss: 'Lose a request',
    ResponseLoss: 'Lose a response',
    StaleControllerRestart: 'Restart with stale data',
    LeaderCrash: 'Crash the leader',
    LeaderPartition: 'Isolate the leader',
    CloudApiOutage: 'Stop its API',
    LoadBalancerDelay: 'Delay load balancers',
    InstanceDeletion: 'Delete',
    ContainerHang: 'Freeze',
    NetworkDelay: 'Slow down',
    DnsOutage: 'Stop',
    RegistryOutage: 'Stop',
    NodeUpgrade: 'Upgrade',
    SpotReclaim: 'Reclaim',
    NodeIsolation: 'Isolate',
  } satisfies Record<FaultKind, string>,
  lasting: (verb: string, length: Millis) => `${verb} for ${timeText(length, 'en')}`,
  targets: {
    controller: 'Controllers',
    'control plane component': 'Control plane',
    'cloud provider': 'Cloud provider',
    'cluster DNS': 'Cluster DNS',
    registry: 'Image registry',
    'set of managed nodes': 'Node pool',
  },
  clickables: {
    Pod: ['a Pod'],
    node: ['a node'],
    'worker node': ['a node'],
    'cloud instance': ['a node'],
    'Pod or node': ['a Pod', 'a node'],
    'pair of nodes': ['a connection between nodes'],
  } as Partial<Record<TargetType, readonly string[]>>,
  box: 'a box in the last row',
  cluster: 'The cluster',
  invitation: (count: number, targets: string) =>
    `You have ${counted(count, 'fault')}. Click ${targets}, and try to break the promise.`,
  yourTurn: (targets: string) =>
    `Time waits for you. Click ${targets} to cause a fault now, or press Play to find a better moment.`,
  watching: 'Watch how the cluster responds.',
  tooLate: (period: Millis) =>
    `Faults must start in the first ${timeText(period, 'en')}, one after another. Click the chart to go back in time.`,
  survived: 'That did not break it. Press Undo to try something else, or let the search try.',
  states: { holds: 'Holding', waiting: 'Deadline running', idle: 'Not judged yet' },
  despiteErrors: 'Holding, despite errors',
  youBrokeIt: 'You broke it.',
  faultsLeft: (count: number) => `${counted(count, 'fault')} left`,
  play: 'Play',
  pause: 'Pause',
  undo: 'Undo',
  searching: 'Searching',
  trying: 'The search has the same faults as you. It tries one target and moment after another.',
  shrinking: 'The search has broken the promise, and is looking for a simpler way to do it.',
  runsSoFar: (count: number) => `${counted(count, 'run')} so far`,
  stop: 'Stop the search',
  noVerdict: 'No verdict',
  undecided: 'The promise could not be tested, for this reason:',
  undecidedAt: (place: string) => `The promise could not be tested, because of the problem at ${place}.`,
  crashed: 'The search failed. If this computer is offline or short of memory, fix that and try again.',
  kept: 'Promise kept',
  scope: (count: number, budget: AttackBudget) =>
    `The search tried ${counted(count, 'case')} with ${boundText(budget).en}, and could not break it. You can attack it by hand too.`,
  rematch: (count: number) =>
    `The search tried ${counted(count, 'case')}, and could not break your repair. Now watch the attack that broke the promise before.`,
  sameAttack: 'The same attack again',
  heldThisTime: 'This time the promise held. Undo lets you try another attack.',
  guard: (rule: string) => `The promise also requires this: “${rule}”.`,
  repairFailed: 'Repair failed',
  failures: {
    unchanged: 'You have not changed the files yet.',
    underAttack: 'The search attacked your repair, and broke it.',
    withoutFault: 'Your repair fails even without a fault.',
    neverReady: 'With your repair, the application does not start.',
  },
  starts: 'The application is ready',
  tried: 'What was tried',
  cases:
    'A case is a choice of faults, targets and moments. Equivalent cases share a run. Only these faults were tried:',
  skipped: 'The search skipped cases that begin less than a second after one that passed.',
  edit: 'Edit the files',
  files: 'Files',
  originals: 'Original files',
  hintsLeft: (count: number) => `${counted(count, 'hint')} left`,
  hint: 'Hint',
  cure: {
    searching: 'kubefold is trying fixes…',
    tried: 'With this change, the run that failed last passes:',
    untried: 'This may help, but kubefold has not confirmed it:',
    none: 'kubefold has no fix to suggest. Test the repair, and read what the result says.',
  },
  writeIntro: {
    always:
      'Write a condition that is true whenever the promise is kept. We test it twice: it must catch the flaw in the manifests under More, and accept a repaired version.',
    never:
      'Write a condition that is true only when the promise is broken. We test it twice: it must catch the flaw in the manifests under More, and accept a repaired version.',
  },
  testCondition: 'Test the condition',
  skip: 'Skip',
  answer: (condition: string) => `One answer is \`${condition}\`.`,
  unevaluable:
    'The condition could not be evaluated, which counts as broken. Test an optional field with has() before you read it.',
  written: {
    onBroken: 'Test 1 of 2: does it catch the flaw?',
    onSolution: 'It has caught the flaw. Test 2 of 2: does it accept the repaired manifests?',
    tooWeak: 'Too weak. These manifests break the promise, but your condition noticed nothing.',
    tooStrict: 'Too strict. It also rejects manifests that keep the promise.',
    inconclusive: 'The search could not decide your condition.',
    right: 'Your condition catches the flaw, and accepts the repaired manifests.',
  },
  repairIntro: (budget: AttackBudget) =>
    `Edit the files until the promise holds in every case with ${boundText(budget).en}. To add an object, write it below a line with \`---\`.`,
  outdated:
    'This promise has changed since you edited these files. To get its current files, choose More and then Reset.',
  testRepair: 'Test the repair',
  solution: (file: string) => `Show a solution for ${file}`,
  reset: {
    label: 'Reset',
    question: 'Reset the files?',
    help: 'This discards your edits. If you have already kept the promise, it still counts.',
    no: 'Cancel',
    yes: 'Reset the files',
  },
  tooLong: 'This text is too long to save or test. Shorten it.',
}

export type PromiseStrings = typeof EN

const ZH_CN: typeof EN = {
  stages: { write: '修改条件', attack: '攻击它', search: '自动搜索', repair: '修复它' },
  verbs: {
    NodeCrash: '断电',
    NodeDrain: '腾空',
    PodDeletion: '删除',
    ContainerCrash: '崩溃',
    NetworkPartition: '切断',
    ControllerCrash: '崩溃',
    KubeletCrash: '停止 kubelet',
    WatchDelay: '延迟 watch 事件',
    StaleKubeletRestart: '用过期数据重启 kubelet',
    WatchDrop: '中断 watch',
    RequestLoss: '丢弃一个请求',
    ResponseLoss: '丢弃一个响应',
    StaleControllerRestart: '用过期数据重启',
    LeaderCrash: '让领导者崩溃',
    LeaderPartition: '隔离领导者',
    CloudApiOutage: '停止其 API',
    LoadBalancerDelay: '延迟负载均衡器',
    InstanceDeletion: '删除',
    ContainerHang: '卡死',
    NetworkDelay: '拖慢',
    DnsOutage: '停止',
    RegistryOutage: '停止',
    NodeUpgrade: '升级',
    SpotReclaim: '回收',
    NodeIsolation: '隔离',
  },
  lasting: (verb, length) => `${verb} ${timeText(length, 'zh-cn')}`,
  targets: {
    controller: '控制器',
    'control plane component': '控制平面',
    'cloud provider': '云提供商',
    'cluster DNS': '集群 DNS',
    registry: '镜像仓库',
    'set of managed nodes': '节点池',
  },
  clickables: {
    Pod: ['一个 Pod '],
    node: ['一个节点'],
    'worker node': ['一个节点'],
    'cloud instance': ['一个节点'],
    'Pod or node': ['一个 Pod ', '一个节点'],
    'pair of nodes': ['节点之间的连接'],
  },
  box: '最后一行的方框',
  cluster: '集群',
  invitation: (count, targets) => `你可以制造 ${count} 个故障。点击${targets}来试着打破承诺。`,
  yourTurn: (targets) => `时间已停下等你。点击${targets}即可在此刻制造故障，也可以按“播放”等待更好的时机。`,
  watching: '看看集群如何应对。',
  tooLate: (period) => `故障必须在前 ${timeText(period, 'zh-cn')}内依次开始。点击图表可以回到之前的时刻。`,
  survived: '承诺没有被打破。按“撤销”换一种方法，或者按“自动搜索”。',
  states: { holds: '目前成立', waiting: '期限计时中', idle: '尚未判定' },
  despiteErrors: '有错误，但仍成立',
  youBrokeIt: '你打破了承诺。',
  faultsLeft: (count) => `还剩 ${count} 个故障`,
  play: '播放',
  pause: '暂停',
  undo: '撤销',
  searching: '正在搜索',
  trying: '搜索能用的故障和你一样。它会逐一尝试各个目标和时刻。',
  shrinking: '搜索已经打破了承诺，正在寻找更简单的做法。',
  runsSoFar: (count) => `已运行 ${count} 次`,
  stop: '停止搜索',
  noVerdict: '没有结论',
  undecided: '无法测试这个承诺，原因如下：',
  undecidedAt: (place) => `${place} 处有问题，因此无法测试这个承诺。`,
  crashed: '搜索失败。如果这台计算机已离线或内存不足，请解决后重试。',
  kept: '承诺守住了',
  scope: (count, budget) =>
    `搜索尝试了 ${count} 种情况（${boundText(budget)['zh-cn']}），都没能打破承诺。你也可以亲手攻击它。`,
  rematch: (count) => `搜索尝试了 ${count} 种情况，承诺都守住了。现在重演之前打破承诺的那次攻击。`,
  sameAttack: '重演同一次攻击',
  heldThisTime: '这次承诺守住了。按“撤销”可以换一种攻击试试。',
  guard: (rule) => `承诺还要求：“${rule}”。`,
  repairFailed: '修复未通过',
  failures: {
    unchanged: '你还没有修改文件。',
    underAttack: '搜索攻击了修复后的集群，承诺仍被打破。',
    withoutFault: '修改之后，即使没有故障也会出问题。',
    neverReady: '修改之后，应用无法启动。',
  },
  starts: '应用已就绪',
  tried: '尝试了什么',
  cases: '一种情况是故障、目标和时刻的一种组合，等价的情况共用一次运行。搜索只尝试了以下故障：',
  skipped: '如果某种情况的开始时刻只比已通过的情况晚不到一秒，搜索会跳过它。',
  edit: '编辑文件',
  files: '文件',
  originals: '原始文件',
  hintsLeft: (count) => `还剩 ${count} 条提示`,
  hint: '提示',
  cure: {
    searching: 'kubefold 正在尝试修复方法……',
    tried: '做了以下修改之后，上次失败的那次运行能够通过：',
    untried: '以下修改也许有用，但 kubefold 尚未验证：',
    none: 'kubefold 没有可建议的修复方法。请测试修复，并阅读结果中的说明。',
  },
  writeIntro: {
    always:
      '写一个条件：只要承诺成立，它就为真。我们会测试两次：它必须能发现“更多”中那些清单的缺陷，并且接受修复后的版本。',
    never:
      '写一个条件：只有承诺被打破时，它才为真。我们会测试两次：它必须能发现“更多”中那些清单的缺陷，并且接受修复后的版本。',
  },
  testCondition: '测试条件',
  skip: '跳过',
  answer: (condition) => `参考答案：\`${condition}\``,
  unevaluable: '条件无法求值，这也算作被打破。读取可选字段之前，请先用 has() 检测它。',
  written: {
    onBroken: '测试 1/2：它能发现缺陷吗？',
    onSolution: '它发现了缺陷。测试 2/2：它接受修复后的清单吗？',
    tooWeak: '太宽松了。这些清单会打破承诺，你的条件却没有发现。',
    tooStrict: '太严格了。它连能守住承诺的清单也拒绝了。',
    inconclusive: '搜索无法判定你的条件。',
    right: '你的条件发现了缺陷，也接受了修复后的清单。',
  },
  repairIntro: (budget) =>
    `修改文件，直到承诺在限定范围（${boundText(budget)['zh-cn']}）的每种情况下都成立。要添加对象，先加一行 \`---\`，再写在它下面。`,
  outdated: '在你修改这些文件之后，这个承诺有了变化。要获取当前的文件，请依次选择“更多”和“重置”。',
  testRepair: '测试修复',
  solution: (file) => `查看 ${file} 的参考解答`,
  reset: {
    label: '重置',
    question: '要重置文件吗？',
    help: '这会丢弃你的修改。如果你已经守住过这个承诺，成绩仍然有效。',
    no: '取消',
    yes: '重置文件',
  },
  tooLong: '内容太长，无法保存或测试。请缩短后再试。',
}

export const PROMISE_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
