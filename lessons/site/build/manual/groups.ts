/** The pages of the manual by use, read from the README's table "Documentation". */
import { readFileSync } from 'node:fs'
import { README } from './files.ts'

export interface Group {
  readonly title: string
  readonly pages: readonly { readonly label: string; readonly file: string }[]
}

export function readGroups(): readonly Group[] {
  const section = /^## Documentation$(.*?)(?=^## |$(?![\s\S]))/ms.exec(readFileSync(README, 'utf8'))?.[1] ?? ''
  return [...section.matchAll(/^\| (.+?) \| (\[.+) \|$/gm)].map(([, title, links]) => ({
    title: title!,
    pages: [...links!.matchAll(/\[(.+?)\]\((.+?)\)/g)].map(([, label, file]) => ({ label: label!, file: file! })),
  }))
}
