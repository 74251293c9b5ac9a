/** Recognises the templates of a Helm chart by their paths. A field can be written in another file than its object. */

export const isTemplateFile = (file: string): boolean => /(^|\/)templates\//.test(file)

/** A file such as `_helpers.tpl`, which only defines named templates. */
export const isPartialFile = (file: string): boolean => isTemplateFile(file) && /\/_[^/]*$/.test(file)
