// Keys of the dashboard page, compatible with what people have in their fingers.
import { useEffect } from 'preact/hooks'
import { announce } from '../ui/announce'
import { t } from '../ui/i18n'
import { useShortcuts, type Shortcut } from '../app/shortcuts'
import { openDialog } from './dialogs'
import type { DashboardModel } from './dashboardmodel'
import { isAnnotatable, togglePanelView } from './panelactions'
import { absoluteText } from './time/range'
import { isEditable, openEditor } from './openeditor'

/** The panel that keys act on: the one with the focus, else the one under the pointer, else the one shown alone. */
export function chosenPanel(model: DashboardModel): string | null {
  const focused = document.activeElement?.closest<HTMLElement>('section[data-key]')?.dataset['key']
  return focused ?? model.pointed.peek() ?? model.viewedKey.peek()
}

function onPanel(model: DashboardModel, act: (key: string) => void) {
  const key = chosenPanel(model)
  if (key === null) announce(t('keys.noPanel'))
  else act(key)
}

const copying = () => import('./copying')

const sharingText = [() => t('keys.sharingOff'), () => t('keys.sharingCross'), () => t('keys.sharingTips')]

function cycleSharing(model: DashboardModel) {
  const { sharing } = model.environment
  sharing.value = (sharing.peek() + 1) % 3
  announce(sharingText[sharing.value]!())
}

const kioskOrder = [null, '', 'time', 'full']

function cycleKiosk(model: DashboardModel) {
  const now = new URLSearchParams(location.search).get('kiosk')
  const at = kioskOrder.indexOf(now)
  model.change({ kiosk: kioskOrder[(at + 1) % kioskOrder.length] ?? null })
}

function timeKeys(model: DashboardModel): Shortcut[] {
  return [
    { keys: 't z', label: t('time.zoomOut'), run: () => model.zoomRange(2) },
    { keys: 't +', label: t('keys.zoomIn'), run: () => model.zoomRange(0.5) },
    { keys: 't -', label: t('time.zoomOut'), run: () => model.zoomRange(2) },
    { keys: 't ←', label: t('keys.earlier'), run: () => model.shiftRange(-1) },
    { keys: 't →', label: t('keys.later'), run: () => model.shiftRange(1) },
    { keys: 't a', label: t('keys.absolute'), run: () => model.setRange(absoluteText(model.instants.peek())) },
    { keys: 't c', label: t('time.copy'), run: () => void copying().then(({ copyRange }) => copyRange(model)) },
    { keys: 't v', label: t('time.paste'), run: () => void copying().then(({ pasteRange }) => pasteRange(model)) },
  ]
}

/** Adds the keys while the page is on screen. */
export function useDashboardKeys(model: DashboardModel) {
  const mayEdit = isEditable(model)
  const isSentOn = mayEdit && /[?&]edit(Panel|view)=/.test(location.search)
  useEffect(() => { if (isSentOn) openEditor(model, {}, true) }, [isSentOn])
  useShortcuts(t('keys.time'), timeKeys(model))
  useShortcuts(t('keys.dashboard'), [
    ...(mayEdit ? [{ keys: 'd e', label: t('edit.edit'), run: () => openEditor(model) }] : []),
    { keys: 'd r', label: t('refresh.now'), run: model.reload },
    { keys: 'd k', label: t('dash.kiosk'), run: () => cycleKiosk(model) },
    { keys: 'd E', label: t('keys.openRows'), run: () => model.session.toggleRows(true) },
    { keys: 'd C', label: t('keys.closeRows'), run: () => model.session.toggleRows(false) },
    { keys: 'd s', label: t('share.open'), run: () => openDialog(model, 'share') },
    { keys: 'Ctrl+o', label: t('keys.sharing'), run: () => cycleSharing(model) },
    { keys: 'Esc', label: t('keys.leave'), run: () => { if (model.url.peek().viewPanel) model.change({ viewPanel: null }); else if (new URLSearchParams(location.search).has('kiosk')) model.change({ kiosk: null }) } },
  ])
  useShortcuts(t('keys.panel'), [
    ...(mayEdit ? [{ keys: 'e', label: t('edit.edit'), run: () => openEditor(model, { editPanel: chosenPanel(model) ?? '' }) }] : []),
    { keys: 'v', label: t('menu.view'), run: () => onPanel(model, (key) => togglePanelView(model, key)) },
    { keys: 'f', label: t('menu.view'), run: () => onPanel(model, (key) => togglePanelView(model, key)) },
    { keys: 'i', label: t('menu.inspect'), run: () => onPanel(model, (key) => openDialog(model, 'inspect', key)) },
    { keys: 'p i', label: t('menu.inspect'), run: () => onPanel(model, (key) => openDialog(model, 'inspect', key)) },
    ...(isAnnotatable(model) ? [{ keys: 'p a', label: t('annotations.open'), run: () => onPanel(model, (key) => openDialog(model, 'annotate', key)) }] : []),
    { keys: 'p s', label: t('menu.copyLink'), run: () => onPanel(model, (key) => void copying().then(({ copyPanelLink }) => copyPanelLink(model, key))) },
  ])
}
