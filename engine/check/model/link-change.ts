/**
 * What a change does to a link that resolved in its base.
 *
 * - `broken`: the change deletes the target, or points the link at nothing.
 * - `target-stays`: the target leaves the files, but the tool does not delete it. Only a new installation lacks it.
 * - `target-moves`: something outside the files seems to provide the target from now on.
 */
export type LinkChange = 'broken' | 'target-stays' | 'target-moves'
