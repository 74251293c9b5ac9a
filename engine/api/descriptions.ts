/**
 * Upstream's descriptions of API types and fields. They are large and rarely read, so the host registers a provider and
 * they are looked up on demand.
 *
 * An asynchronous provider throws until it has loaded. Because `reduce` is pure, the fact is then replayed, and the
 * result does not depend on load timing.
 */
import type { TypeName } from './schema.ts'

/** Type → field → text; a type's own text is at ''. */
export type Descriptions = Readonly<Record<TypeName, Readonly<Record<string, string>>>>

const registry: { way: () => Descriptions } = { way: () => ({}) }

export function setDescriptionProvider(provider: () => Descriptions): void {
  registry.way = provider
}

export const descriptionOf = (type: TypeName, field = ''): string | undefined => registry.way()[type]?.[field]
