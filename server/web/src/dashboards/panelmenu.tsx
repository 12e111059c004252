import type { JSX } from 'preact'
import { may, mayOpen } from '../app/session'
import { hasTable } from '../panels/body'
import { isSafe, targetOf } from '../panels/linked'
import { Button } from '../ui/button'
import { copyText } from '../ui/clipboard'
import { t } from '../ui/i18n'
import { Menu, type MenuItem } from '../ui/menu'
import { toast } from '../ui/toast'
import { statusOf, type PanelCell } from './cell'
import { useDashboard } from './context'
import { openDialog } from './dialogs'
import { download } from './download'
import { HOME_UID, type DashboardModel } from './model'
import { lockedLink } from './sharelink'
import { isEditable, toEditor } from './toeditor'
import pencilIcon from 'icon:pencil'
import copyIcon from 'icon:copy'
import downloadIcon from 'icon:download'
import externalIcon from 'icon:external-link'
import eyeIcon from 'icon:eye'
import infoIcon from 'icon:info'
import moreIcon from 'icon:ellipsis-vertical'
import searchIcon from 'icon:search'
import tableIcon from 'icon:table-2'
import bellIcon from 'icon:bell'

export function togglePanelView(model: DashboardModel, key: string) {
  model.change({ viewPanel: model.url.peek().viewPanel === key ? null : key })
}

export function copyPanelLink(model: DashboardModel, key: string) {
  const link = lockedLink(model, { locked: true, viewPanel: key })
  void copyText(link).then((isCopied) => isCopied && toast(t('share.copied')))
}

export const isAnnotatable = (model: DashboardModel): boolean => Boolean(model.session.dashboard.value?.canEdit)

async function savePicture(cell: PanelCell, title: string) {
  const panel = document.querySelector<HTMLElement>(`section[data-key="${CSS.escape(cell.key)}"]`)
  try {
    const { pictureOf } = await import('./picture')
    if (panel) download(await pictureOf(panel), title, 'png')
  } catch {
    toast(t('menu.noPicture'), { state: 'warning' })
  }
}

function items(model: DashboardModel, cell: PanelCell, tabular: boolean, onTabular: () => void): MenuItem[] {
  const view = cell.view.value
  const tabulated = view && statusOf(cell) === 'done' && hasTable(view)
  const viewed = model.url.value.viewPanel === cell.key
  const links = (view?.links ?? []).filter((link) => isSafe(link.url))
  return [
    { label: viewed ? t('menu.back') : t('menu.view'), icon: eyeIcon, keys: 'v', run: () => togglePanelView(model, cell.key) },
    ...(isEditable(model) ? [{ label: t('edit.edit'), icon: pencilIcon, keys: 'e', run: () => toEditor(model, { editPanel: cell.key }) }] : []),
    { label: t('menu.inspect'), icon: infoIcon, keys: 'i', run: () => openDialog(model, 'inspect', cell.key) },
    ...(mayOpen('explore') && !view?.text ? [{ label: t('nav.explore'), icon: searchIcon, run: () => void import('./fullview').then(({ explorePanel }) => explorePanel(model, cell)) }] : []),
    ...(may('alert.rules:create') && !view?.text && !view?.list ? [{ label: t('alerting.newFromPanel'), icon: bellIcon, run: () => void import('./alertfrompanel').then(({ alertOnPanel }) => alertOnPanel(model, cell)) }] : []),
    ...(isAnnotatable(model) && view?.timeseries ? [{ label: t('annotations.open'), icon: pencilIcon, keys: 'p a', run: () => openDialog(model, 'annotate', cell.key) }] : []),
    ...(tabulated && !view.table ? [{ label: tabular ? t('menu.asDrawing') : t('menu.asTable'), icon: tableIcon, keys: 'Alt+t', run: onTabular }] : []),
    { kind: 'line' },
    { label: t('menu.copyLink'), icon: copyIcon, keys: 'p s', run: () => copyPanelLink(model, cell.key) },
    ...(may('dashboards:write') && model.uid !== HOME_UID ? [{ label: t('edit.copy'), icon: copyIcon, run: () => void import('../editor/copying').then(({ copyStoredPanel }) => copyStoredPanel(model.uid, cell.key)) }] : []),
    ...(tabulated ? [{ label: t('menu.csv'), icon: downloadIcon, run: () => { void import('./csv').then(({ downloadView }) => downloadView(view, view.title || cell.key, model.zone.peek())) } }] : []),
    ...(view && statusOf(cell) === 'done' ? [{ label: t('menu.picture'), icon: downloadIcon, run: () => { void savePicture(cell, view.title || cell.key) } }] : []),
    ...(links.length ? [{ kind: 'line' as const }, ...links.map((link): MenuItem => ({ kind: 'link', label: link.text || link.url, icon: externalIcon, ...targetOf(link) }))] : []),
  ]
}

export function PanelMenu({ cell, title, tabular, onTabular }: { cell: PanelCell; title: string; tabular: boolean; onTabular: () => void }): JSX.Element {
  const model = useDashboard()
  return <Menu label={t('menu.of', title)} items={items(model, cell, tabular, onTabular)} trigger={(button) => <Button {...button} kind="ghost" small icon={moreIcon} name={t('menu.of', title)} />} />
}
