// Reads the options of panel types from the type declarations of `@grafana/schema`.
import { fileURLToPath } from 'node:url'
import ts from 'typescript'

/**
 * @typedef {object} Option
 * @property {string} path below `options`, or starting with `custom.`; `*` stands for each element of a list
 * @property {any[]} values all values of a choice, or examples of any other type
 * @property {any} [default] if the package declares one
 */

const DIST = fileURLToPath(new URL('node_modules/@grafana/schema/dist', import.meta.url))
const COMMON = `${DIST}/types/index.d.ts`
const FOLDERS = { dashlist: 'dashboardlist', annolist: 'annotationslist' }
/** These panels declare no `FieldConfig` of their own. */
const COMMON_FIELD_CONFIGS = { table: 'TableFieldOptions', geomap: 'HideableFieldConfig' }

/** @type {(type: string) => string} */
const moduleOf = (type) => `raw/composable/${FOLDERS[type] ?? type.replace('-', '').toLowerCase()}/panelcfg/x/types.gen`

/** @type {(checker: ts.TypeChecker, type: ts.Type, path: string[], outer?: ts.Type[]) => [string, any][]} paths, each with a value */
function leaves(checker, type, path, outer = []) {
  if (outer.includes(type)) return []
  if (type.isUnion()) return type.types.flatMap((one) => leaves(checker, one, path, outer))
  const leaf = (value) => [[path.join('.'), value]]
  if (type.isLiteral()) return leaf(type.value)
  if (type.flags & ts.TypeFlags.BooleanLiteral) return leaf(checker.typeToString(type) === 'true')
  if (type.flags & ts.TypeFlags.Number) return leaf(7)
  if (checker.isArrayType(type)) return leaves(checker, checker.getTypeArguments(type)[0], [...path, '*'], outer)
  const members = type.flags & ts.TypeFlags.StructuredType ? type.getProperties() : []
  if (members.length === 0) return leaf('other')
  return members.flatMap((member) => leaves(checker, checker.getTypeOfSymbol(member), [...path, member.name], [...outer, type]))
}

/**
 * @param {string[]} panelTypes
 * @returns {Promise<Map<string, Option[]>>} without the types that the package does not have
 */
export async function schemaOptions(panelTypes) {
  const fileOf = (type) => `${DIST}/types/${moduleOf(type)}.d.ts`
  const settings = { lib: ['lib.es5.d.ts'], types: [], paths: { '@grafana/schema': [COMMON] } }
  const program = ts.createProgram([COMMON, ...panelTypes.map(fileOf)], settings)
  const checker = program.getTypeChecker()
  const declared = (file, name, path) => {
    const symbol = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file))).find((one) => one.name === name)
    return symbol && leaves(checker, checker.getDeclaredTypeOfSymbol(symbol), path)
  }
  const result = new Map()
  for (const type of panelTypes.filter((one) => program.getSourceFile(fileOf(one)))) {
    const custom = declared(fileOf(type), 'FieldConfig', ['custom']) ?? declared(COMMON, COMMON_FIELD_CONFIGS[type], ['custom']) ?? []
    const all = [...declared(fileOf(type), 'Options', []), ...custom]
    const { defaultOptions, defaultFieldConfig } = await import(`${DIST}/esm/${moduleOf(type)}.mjs`)
    const option = (path) => ({
      path,
      values: [...new Set(all.filter((leaf) => leaf[0] === path).map((leaf) => leaf[1]))],
      default: path.split('.').reduce((value, name) => value?.[name], { ...defaultOptions, custom: defaultFieldConfig }),
    })
    result.set(type, [...new Set(all.map(([path]) => path))].map(option))
  }
  return result
}
