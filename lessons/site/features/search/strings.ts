/** The texts of a search. */
import { chineseDuration } from '#engine/std/chinese-duration.ts'
import { formatDuration } from '#engine/std/duration.ts'
import type { Millis } from '#engine/std/time.ts'
import type { Bound, ShownRun } from './state.ts'

const NUMBER_FORMAT = new Intl.NumberFormat('en')

/** It labels every cell several times a second, for which `toLocaleString` is too slow. */
const grouped = (count: number): string => NUMBER_FORMAT.format(count)

const counted = (count: number, noun: string): string => `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`

export const timeText = (time: Millis): string => formatDuration(Math.round(time / 100) * 100).replace(/m0s$/, 'm')

const chineseTimeText = (time: Millis): string => chineseDuration(timeText(time))

const EN = {
  deploying: 'Deploying the manifests…',
  searching: 'Looking for a run that breaks it…',
  shrinking: 'Found one. Making it smaller…',
  tryingFixes: 'Trying fixes…',
  judgingOthers: 'Testing the other expectations…',
  working: 'Running…',
  stop: 'Stop',
  stopped: 'Stopped, so there is no verdict',
  stoppedEarly: 'The search was stopped before its end.',
  crashed: 'The search failed. If this computer is offline or short of memory, fix that and start it again.',
  stale: 'Out of date.',
  staleReason: 'This search began before your last change. Search again for a current verdict.',
  inconclusive: 'No verdict',
  notRun: 'Not run, because of an error',
  empty: 'The files contain no manifests',
  broken: (run?: number) => (run === undefined ? 'Broken' : `Broken in run ${grouped(run)}`),
  held: ({ type, count, maxFaults }: Bound): string =>
    ({
      'all-cases': `Holds in ${count === 1 ? 'the only case' : `all ${counted(count, 'case')}`} with at most ${counted(maxFaults, 'fault')}`,
      'tried-cases': `Holds in the ${counted(count, 'case')} tried, with at most ${counted(maxFaults, 'fault')}`,
      random: `Held in ${counted(count, 'random run')} with at most ${counted(maxFaults, 'fault')}`,
      steps: `Held in ${counted(count, 'run')}`,
    })[type],
  boundNotes: {
    'all-cases': 'A case is a choice of faults, targets and moments. Equivalent cases share a run.',
    'tried-cases':
      'Equivalent cases share a run. The search skipped cases that begin less than a second after one that passed.',
    random: 'These runs are a sample, so another run may still break it.',
    steps: 'The search added no faults of its own.',
  },
  kinds: (kinds: readonly string[]) => `Faults tried: ${kinds.join(', ')}.`,
  verdicts: { held: 'held', broken: 'broken', 'not reached': 'not tested', undecided: 'undecided' },
  runs: 'Runs',
  runCount: (count: number) => counted(count, 'run'),
  runsOfPlanned: (count: number, planned: number) => `${grouped(count)} of about ${counted(planned, 'run')}`,
  earlierRuns: (count: number) => `${counted(count, 'earlier run')} not shown`,
  cellHint: 'Each square is one run. Choose one to play it.',
  run: (number: number) => `Run ${grouped(number)}`,
  results: { passed: 'passed', failed: 'failed', incomplete: 'incomplete' },
  noFaults: (seed: number) => `no added fault, seed ${seed}`,
  fault: (kind: string, target: string, at: Millis, duration: Millis) =>
    `${kind} ${target} at ${timeText(at)}${duration > 0 ? ` for ${timeText(duration)}` : ''}`,
  shrunk: (from: number, to: number) => `Shrunk from ${counted(from, 'fault')} to ${to}`,
  playOnlyRun: 'Play the run',
  playing: (title: string) => `Playing: ${title}`,
  counterexample: (number?: number) => (number === undefined ? 'Play the counterexample' : `Counterexample ${number}`),
  close: 'Close',
  loadingPlayer: 'Loading the player…',
  noPlayer: 'The player could not be loaded. Reload the page when you are online.',
  fix: 'Fix:',
  untriedFix: 'Suggestion (not tried):',
  report: 'Report as text',
  coverage: 'What was tried',
  assumptions: 'Assumptions',
}

export type SearchStrings = typeof EN

const ZH_CN: typeof EN = {
  deploying: '正在部署清单…',
  searching: '正在寻找违反期望的运行…',
  shrinking: '已找到反例，正在收缩…',
  tryingFixes: '正在尝试修复方法…',
  judgingOthers: '正在继续检验其余期望…',
  working: '正在运行…',
  stop: '停止',
  stopped: '已停止，没有结论',
  stoppedEarly: '搜索在结束前被停止。',
  crashed: '搜索失败。如果这台计算机已离线或内存不足，请解决后重新搜索。',
  stale: '结果已过期。',
  staleReason: '这次搜索早于你最近的修改。请重新搜索，以得到当前的结论。',
  inconclusive: '没有结论',
  notRun: '存在错误，未运行',
  empty: '文件中没有清单',
  broken: (run) => (run === undefined ? '不成立' : `在第 ${grouped(run)} 次运行中被违反`),
  held: ({ type, count, maxFaults }) =>
    ({
      'all-cases': `在最多 ${maxFaults} 个故障的全部 ${grouped(count)} 种情形中都成立`,
      'tried-cases': `在已尝试的 ${grouped(count)} 种情形中都成立（最多 ${maxFaults} 个故障）`,
      random: `在 ${grouped(count)} 次随机运行中成立（最多 ${maxFaults} 个故障）`,
      steps: `在 ${grouped(count)} 次运行中成立`,
    })[type],
  boundNotes: {
    'all-cases': '一种情形是故障、目标和时刻的一种组合。等价的情形共用一次运行。',
    'tried-cases': '等价的情形共用一次运行。比已通过的情形晚开始不到一秒的情形被跳过。',
    random: '这些运行只是抽样，其他运行仍可能违反期望。',
    steps: '搜索没有额外注入故障。',
  },
  kinds: (kinds) => `已尝试的故障：${kinds.join('、')}。`,
  verdicts: { held: '成立', broken: '被违反', 'not reached': '未测试到', undecided: '无法判定' },
  runs: '各次运行',
  runCount: (count) => `${grouped(count)} 次运行`,
  runsOfPlanned: (count, planned) => `已运行 ${grouped(count)} 次，共约 ${grouped(planned)} 次`,
  earlierRuns: (count) => `未显示较早的 ${grouped(count)} 次运行`,
  cellHint: '每个方块是一次运行，选择一个即可回放。',
  run: (number) => `第 ${grouped(number)} 次运行`,
  results: { passed: '通过', failed: '失败', incomplete: '不完整' },
  noFaults: (seed) => `未额外注入故障，种子为 ${seed}`,
  fault: (kind, target, at, duration) =>
    `第 ${chineseTimeText(at)}对 ${target} 注入 ${kind}${duration > 0 ? `，持续 ${chineseTimeText(duration)}` : ''}`,
  shrunk: (from, to) => `故障从 ${from} 个收缩到 ${to} 个`,
  playOnlyRun: '回放这次运行',
  playing: (title) => `正在回放：${title}`,
  counterexample: (number) => (number === undefined ? '回放反例' : `反例 ${number}`),
  close: '关闭',
  loadingPlayer: '正在加载播放器…',
  noPlayer: '无法加载播放器。请联网后刷新页面。',
  fix: '修复建议：',
  untriedFix: '建议（未经验证）：',
  report: '文字报告',
  coverage: '尝试了什么',
  assumptions: '假设',
}

export const SEARCH_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

export const planText = ({ plan, maskedTargets }: ShownRun, strings: SearchStrings): string =>
  plan.faults
    .map(({ fault, target, at, duration }, index) =>
      strings.fault(fault, maskedTargets?.[index] ?? target, at, duration),
    )
    .join(' · ') || strings.noFaults(plan.seed)
