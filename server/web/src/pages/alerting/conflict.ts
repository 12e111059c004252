import type { Result } from '../../api/result'
import { t } from '../../ui/i18n'
import { validationFailure } from '../../ui/saving'

function linesOf(value: unknown, path: string): string[] {
  if (typeof value === 'object' && value)
    return Object.entries(value).flatMap(([key, part]) => linesOf(part, path ? `${path}.${key}` : key))
  return value === undefined
    ? []
    : String(value)
        .split('\n')
        .map((line) => `${path}: ${line}`)
}

/** A failure that shows how someone else has changed the object, or undefined if nobody has. */
export function conflictBetween(shown: unknown, latest: unknown): Result<never> | undefined {
  if (JSON.stringify(shown) === JSON.stringify(latest)) return undefined
  const [before, after] = [new Set(linesOf(shown, '')), new Set(linesOf(latest, ''))]
  const changes = [
    ...[...before].filter((line) => !after.has(line)).map((line) => `− ${line}`),
    ...[...after].filter((line) => !before.has(line)).map((line) => `+ ${line}`),
  ]
  return validationFailure([t('alerting.configConflict'), ...(changes.length > 0 ? changes : after)].join('\n'))
}
