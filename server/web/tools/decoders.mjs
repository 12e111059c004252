// Makes a decoder for each type of generated/api.ts. Each is a module of its own, so that a page loads only those that it uses.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const PRIMITIVES = { string: 'd.string', integer: 'd.number', number: 'd.number', boolean: 'd.boolean', unknown: 'd.unknown' }

/**
 * Splits a union at the bars that are outside brackets.
 * @param {string} type
 * @returns {string[]}
 */
const alternativesOf = (type) => type.split(/ \| (?![^(<]*[)>])/)

/**
 * @param {string} type
 * @param {(name: string) => string} named gives the decoder of a declared type
 * @returns {string}
 */
function decoderOf(type, named) {
  const alternatives = alternativesOf(type)
  const present = alternatives.filter((each) => each !== 'null')
  if (present.length < alternatives.length) return `d.optional(${decoderOf(present.join(' | '), named)})`
  if (type.startsWith("'")) return `d.oneOf(${present.join(', ')})`
  if (present.length > 1) return `d.either(${decoderOf(present[0], named)}, ${decoderOf(present.slice(1).join(' | '), named)})`
  if (type.endsWith('[]')) return `d.array(${decoderOf(type.slice(0, -2).replace(/^\((.*)\)$/, '$1'), named)})`
  if (type.startsWith('Record<')) return `d.record(${decoderOf(type.replace(/^Record<string, (.*)>$/, '$1'), named)})`
  return PRIMITIVES[type] ?? named(type)
}

/**
 * @param {string} line such as `  seats?: integer // default 4`
 * @param {(name: string) => string} named
 * @returns {string[]} nothing for the translation of a text, which object() applies
 */
function fieldOf(line, named) {
  const [, name, isOptional, type, absent] = /^ {2}(\w+)(\?)?: (.*?)(?: \/\/ default (.*))?$/.exec(line) ?? []
  if (!name) throw new Error(`generated/api.ts has a field that cannot be read: ${line}`)
  if (name.endsWith('Translation')) return []
  const decoder = decoderOf(type, named)
  const hasDefault = absent !== undefined && !(type.startsWith("'") && absent === '""')
  return [`  ${name}: ${hasDefault ? `d.sparse(${decoder}, ${absent})` : isOptional ? `d.optional(${decoder})` : decoder},\n`]
}

/**
 * Where a type contains itself, the inner one is not checked, and has the type `unknown`.
 * @param {string} declarations as in generated/api.ts
 * @returns {Map<string, string>} the source of each type's module
 */
export function decoderModules(declarations) {
  const bodies = new Map([...declarations.matchAll(/^export type (\w+) = (\{\n[^]*?^\}|.*)/gm)].map(([, name, body]) => [name, body]))
  const modules = new Map()
  /** @type {(name: string, outer: string[]) => void} */
  const add = (name, outer) => {
    const body = bodies.get(name)
    if (body === undefined) throw new Error(`generated/api.ts does not declare the type ${name}`)
    const imports = new Set([`import * as d from '../../src/api/decode'\n`])
    /** @type {(inner: string) => string} */
    const named = (inner) => {
      if (inner === name || outer.includes(inner)) return 'd.unknown'
      if (!modules.has(inner)) add(inner, [...outer, name])
      imports.add(`import { ${inner} } from './${inner}'\n`)
      return inner
    }
    const lines = body.split('\n').slice(1, -1)
    const decoder = body.startsWith('{')
      ? `d.object({\n${lines.flatMap((line) => fieldOf(line, named)).join('')}})`
      : decoderOf(body, named)
    modules.set(name, `${[...imports].join('')}\nexport const ${name} = ${decoder}\nexport type ${name} = d.Decoded<typeof ${name}>\n`)
  }
  for (const name of bodies.keys()) if (!modules.has(name)) add(name, [])
  return modules
}

/** Writes generated/decoders. Several builds can do that at once, so an unchanged file is left alone. */
export function writeDecoders() {
  const types = join(import.meta.dirname, '../generated/api.ts')
  if (!existsSync(types)) throw new Error('generated/api.ts is missing: build the CMake target mdash_web_types')
  const modules = decoderModules(readFileSync(types, 'utf8'))
  const folder = join(types, '../decoders')
  mkdirSync(folder, { recursive: true })
  for (const [name, source] of [...modules, ['index', [...modules.keys()].map((each) => `export * from './${each}'\n`).join('')]]) {
    const file = join(folder, `${name}.ts`)
    if (!existsSync(file) || readFileSync(file, 'utf8') !== source) writeFileSync(file, source)
  }
}

/**
 * Chunks are formed by imports, so one import of the index would put every decoder into the first chunk.
 * @param {string} code of a module, without its types
 * @returns {string | undefined}
 */
export function importOnlyUsedDecoders(code) {
  const [statement, folder] = /^import \* as Api from ["'](.*\/generated\/decoders)["'];?/m.exec(code) ?? []
  if (!statement) return undefined
  const use = /\bApi\.([A-Z]\w*)/g
  const names = new Set([...code.matchAll(use)].map(([, name]) => name))
  const imports = [...names].map((name) => `import { ${name} as Api_${name} } from '${folder}/${name}';`)
  return code.replace(statement, imports.join(' ')).replace(use, 'Api_$1')
}
