// JSON.parse() rounds numbers beyond 2^53. These functions keep their digits.
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|[-\d][-+.\deE]*/g

const isLong = (token: string): boolean => !/e/i.test(token) && Math.abs(Number(token)) > Number.MAX_SAFE_INTEGER

/** `json` with each long number as a string that begins with `mark`. */
export function withLongNumbersQuoted(json: string, mark = ''): string {
  if (!/\d{16}/.test(json)) return json
  return json.replace(STRING_OR_NUMBER, (token) => (isLong(token) ? `"${mark}${token}"` : token))
}

/** Unicode reserves U+FDD0 for a program's internal use, so it marks the numbers while they are strings. */
export const indentedJson = (json: string): string =>
  JSON.stringify(JSON.parse(withLongNumbersQuoted(json, '\uFDD0')), null, 2).replace(/"\uFDD0([-.\d]+)"/g, '$1')
