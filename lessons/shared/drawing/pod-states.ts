/** The one word, and the look, for each state of a Pod. Every drawing uses them. A failure has the name that kubectl gives it. */
import type { Tone } from './model.ts'

/** A Pod is `stopped` if its node has no power, whatever its record says. */
export type PodState = 'waiting' | 'starting' | 'ready' | 'unready' | 'failing' | 'done' | 'leaving' | 'stopped'

const EN: Readonly<Record<PodState, string>> = {
  waiting: 'Pending',
  starting: 'Starting',
  ready: 'Ready',
  unready: 'Not ready',
  failing: 'Failing',
  done: 'Completed',
  leaving: 'Terminating',
  stopped: 'No power',
}

const ZH_CN: typeof EN = {
  waiting: '等待中',
  starting: '启动中',
  ready: '就绪',
  unready: '未就绪',
  failing: '故障',
  done: '已完成',
  leaving: '正在终止',
  stopped: '已断电',
}

export const POD_STATE_NAMES = { en: EN, 'zh-cn': ZH_CN } as const

export const POD_TONES: Readonly<Record<PodState, Tone>> = {
  ready: 'normal',
  waiting: 'warning',
  starting: 'warning',
  unready: 'warning',
  failing: 'bad',
  leaving: 'gone',
  done: 'idle',
  stopped: 'gone',
}
