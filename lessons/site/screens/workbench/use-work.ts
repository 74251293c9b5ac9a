/** Which work is open on the workbench, and its files. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { draftStore, loadDraft, openWorkStore, saveDraft } from '../../features/workbench/drafts.ts'
import { OWN_SOURCE, OWN_WORK, sourceOfExample, type Topic } from './examples.ts'

export interface Work {
  readonly name: string
  readonly source: CheckSource
  readonly isEdited: boolean
  readonly open: (name: string) => void
  /** For typing, which the editor can undo by itself. */
  readonly edit: (source: CheckSource) => void
  /** Opens that work with other files, or without any edits. It can be undone until the next change. */
  readonly replace: (name: string, source: CheckSource | undefined) => void
  readonly undo: (() => void) | undefined
}

interface Opened {
  readonly name: string
  readonly draft: CheckSource | undefined
  readonly replaced?: Opened | undefined
}

export function useWork(topics: readonly Topic[]): Work {
  const originals = useMemo(() => {
    const files = topics.flatMap(({ examples }) => examples.flatMap(({ wrong, right }) => [wrong, right]))
    return new Map([...files.map((file) => [file.name, sourceOfExample(file)] as const), [OWN_WORK, OWN_SOURCE]])
  }, [topics])
  const read = (name: string): Opened => {
    const draft = loadDraft(name)
    return draft || originals.has(name) ? { name, draft } : read([...originals.keys()][0]!)
  }
  const [{ name, draft, replaced }, setOpened] = useState(() => read(openWorkStore.load() ?? ''))
  useEffect(() => {
    openWorkStore.save(name)
    return draftStore.at(name).watch(() => setOpened(read(name)))
  }, [name])
  const write = (next: Opened): void => {
    saveDraft(next.name, next.draft)
    setOpened({ ...read(next.name), replaced: next.replaced })
  }
  return {
    name,
    source: draft ?? originals.get(name)!,
    isEdited: draft !== undefined,
    open: (other) => setOpened(read(other)),
    edit: (source) => write({ name, draft: source }),
    replace: (other, source) => write({ name: other, draft: source, replaced: read(other) }),
    undo: replaced && (() => write(replaced)),
  }
}
