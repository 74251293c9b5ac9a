/** The work on a promise is stored under this and its name. The closed card needs to know only whether there is any. */
export const WORK_PREFIX = 'promise.'
