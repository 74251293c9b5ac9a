/**
 * What a change does to a link that resolved in its base.
 *
 * - `broken`: the change deletes the target, or points the link at nothing.
 * - `target-renamed`: the change renames the target, and forgets this link. Even if the old object stays, no later change reaches it.
 * - `target-stays`: the target leaves the files, but the tool does not delete it, as `kubectl apply` does not. Only a new installation lacks it.
 * - `target-moves`: something else, such as an operator or another application, seems to provide the target from now on.
 * - `may-be-optional`: the link is broken, but the application may work without it.
 */
export type LinkChange = 'broken' | 'target-renamed' | 'target-stays' | 'target-moves' | 'may-be-optional'

/** Such a change is an error. Any other gets a warning. */
export const breaksLink = (change: LinkChange | undefined): boolean =>
  change === 'broken' || change === 'target-renamed'
