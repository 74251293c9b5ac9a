/** Reads from the settings of a workload whether its program elects a leader. */
import type { Target } from './remedy.ts'
import { settingsOf } from './settings.ts'

/**
 * A switch such as `--leader-elect`, `DISABLE_LEADER_ELECTION` or `leaderElection: {enabled`. Captures a negation before it, one after
 * it, and the start of what follows. `--leader-elect-lease-duration` is another setting.
 */
const SWITCH =
  /(?:(?<![a-z])(no|disable|skip)[-_.]?)?leader[-_.]?elect(?:ion)?(?:(?:[-_.]|"?:[\s{"]*)?(?:enabled?|(disabled?)))?(?![\w.-])(?=(.{0,12}))/gi

const VALUE = /^["']?\s*[=: ]\s*["']?(?:(true|yes|on|1)|(false|no|off|0))\b/i

/** ingress-nginx has no switch, and elects a leader under the name in `--election-id`. */
const LOCK_NAME = /election.id/i

/** For each switch, whether it turns the election on. One whose value is not known is left out. */
function switchesIn(text: string, isFile: boolean): readonly boolean[] {
  return [...text.matchAll(SWITCH)].flatMap(([, before, after, rest = '']) => {
    const [, on, off] = VALUE.exec(rest) ?? []
    const isBareFlag = !isFile && /^(?:\s|$)/.test(rest)
    if (!on && !off && !isBareFlag) return []
    const isNegated = Boolean(before ?? after)
    return isNegated ? Boolean(off) : !off
  })
}

/** Undefined if the settings do not show it. If they disagree, it counts as off. */
export function leaderElectionOf(target: Target): 'on' | 'off' | undefined {
  const running = settingsOf(target).filter(({ isInit }) => !isInit)
  const given = running.flatMap((one) => one.given)
  const switches = [
    ...given.flatMap((text) => switchesIn(text, false)),
    ...running.flatMap(({ files }) => files).flatMap((text) => switchesIn(text, true)),
  ]
  if (switches.includes(false)) return 'off'
  return switches.length > 0 || given.some((text) => LOCK_NAME.test(text)) ? 'on' : undefined
}
