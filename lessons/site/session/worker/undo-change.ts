/**
 * What the button Undo does: it takes back the last change, together with the read-only commands after it. For example, a learner runs
 * `kubectl delete pod web`, then `kubectl get pods`, and then `why`. One Undo takes back all three, so the Pod exists again.
 */
import type { Fact } from '#engine/cluster/fact.ts'
import { canUndo } from '#engine/cluster/history.ts'
import { onlyLooks } from './only-looks.ts'
import { beforeAction, type Session, switchHistory, undo } from './session.ts'

/** These change nothing in the cluster, but give an answer, may write a file, or may run another command. */
const HAS_OTHER_EFFECT = /(^|[;&|])\s*(answer|kubefold|env \S)|\$\(|`/

/**
 * Whether an action changes nothing, as `kubectl get pods` does. Ctrl-C and a fetched URL count as such too. They are parts of a command,
 * and that command's own line decides whether it is a change.
 */
function isLook(fact: Fact): boolean {
  if (fact.type === 'line/entered') return onlyLooks(fact.line) && !HAS_OTHER_EFFECT.test(fact.line)
  return fact.type === 'url/fetched' || (fact.type === 'key/pressed' && fact.press === 'interrupt')
}

/** Undoes the last change together with the commands after it that only looked. Without a change, it undoes the last command. */
export function undoLastChange(session: Session): Session {
  const { history, undone, jumps = [] } = session
  // A jump restarts the cluster and replays a lesson's steps. It counts as a change, even if its last command only reads.
  const endsJump = (fact: Fact): boolean => jumps.some(({ last }) => last === fact)
  const change = history.actions.findLastIndex(({ fact }) => !isLook(fact) || endsJump(fact))
  const isUndoable = canUndo({ ...history, actions: history.actions.slice(0, change + 1) })
  if (session.catchUp || !isUndoable || change === history.actions.length - 1) return undo(session)
  const beforeLooks = switchHistory(session, beforeAction(history, change + 1))
  return { ...undo(beforeLooks), undone: [...undone, history] }
}
