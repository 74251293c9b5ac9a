/**
 * Finds the addresses of Services in what running containers are given: variables, arguments, ConfigMaps and Secrets. A program is taken to
 * need each address of another workload that it is given.
 */
import { base64OfText, textOfBase64 } from '../../std/base64.ts'
import { jsonTextAt } from '../../std/json-value.ts'
import {
  containerFields,
  dataFields,
  type Entry,
  type Field,
  fieldAt,
  fieldsMatching,
  findEntry,
  runsPods,
  selectedWorkloads,
  siblingField,
} from './entries.ts'
import { keyFields, type Link } from './links.ts'
import { createMutation, type Mutation, type MutationType, setField } from './mutation.ts'

export interface Address {
  readonly field: Field
  readonly client: Entry
  readonly service: Entry
  /** The host and the port as they are written, and their offset in the text of the field. */
  readonly text: string
  readonly offset: number
  readonly port: number | undefined
}

/** `db`, `db:5432` or `db.shop.svc.cluster.local:5432`, but not a part of a path or the user in `db:secret@host`. */
const HOST_AND_PORT =
  /(?<=^|[\s"'=,@]|:\/\/)([a-z][a-z\d-]*)(?:\.([a-z\d-]+)(?:\.svc(?:\.cluster\.local)?)?)?(?::(\d+))?(?=$|[\s"',;/?])/g

/** `DB_HOST: db` is an address, and `DB_USER: db` is not. */
const NAME_OF_HOST = /(host|hostname|addr|address|server|endpoint)$/i

/** `NO_PROXY` and `ALLOWED_ORIGINS` list addresses that the program does not call. */
const NAME_OF_FILTER = /no_proxy|origin|cors|allowed/i

const isEncoded = ({ entry, path }: Field): boolean => entry.kind === 'Secret' && path[0] === 'data'

export const decodedText = (field: Field): string =>
  isEncoded(field) ? textOfBase64(jsonTextAt(field.value)) : jsonTextAt(field.value)

function addressesInField(entries: readonly Entry[], client: Entry, field: Field): readonly Address[] {
  const setting = String(field.path.at(-1) === 'value' ? siblingField(field, 'name').value : field.path.at(-1))
  if (NAME_OF_FILTER.test(setting)) return []
  const whole = decodedText(field)
  return [...whole.matchAll(HOST_AND_PORT)].flatMap((match) => {
    const [text, name, namespace = client.namespace, digits] = match
    const service = findEntry(entries, 'Service', namespace, name)
    if (!service || selectedWorkloads(entries, service).includes(client)) return []
    const before = whole.slice(whole.lastIndexOf('\n', match.index) + 1, match.index)
    const isAddress = digits || /(:\/\/|@)$/.test(before) || (text === whole && NAME_OF_HOST.test(setting))
    if (!isAddress || /^\s*(#|echo )/.test(before)) return []
    const impliedPort = before.endsWith('http://') ? 80 : undefined
    const port = digits ? Number(digits) : impliedPort
    if (port && !fieldsMatching(fieldAt(service), 'spec.ports.*.port').some(({ value }) => value === port)) return []
    return [{ field, client, service, text, offset: match.index, port }]
  })
}

/** The values that reach a container through a link. A variable in `env` overrides the key with its name in `envFrom`. */
function deliveredData(link: Link): readonly Field[] {
  const { entry, path } = link.field
  const named = keyFields(link).map(({ value }) => value)
  const overriding = path.includes('envFrom')
    ? fieldsMatching(fieldAt(entry, ...path.slice(0, path.indexOf('envFrom'))), 'env.*.name')
    : []
  return dataFields(link.target).filter(({ path: [, key] }) =>
    named.length > 0 ? named.includes(key) : !overriding.some(({ value }) => value === key),
  )
}

export const resolvedAddresses = (entries: readonly Entry[], needed: readonly Link[]): readonly Address[] =>
  entries.filter(runsPods).flatMap((client) => {
    const own = containerFields(client).flatMap((container) =>
      fieldsMatching(container, 'env.*.value', 'command.*', 'args.*'),
    )
    const delivered = needed.filter(({ field }) => field.entry === client).flatMap(deliveredData)
    return [...own, ...delivered].flatMap((field) => addressesInField(entries, client, field))
  })

/** The description quotes only the host and the port, because the rest of the field may hold a password. */
export function addressMutation(
  type: MutationType,
  { field, client, service, text, offset }: Address,
  replacement: string,
): Mutation {
  const whole = decodedText(field)
  const changed = whole.slice(0, offset) + replacement + whole.slice(offset + text.length)
  const edit = setField(field, isEncoded(field) ? base64OfText(changed) : changed)
  const mutation = createMutation(type, field, `has ${replacement} instead of ${text}`, [edit], [client, service])
  return { ...mutation, names: [...mutation.names, replacement.split(/[.:]/)[0]!] }
}
