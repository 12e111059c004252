import type { JSX } from 'preact'
import { setTabOrganisation, tabOrganisation } from '../api/organisation'
import { Button } from '../ui/button'
import { t } from '../ui/i18n'
import { Page } from './page'
import { url } from './router'
import { organisationId, user } from './session'

const PAGES_WITHOUT_ORGANISATION = ['profile', 'admin', 'cluster', 'visit', 'apidocs']

/** Whether `page` needs an organisation, and the signed-in user is not a member of this tab's. */
export const isOutside = (page: string): boolean =>
  Boolean(user.value) && !organisationId.value && !PAGES_WITHOUT_ORGANISATION.includes(page)

function goHome(): void {
  setTabOrganisation(undefined)
  location.assign(url(''))
}

export function OutsidePage(): JSX.Element {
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
