// Formats a server text from its id and arguments. shared/languages/servertexts.cpp does the same for the console and the renderer.

/** As UserText::maxDepth. */
const MAX_DEPTH = 8

/** Returns a function that translates `{id, args}`. Its result is undefined if any id is not in `patterns` or an argument is missing. */
export function translatorOf(patterns: Record<string, string>): (translation: unknown) => string | undefined {
  function format(translation: unknown, depth: number): string | undefined {
    const { id, args = [] } = (translation ?? {}) as { id?: unknown; args?: unknown }
    if (typeof id !== 'string' || !Array.isArray(args) || depth > MAX_DEPTH) return undefined
    const values = args.map((each: unknown) => (typeof each === 'string' ? each : format(each, depth + 1)))
    if (values.includes(undefined)) return undefined
    if (id === 'text.join') return values.join('')
    const pattern = Object.hasOwn(patterns, id) ? patterns[id] : undefined
    if (pattern?.match(/%[1-9]/g)?.some((placeholder) => Number(placeholder[1]) > values.length)) return undefined
    return pattern?.replace(/%([1-9])/g, (_, number: string) => values[Number(number) - 1] ?? '')
  }
  return (translation) => format(translation, 1)
}
