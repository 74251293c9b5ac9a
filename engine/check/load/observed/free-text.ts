/**
 * The fields of a real cluster's object in which a copy of a secret is masked. They hold either text that Kubernetes
 * reports, such as the `message` of an Event, or data that only programs read, such as `args`.
 *
 * Other fields stay as they are, because they must still match each other, as a selector must match a label.
 */
export const FREE_TEXT: ReadonlySet<string> = new Set(['message', 'annotations', 'data', 'args', 'command', 'value'])
