/** Work at a stretch, ms: twenty panels that come in one piece would else hold up the pointer and the keys. */
const stretch = 8

/** Lets the browser answer its user. A timer would wait long in a page that is not seen. */
export function breath(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.addEventListener('message', () => { port1.close(); resolve() }, { once: true })
    port1.start()
    port2.postMessage(null)
  })
}

/** Calls `onLine` for each non-empty line of a stream, as soon as the line is whole and the last call has settled. Rejects as the stream does. */
export async function readLines(body: ReadableStream<Uint8Array>, onLine: (line: string) => unknown): Promise<void> {
  const reader = body.getReader()
  const decoder = new TextDecoder()
  let rest = ''
  let began = performance.now() // not per piece: those that have arrived are all read in one task
  try {
    for (;;) {
      const { done, value } = await reader.read()
      rest += done ? decoder.decode() : decoder.decode(value, { stream: true })
      let from = 0
      for (let end = rest.indexOf('\n'); end >= 0; end = rest.indexOf('\n', from)) {
        const line = rest.slice(from, end).trim()
        from = end + 1
        if (!line) continue
        await onLine(line)
        if (performance.now() - began > stretch) {
          await breath()
          began = performance.now()
        }
      }
      rest = rest.slice(from)
      if (done) break
    }
    if (rest.trim()) await onLine(rest.trim())
  } finally {
    reader.releaseLock()
  }
}
