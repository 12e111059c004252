// Prepares a classic dashboard for another installation, whose import asks for the data sources and constants.
import { isObject, objectAt, objectsAt, textAt, withValue, type Json, type JsonObject } from '../editor/json'
import { knownSources, refOf } from '../queries/sources'

/** By data source UID, or by `$` and the name of a constant. */
type Inputs = Map<string, JsonObject>

/** Declares the input once, and returns the reference to it. */
function declare(inputs: Inputs, key: string, prefix: string, input: JsonObject): string {
  let name = prefix + textAt(input, 'label').toUpperCase().replace(/\W/g, '_')
  const taken = new Set([...inputs.values()].map((one) => one['name']))
  while (taken.has(name)) name += '_'
  if (!inputs.has(key)) inputs.set(key, { name, description: '', ...input })
  return `\${${textAt(inputs.get(key), 'name')}}`
}

function sourceAsInput(written: Json | undefined, inputs: Inputs): Json | undefined {
  const source = written && knownSources().find((one) => one.uid === refOf(written).uid)
  if (!source) return written
  return { type: source.type, uid: declare(inputs, source.uid, 'DS_', { label: source.name, type: 'datasource', pluginId: source.type }) }
}

function withSourceInputs(value: Json, inputs: Inputs): Json {
  if (Array.isArray(value)) return value.map((one) => withSourceInputs(one, inputs))
  if (!isObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [
      name,
      name === 'datasource' ? sourceAsInput(one, inputs) : one && withSourceInputs(one, inputs),
    ]),
  )
}

/** Values that were found in this installation are left out. */
function variableForOthers(variable: JsonObject, inputs: Inputs): JsonObject {
  const [type, label] = [textAt(variable, 'type'), textAt(variable, 'name')]
  if (type === 'query' || type === 'datasource') return { ...variable, current: {}, options: [], refresh: variable['refresh'] || 1 }
  if (type !== 'constant') return variable
  const query = declare(inputs, `$${label}`, 'VAR_', { label, type, value: textAt(variable, 'query') })
  return { ...variable, query, current: { text: query, value: query }, options: [] }
}

export function withInputs(dashboard: JsonObject): JsonObject {
  const inputs: Inputs = new Map()
  const exported = objectAt(withSourceInputs(dashboard, inputs))
  const variables = objectsAt(exported, 'templating.list').map((variable) => variableForOthers(variable, inputs))
  return { ...withValue(exported, 'templating.list', variables), __inputs: [...inputs.values()] }
}
