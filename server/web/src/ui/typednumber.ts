import { locale } from './i18n'

/** Accepts a decimal point or comma. `1,000` in English and `1.000` in German are rejected, because they could mean one thousand. */
export function parseNumber(typed: string): number | undefined {
  const text = typed.replace('−', '-')
  if (!/^[+-]?(\d+[.,]?\d*|[.,]\d+)(e[+-]?\d+)?$/i.test(text)) return undefined
  const separator = /^[+-]?[1-9]\d{0,2}([.,])\d{3}$/.exec(text)?.[1]
  if (separator && !(0.5).toLocaleString(locale.value).includes(separator)) return undefined
  const value = Number(text.replace(',', '.'))
  return Number.isFinite(value) ? value : undefined
}
