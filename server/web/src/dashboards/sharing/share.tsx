import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { isVisit } from '../../app/kiosk'
import { may, user } from '../../app/session'
import { ShareEmbed } from '../../sharing/embed'
import { ShareLink } from '../../sharing/link'
import { SharePublic } from '../../sharing/public'
import { ShareSnapshot } from '../../sharing/snapshot'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { t } from '../../ui/i18n'
import type { DashboardModel } from '../dashboardmodel'
import { openDialog } from '../dialogs'
import { HOME_UID } from '../model'
import '../../sharing/sharing.css'

/** Visitors get no data from a substitute that was only guessed. */
function UnconfirmedSources({ model }: { model: DashboardModel }): JSX.Element | null {
  const dashboard = model.session.dashboard.value
  if (!dashboard?.missingSources?.some((source) => source.uid && !source.isChosen)) return null
  const choose = dashboard.canEdit && <Button small label={t('sources.choose')} onClick={() => openDialog(model, 'sources')} />
  return (
    <Banner state="warning" word={t('sources.word')} act={choose}>
      {t('sharing.unconfirmedSources')}
    </Banner>
  )
}

/** The ways in which this person may give others what is on the screen. */
export default function ShareDialog({ model, onClose }: { model: DashboardModel; panel: string; onClose: () => void }): JSX.Element {
  const isStored = model.uid !== HOME_UID && !isVisit.value
  const ways = [
    { label: t('share.link'), Part: ShareLink, isOffered: true },
    { label: t('sharing.embed'), Part: ShareEmbed, isOffered: isStored && user.value },
    { label: t('sharing.snapshot'), Part: ShareSnapshot, isOffered: isStored && may('snapshots:create') },
    { label: t('sharing.public'), Part: SharePublic, isOffered: isStored && may('dashboards.public:write') },
  ].filter((way) => way.isOffered)
  const [chosen, setChosen] = useState(0)
  const Part = ways[chosen]?.Part ?? ShareLink
  return (
    <Dialog title={t('share.title')} onClose={onClose} wide class="share">
      {ways.length > 1 && (
        <div class="group" role="group" aria-label={t('sharing.ways')}>
          {ways.map(({ label }, i) => <Button key={label} label={label} aria-pressed={i === chosen} onClick={() => setChosen(i)} />)}
        </div>
      )}
      {(Part === ShareSnapshot || Part === SharePublic) && <UnconfirmedSources model={model} />}
      <Part model={model} onClose={onClose} />
    </Dialog>
  )
}
