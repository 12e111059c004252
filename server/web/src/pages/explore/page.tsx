import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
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
import { confirmDiscard } from '../../ui/saving'
import { NotPermitted } from '../notpermitted'
import { ExplorePane } from './pane'
import { addressOf, brokenParameter, panesOf, type Pane, type ShownPane } from './place'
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

const go = (next: Pane[], range?: RangeText): void => navigate(addressOf(next.map((pane) => ({ ...pane, range: range ?? pane.range }))))

async function unlessUnrun(dropped: ShownPane | undefined, act: () => void): Promise<void> {
  if (!dropped?.isUnrun || (await confirmDiscard())) act()
}

function Explorer(): JSX.Element {
  const panes = panesOf(place.value.query)
  const broken = brokenParameter(place.value.query)
  const [wantsSync, setSync] = useState(true)
  const isSplit = panes.length > 1
  const isSynced = wantsSync && isDeepEqual(panes[0]?.range, panes[1]?.range)
  const shown = useRef<ShownPane[]>([]).current
  const onScreen = (): Pane[] => panes.map((pane, at) => shown[at]?.pane ?? pane)
  const toggleSplit = (): void => (isSplit ? void unlessUnrun(shown[1], () => go(panes.slice(0, 1))) : go([...onScreen(), ...onScreen()]))
  const sync = (isOn: boolean): void => {
    setSync(isOn)
    if (isOn) go(panes, panes[0]?.range)
  }
  return (
    <>
      <div class="page-head">
        <h1 class="grow">{t('nav.explore')}</h1>
        {isSplit && (
          <Check
            label={t('explore.sameTimeRange')}
            checked={isSynced}
            onChecked={sync}
          />
        )}
        <span class="group">
          <Button
            label={t('explore.split')}
            aria-pressed={isSplit}
            onClick={toggleSplit}
          />
        </span>
        <ShareMenu shown={() => shown.slice(0, panes.length)} />
      </div>
      {broken && (
        <Banner state="warning" word={t('explore.linkBroken')}>
          {t('explore.linkExpected', broken)}
        </Banner>
      )}
      <PanelNotes />
      <Panes panes={panes} shown={shown} isSynced={isSynced} />
    </>
  )
}

function Panes({ panes, shown, isSynced }: { panes: Pane[]; shown: ShownPane[]; isSynced: boolean }): JSX.Element {
  const isSplit = panes.length > 1
  const [firstKey, setFirstKey] = useState(0)
  const close = (at: number): void => {
    if (at === 0) setFirstKey(firstKey + 1) // the other pane keeps its key, and so its edits
    go(panes.toSpliced(at, 1))
  }
  const askToClose = (at: number): void => void unlessUnrun(shown[at], () => close(at))
  const openBeside = (event: MouseEvent, pane: Pane, at: number): void => {
    const linked = linkedPane(event)
    if (!linked) return
    event.preventDefault()
    void unlessUnrun(isSplit ? shown[1 - at] : undefined, () => go(at === 0 ? [pane, linked] : [linked, pane]))
  }
  const names = isSplit ? [t('explore.leftPane'), t('explore.rightPane')] : [t('explore.queries')]
  return (
      <div class="explore-panes">
        {panes.map((pane, at) => (
          <ExplorePane
            key={firstKey + at}
            pane={pane}
            name={names[at] ?? ''}
            onClick={(event) => openBeside(event, pane, at)}
            onShown={(next) => (shown[at] = next)}
            onPane={(next) => go(panes.with(at, next), isSynced ? next.range : undefined)}
          >
            {isSplit && <Button kind="ghost" icon={xIcon} name={t('explore.closeThisPane')} onClick={() => askToClose(at)} />}
          </ExplorePane>
        ))}
      </div>
  )
}
