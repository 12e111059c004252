export type Completion = { from: number; to: number; options: string[] }

const MAX_OPTIONS = 200

/** The `variables` that fit the reference at the cursor, and the text that they replace. `isRequested`: also without a `$`. */
export function completeVariable(text: string, cursor: number, variables: string[], isRequested: boolean): Completion {
  const started = /\$(\{?)([\p{L}\d_.["]*)$/u.exec(text.slice(0, cursor))
  const typed = started?.[2]?.toLowerCase() ?? ''
  const rest = started?.[1] ? (/^[\p{L}\d_.[\]"]*\}/u.exec(text.slice(cursor))?.[0] ?? '') : ''
  const options = started || isRequested ? variables.filter((one) => one.toLowerCase().includes(typed)) : []
  return { from: started?.index ?? cursor, to: cursor + rest.length, options: options.slice(0, MAX_OPTIONS) }
}
