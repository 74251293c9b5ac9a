/** Lets a page look for stored answers without loading the code that reads them. */
export const PRACTICE_KEY = 'practice'
