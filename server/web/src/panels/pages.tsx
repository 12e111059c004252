import type { JSX } from 'preact'
import { t } from '../ui/i18n'

export function Pages({ page, pages, onPage }: { page: number; pages: number; onPage: (page: number) => void }): JSX.Element {
  return (
    <>
      <button type="button" class="btn ghost small" disabled={page === 0} onClick={() => onPage(page - 1)}>
        {t('table.before')}
      </button>
      <span>{t('table.page', page + 1, pages)}</span>
      <button type="button" class="btn ghost small" disabled={page >= pages - 1} onClick={() => onPage(page + 1)}>
        {t('table.next')}
      </button>
    </>
  )
}
