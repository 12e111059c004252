import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Page } from '../../app/page'
import { navigate, place, url } from '../../app/router'
import { mayOpen, sessionKnown, settings } from '../../app/session'
import type { RangeText } from '../../dashboards/time/range'
import { isDeepEqual } from '../../editor/json'
import { PanelNotes } from '../../queries/panelnotes'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Check } from '../../ui/field'
import { t } from '../../ui/i18n'
import { NotPermitted } from '../notpermitted'
import { ExplorePane } from './pane'
import { addressOf, brokenParameter, panesOf, type Pane } from './place'
import { ShareMenu } from './share'
import xIcon from 'icon:x'
import './explore.css'

/** Ask data sources freely, in one pane or in two side by side. */
export default function ExplorePage(): JSX.Element {
  const denied = sessionKnown.value && !mayOpen('explore')
  const isReady = denied || (sessionKnown.value && settings.value !== undefined)
  return (
    <Page name="explore" state={isReady ? 'ready' : 'loading'} title={t('nav.explore')} class="explore">
      <div class="page">
        {denied ? (
          <>
            <h1>{t('nav.explore')}</h1>
            <NotPermitted>{t('explore.notPermitted')}</NotPermitted>
          </>
        ) : (
          isReady && <Explorer />
        )}
      </div>
    </Page>
  )
}

/** The query that a plain click on a link in a result leads to. */
function linkedPane({ target, ctrlKey, metaKey, shiftKey }: MouseEvent): Pane | undefined {
  const link = (target as Element).closest('a')
  if (!link || link.target || ctrlKey || metaKey || shiftKey || link.origin !== location.origin) return undefined
  return link.pathname === url('explore') ? panesOf(new URLSearchParams(link.search))[0] : undefined
}

function Explorer(): JSX.Element {
  const panes = panesOf(place.value.query)
  const broken = brokenParameter(place.value.query)
  const [wantsSync, setSync] = useState(true)
  const isSplit = panes.length > 1
  const isSynced = wantsSync && isDeepEqual(panes[0]?.range, panes[1]?.range)
  const go = (next: Pane[], range?: RangeText): void => navigate(addressOf(next.map((pane) => ({ ...pane, range: range ?? pane.range }))))
  const openBeside = (event: MouseEvent, pane: Pane, at: number): void => {
    const linked = linkedPane(event)
    if (!linked) return
    event.preventDefault()
    go(at === 0 ? [pane, linked] : [linked, pane])
  }
  const names = isSplit ? [t('explore.leftPane'), t('explore.rightPane')] : [t('explore.queries')]
  return (
    <>
      <div class="page-head">
        <h1 class="grow">{t('nav.explore')}</h1>
        {isSplit && (
          <Check
            label={t('explore.sameTimeRange')}
            checked={isSynced}
            onChecked={(isOn) => {
              setSync(isOn)
              if (isOn) go(panes, panes[0]?.range)
            }}
          />
        )}
        <span class="group">
          <Button
            label={t('explore.split')}
            aria-pressed={isSplit}
            onClick={() => go(isSplit ? panes.slice(0, 1) : [...panes, ...panes])}
          />
        </span>
        <ShareMenu panes={panes} />
      </div>
      {broken && (
        <Banner state="warning" word={t('explore.linkBroken')}>
          {t('explore.linkExpected', broken)}
        </Banner>
      )}
      <PanelNotes />
      <div class="explore-panes">
        {panes.map((pane, at) => (
          <ExplorePane
            key={at}
            pane={pane}
            name={names[at] ?? ''}
            onClick={(event) => openBeside(event, pane, at)}
            onPane={(next) => go(panes.with(at, next), isSynced ? next.range : undefined)}
          >
            {isSplit && <Button kind="ghost" icon={xIcon} name={t('explore.closeThisPane')} onClick={() => go(panes.toSpliced(at, 1))} />}
          </ExplorePane>
        ))}
      </div>
    </>
  )
}
