import type { JSX } from 'preact'
import { Button } from './button'
import { t } from './i18n'

type Props = { page: number; hasMore: boolean; shown: string; onPage: (page: number) => void }

/** Below a list: which rows are shown, and the way to the others. */
export function Pager({ page, hasMore, shown, onPage }: Props): JSX.Element {
  return (
    <div class="row">
      <span class="soft grow" aria-live="polite">
        {shown}
      </span>
      {(page > 1 || hasMore) && (
        <>
          <Button label={t('paged.previous')} disabledReason={page === 1 ? t('paged.first') : undefined} onClick={() => onPage(page - 1)} />
          <Button label={t('paged.next')} disabledReason={hasMore ? undefined : t('paged.last')} onClick={() => onPage(page + 1)} />
        </>
      )}
    </div>
  )
}
