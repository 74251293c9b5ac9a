/** The largest dump that a page opens. Its objects are copied between workers, and each needs several times its size in memory. */
export const MAX_DUMP_MIB = 32
