// Detects text encodings with the same rules as the server (shared/base/textfile.h).

/** Matches characters that differ between the Western and Central European Windows code pages, and words in other scripts. */
const AMBIGUOUS = /[^\p{ASCII}\u00a0§©«®°±µ·»ÁÂÄÇÉËÍÎÓÔÖ×ÚÜßáâäçéëíîóôö÷úü€„…‘’“”•–—]|\P{ASCII}{3}/u

function utf32(bytes: Uint8Array, isLittle: boolean): string {
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const characters = Array.from({ length: bytes.length / 4 }, (_, i) => String.fromCodePoint(words.getUint32(i * 4, isLittle)))
  return characters.join('').replace(/^\uFEFF/, '')
}

function unicodeText(bytes: Uint8Array): string {
  const [a, b, c, d] = bytes
  if ((a === 0 && b === 0) || (c === 0 && d === 0)) return utf32(bytes, a !== 0)
  const encoding = a === 0xfe || a === 0 ? 'utf-16be' : a === 0xff || b === 0 ? 'utf-16le' : 'utf-8'
  return new TextDecoder(encoding, { fatal: true }).decode(bytes)
}

/** Decodes a text file. Returns undefined if its encoding cannot be determined. */
export function fileText(bytes: Uint8Array): string | undefined {
  try {
    return unicodeText(bytes)
  } catch {
    const text = new TextDecoder('windows-1252').decode(bytes)
    return AMBIGUOUS.test(text) ? undefined : text
  }
}
