/** Those in which Excel saves CSV, depending on the system's language. */
export const ENCODINGS =
  'UTF-8 windows-1252 windows-1250 windows-1251 windows-1253 windows-1254 windows-1257 GB18030 Big5 Shift_JIS EUC-KR macintosh'

const MARKS: Record<string, string> = { '239,187,191': 'utf-8', '255,254': 'utf-16le', '254,255': 'utf-16be' }

/** Decodes a file by its byte order mark, or else as `encoding`. Returns undefined if it is not valid in that. */
export function fileText(bytes: Uint8Array, encoding = 'utf-8'): string | undefined {
  const marked = MARKS[bytes.subarray(0, 2).join()] ?? MARKS[bytes.subarray(0, 3).join()]
  try {
    const text = new TextDecoder(marked ?? encoding, { fatal: true }).decode(bytes)
    return text.slice(0, 2).includes('\0') ? undefined : text
  } catch {
    return undefined
  }
}
