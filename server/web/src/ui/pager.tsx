import type { JSX } from 'preact'
import { Button } from './button'
import { t } from './i18n'

type Props = { page: number; hasMore: boolean; shown: string; onPage: (page: number) => void }

/** Below a list: which rows are shown, and the way to the others. */
export function Pager({ page, hasMore, shown, onPage }: Props): JSX.Element {
  const turn = (step: number): void => {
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
          <Button label={t('paged.previous')} disabledReason={page === 1 ? t('paged.first') : undefined} onClick={() => turn(-1)} />
          <Button label={t('paged.next')} disabledReason={hasMore ? undefined : t('paged.last')} onClick={() => turn(1)} />
        </>
      )}
    </div>
  )
}
