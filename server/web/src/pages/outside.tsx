import type { JSX } from 'preact'
import { setTabOrganisation, tabOrganisation } from '../api/organisation'
import { Page } from '../app/page'
import { url } from '../app/router'
import { Button } from '../ui/button'
import { t } from '../ui/i18n'

function goHome(): void {
  setTabOrganisation(undefined)
  location.assign(url(''))
}

/** Stands in for a page that needs an organisation, if the signed-in user is not a member of this tab's. */
export default function OutsidePage(): JSX.Element {
  const isForeign = tabOrganisation() !== undefined
  const title = isForeign ? t('error.forbidden') : t('outside.title')
  return (
    <Page name="outside" state="ready" title={title}>
      <div class="page">
        <div class="page-head">
          <h1>{title}</h1>
        </div>
        <p class="prose">{isForeign ? t('outside.foreign') : t('outside.none')}</p>
        <p>{isForeign && <Button label={t('notFound.home')} onClick={goHome} />}</p>
      </div>
    </Page>
  )
}
