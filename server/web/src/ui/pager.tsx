import type { JSX, RefObject } from 'preact'
import { Button } from './button'
import { t } from './i18n'

export type PagerProps = {
  page: number
  hasMore: boolean
  shown: string
  onPage: (page: number) => void
  /** The start of the list, if that is not the top of the page. */
  top?: RefObject<HTMLElement | null>
}

/** Shows the range of displayed rows and the paging buttons. */
export function Pager({ page, hasMore, shown, onPage, top }: PagerProps): JSX.Element {
  const changePage = (step: number): void => {
    onPage(page + step)
    if (top) top.current?.scrollIntoView({ block: 'center' })
    else scrollTo(0, 0)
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
