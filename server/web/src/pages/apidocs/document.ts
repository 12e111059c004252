import { request } from '../../api/client'
import { array, object, optional, record, string, withDefault, type Decoded, type Decoder } from '../../api/decode'
import type { Result } from '../../api/result'

export type Schema = {
  $ref?: string | undefined
  type?: string | undefined
  enum: string[]
  required: string[]
  properties: Record<string, Schema>
  additionalProperties?: Schema | undefined
  items?: Schema | undefined
  anyOf: Schema[]
  allOf: Schema[]
}

const schema: Decoder<Schema> = (value, field) => schemaMembers(value, field)
const schemaMembers = object({
  $ref: optional(string),
  type: optional(string),
  enum: withDefault(array(string), []),
  required: withDefault(array(string), []),
  properties: withDefault(record(schema), {}),
  additionalProperties: optional(schema),
  items: optional(schema),
  anyOf: withDefault(array(schema), []),
  allOf: withDefault(array(schema), []),
})
const payload = object({ content: record(object({ schema })) })
const operation = object({
  operationId: string,
  tags: array(string),
  summary: string,
  'x-permission': string,
  parameters: array(object({ name: string, in: string, schema })),
  requestBody: optional(payload),
  responses: record(payload),
})
const apiDocument = object({ paths: record(record(operation)), components: object({ schemas: record(schema) }) })

export type Payload = Decoded<typeof payload>
export type Operation = Decoded<typeof operation> & { method: string; path: string }
export type ApiDocument = Decoded<typeof apiDocument>

export const readDocument = (signal: AbortSignal): Promise<Result<ApiDocument>> => request('api/openapi.json', apiDocument, { signal })

/** The operations that contain every word of `search`, by group. */
export function groupsOf({ paths }: ApiDocument, search: string): [string, Operation[]][] {
  const words = search.toLowerCase().split(/\s+/)
  const groups = new Map<string, Operation[]>()
  for (const [path, methods] of Object.entries(paths)) {
    for (const [method, one] of Object.entries(methods)) {
      const group = one.tags.join()
      const text = `${method} ${path} ${one.summary} ${group}`.toLowerCase()
      if (words.every((word) => text.includes(word)))
        groups.set(group, [...(groups.get(group) ?? []), { ...one, method: method.toUpperCase(), path }])
    }
  }
  return [...groups].toSorted(([a], [b]) => a.localeCompare(b))
}

/** Formats a schema in TypeScript notation. A named type is expanded where it first occurs. */
export function schemaText(root: Schema, named: Record<string, Schema>): string {
  const seen = new Set<string>()
  function text(one: Schema, indent: string): string {
    const name = one.$ref?.split('/').pop()
    if (name) {
      const target = seen.has(name) ? undefined : named[name]
      seen.add(name)
      return target ? `${name} ${text(target, indent)}` : name
    }
    const parts = [...one.anyOf, ...one.allOf].map((part) => text(part, indent))
    if (parts.length > 0) return parts.join(one.anyOf.length > 0 ? ' | ' : ' & ')
    if (one.enum.length > 0) return one.enum.map((choice) => `"${choice}"`).join(' | ')
    if (one.items) return `Array<${text(one.items, indent)}>`
    if (one.additionalProperties) return `Record<string, ${text(one.additionalProperties, indent)}>`
    const fields = Object.entries(one.properties).map(
      ([key, value]) => `${indent}  ${key}${one.required.includes(key) ? '' : '?'}: ${text(value, `${indent}  `)}\n`,
    )
    return fields.length > 0 ? `{\n${fields.join('')}${indent}}` : (one.type ?? 'any')
  }
  return text(root, '')
}
