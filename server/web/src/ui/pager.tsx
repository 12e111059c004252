import type { JSX } from 'preact'
import { Button } from './button'
import { t } from './i18n'

type Props = { page: number; hasMore: boolean; shown: string; onPage: (page: number) => void }

/** Shows the range of displayed rows and the paging buttons. */
export function Pager({ page, hasMore, shown, onPage }: Props): JSX.Element {
  const changePage = (step: number): void => {
    onPage(page + step)
    scrollTo(0, 0)
  }
  return (
    <div class="row">
      <span class="soft grow" aria-live="polite">
        {shown}
      </span>
      {(page > 1 || hasMore) && (
        <>
          <Button label={t('paged.previous')} disabledReason={page === 1 ? t('paged.first') : undefined} onClick={() => changePage(-1)} />
          <Button label={t('paged.next')} disabledReason={hasMore ? undefined : t('paged.last')} onClick={() => changePage(1)} />
        </>
      )}
    </div>
  )
}
