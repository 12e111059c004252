// JSON that is edited and saved again. A number that JavaScript would round is held as a string with the mark U+FDD0, so that it survives
// copies and drafts. The client sends such a string as a number.
import { decodedAnswer, send, type RequestOptions } from './client'
import type { Decoder } from './decode'
import { withLongNumbersQuoted } from './longnumbers'
import type { Result } from './result'

export const isLongNumber = (value: unknown): boolean => typeof value === 'string' && value.startsWith('\uFDD0')

export const withLongNumbersMarked = (json: string): string =>
  withLongNumbersQuoted(json, '\uFDD0').replace(/"\uFDD0([-.\d]+)"/g, (all, digits) => (String(Number(digits)) === digits ? digits : all))

export const parseExact = (json: string): unknown => JSON.parse(withLongNumbersMarked(json))

export async function requestExact<T>(path: string, decoder: Decoder<T>, options: RequestOptions = {}): Promise<Result<T>> {
  const sent = await send(path, options)
  if (!sent.ok) return sent
  const text = async (): Promise<string> => withLongNumbersMarked(await sent.value.text())
  return decodedAnswer({ status: sent.value.status, text }, decoder, options.signal)
}
