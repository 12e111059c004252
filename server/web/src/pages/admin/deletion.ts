// Delete confirmations that first list what depends on the item.
import type { Usage } from '../../api/permissions'
import { ok, type Result } from '../../api/result'
import type { Question } from '../../ui/question'
import { ask } from '../../ui/ask'
import { errorSentence } from '../../ui/errors'
import { countText } from '../../ui/format'
import { msg, t, type PlainId } from '../../ui/i18n'
import { reportResult } from '../../ui/saving'
import { toast } from '../../ui/toast'

const MAX_TITLES = 10
/** For the usages that a page adds. The server's have a label. */
const KINDS: Record<string, PlainId> = {
  tokens: msg('admin.tokens'),
  dashboards: msg('nav.dashboards'),
  rules: msg('uses.rules'),
  folderRules: msg('uses.rulesInside'),
  linkedRules: msg('uses.linkedRules'),
  selected: msg('uses.selected'),
  others: msg('uses.others'),
  libraryPanels: msg('collections.library'),
  organisations: msg('admin.organisations'),
  folders: msg('browse.folders'),
}

function factOf({ kind, count, titles, label }: Usage): string {
  const name = label || (KINDS[kind] ? t(KINDS[kind]) : kind)
  const shown = titles.slice(0, MAX_TITLES)
  if (shown.length === 0) return t('uses.counted', name, countText(count))
  return count > shown.length
    ? t('uses.more', name, shown.join(', '), countText(count - shown.length))
    : t('uses.counted', name, shown.join(', '))
}

export const namedUsage = (kind: string, titles: string[]): Usage => ({ kind, count: titles.length, titles })

/** Asks for confirmation and lists the item's usages. Returns false if they cannot be loaded or prevent the deletion. */
export async function confirmWithUsages(question: Question, usagesRequest: Promise<Result<Usage[]>> | undefined): Promise<boolean> {
  const uses = (await usagesRequest) ?? ok([])
  if (!uses.ok) {
    toast(errorSentence(uses.error), { state: 'warning' })
    return false
  }
  const found = uses.value.filter((use) => use.count > 0)
  const blocking = found.filter((use) => use.blocksDeletion)
  if (blocking.length === 0) return ask({ ...question, danger: true, facts: found.map(factOf) })
  return ask({
    title: question.title,
    act: question.act,
    effect: t('uses.blocked'),
    danger: true,
    refused: true,
    facts: blocking.map(factOf),
  })
}

type Deletion = Partial<Question> & {
  name: string
  effect: string
  uses?: Promise<Result<Usage[]>> | undefined
  remove: () => Promise<Result<null>>
  onDone: () => void
}

export async function confirmAndDelete({ name, uses, remove, onDone, ...question }: Deletion): Promise<void> {
  if (!(await confirmWithUsages({ title: t('alerting.deleteTitle', name), act: t('browse.delete'), ...question }, uses))) return
  await reportResult(remove(), question.act ? t('admin.removed', name) : t('datasources.deleted', name), () => {
    // The focused button is removed with its row.
    document.getElementById('main')?.focus({ preventScroll: true })
    onDone()
  })
}

export const confirmAndRemove = (deletion: Deletion): Promise<void> =>
  confirmAndDelete({ title: t('admin.removeTitle', deletion.name), act: t('admin.remove'), ...deletion })
