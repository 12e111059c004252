// An ad-hoc filter as the address has it: `job|=|api`, where `__gfp__` stands for a bar within a part.

export const operations = ['=', '!=', '=~', '!~'] as const

export type LabelFilter = { label: string; operation: string; value: string }

const bar = '__gfp__'
const regexSpecial = /[\\^$*+?.()|[\]{}]/g

/** One of several values, `=|` and `!=|` in links of others, is read as the regular expression that means the same. */
export function readFilter(text: string): LabelFilter | null {
  const [label = '', operation = '', ...values] = text.split('|').map((part) => part.replaceAll(bar, '|').replaceAll('__gfc__', ','))
  if (!label || !operation || !values.length) return null
  const name = label.replace(/,.*/, '') // what people read of it stands behind a comma
  if (operation !== '=|' && operation !== '!=|') return { label: name, operation, value: values.join('|') }
  return { label: name, operation: operation === '=|' ? '=~' : '!~', value: values.map((value) => value.replace(regexSpecial, String.raw`\$&`)).join('|') }
}

export const writeFilter = ({ label, operation, value }: LabelFilter): string => [label, operation, value].map((part) => part.replaceAll('|', bar)).join('|')

export const isLabel = (text: string): boolean => /^[^",\\]+$/.test(text)
