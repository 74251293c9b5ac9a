/** The exit codes of the `kubefold` command. `kubefold check --help` documents them. */

export const EXIT = { ok: 0, failed: 1, usage: 2, internal: 3, inconclusive: 4 } as const
