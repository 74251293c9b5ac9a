/** The most runs that a Check may ask for. It is apart from the schema, so that the flags of `check` do not load zod. */
export const MAX_RUNS = 100_000
