/** Parses lines of `Name: value`. Returns undefined if a line has another form or repeats a name. */
export function parseHeaders(text: string): Record<string, string> | undefined {
  const headers = new Map<string, string>()
  for (const line of text.split('\n').filter((one) => one.trim())) {
    const [, name, value = ''] = /^([^\s:]+):\s*(.*)$/.exec(line.trim()) ?? []
    if (!name || headers.has(name.toLowerCase())) return undefined
    headers.set(name.toLowerCase(), value)
  }
  return Object.fromEntries(headers)
}
