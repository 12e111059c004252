import { isDeepEqual, isObject, type Json } from '../editor/json'
import { ask } from './ask'
import { t } from './i18n'

/** A form's value with the changes from `known` to `stored`, which win. */
export function merged<T>(known: T, mine: T, stored: T): T {
  const [before, own, now] = [known, mine, stored] as (Json | undefined)[]
  if (isDeepEqual(before, now)) return mine
  if (!isObject(before) || !isObject(own) || !isObject(now)) return stored
  return Object.fromEntries(Object.keys({ ...own, ...now }).map((key) => [key, merged(before[key], own[key], now[key])])) as T
}

export const confirmMerge = (): Promise<boolean> => ask({ title: t('error.conflict'), effect: t('form.mergeEffect'), act: t('form.merge') })
