/** Decides whether the command prints colors. */

/** FORCE_COLOR takes precedence over NO_COLOR, as in Node. */
export function wantsColor(stream: { readonly isTTY?: boolean } = process.stdout, env = process.env): boolean {
  if (env.FORCE_COLOR !== undefined) return env.FORCE_COLOR !== '0' && env.FORCE_COLOR !== 'false'
  return stream.isTTY === true && !env.NO_COLOR && env.TERM !== 'dumb'
}
