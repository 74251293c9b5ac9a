/** A kubectl and Helm client with files in memory and no cluster, which makes one input cheap. */
import type { Client } from '../../engine/kubectl/client.ts'
import '../../engine/parts/index.ts'

/** The paths are relative to the working directory, `/work`. */
export function memoryClient(contents: Readonly<Record<string, string>>): Client {
  const files = new Map(Object.entries(contents).map(([path, text]) => [`/work/${path}`, text]))
  const list = (path: string): string[] | undefined => {
    const inside = [...files.keys()].filter((file) => file.startsWith(`${path}/`))
    return inside.length > 0
      ? [...new Set(inside.map((file) => file.slice(path.length + 1).split('/')[0]!))]
      : undefined
  }
  const ignore = (): undefined => undefined
  return {
    now: 0,
    nowUnix: 0,
    draw: () => 0.5,
    send: () => ({ code: 0, body: 'connection refused' }),
    files: { read: (path) => files.get(path), list, write: ignore, remove: ignore, makeDirectory: ignore },
    env: {},
    workingDirectory: '/work',
  }
}
