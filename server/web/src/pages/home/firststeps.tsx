import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { search } from '../../api/search'
import { url } from '../../app/router'
import { may, mayOpen } from '../../app/session'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Icon } from '../../ui/icon'
import { t } from '../../ui/i18n'
import { useData } from '../../ui/usedata'
import activity from 'icon:activity'
import database from 'icon:database'
import fileText from 'icon:file-text'

/** Folder and dashboard of resources/provisioning, which come with the product. */
const READY_FOLDER = 'ready-made'
const OWN_FIGURES = 'this-cluster'
const KEY = 'mdash.firststeps'

function hidden(): boolean {
  try { return localStorage.getItem(KEY) === 'hidden' } catch { return false }
}

function hide(): void {
  try { localStorage.setItem(KEY, 'hidden') } catch { /* Storage is off: hidden until the page is loaded again. */ }
}

type StepProps = { icon: typeof activity; title: string; text: string; act: string; path: string }

function Step({ icon, title, text, act, path }: StepProps): JSX.Element {
  return <li class="step"><Icon of={icon} /><div><h3>{title}</h3><p class="soft">{text}</p></div><a class="btn" href={url(path)}>{act}</a></li>
}

/** What to do next, for those who may, until somebody has made or brought a dashboard. */
export function FirstSteps(): JSX.Element | null {
  const [gone, setGone] = useState(hidden)
  const { value } = useData('first', (signal) => search({ type: 'dash-db', limit: 20 }, signal))
  if (gone || !mayOpen('import') || !value || value.some((hit) => hit.folderUid !== READY_FOLDER)) return null
  const measured = value.find((hit) => hit.uid === OWN_FIGURES)
  return (
    <Card title={t('start.title')} aside={<Button kind="ghost" small label={t('start.hide')} onClick={() => { hide(); setGone(true) }} />}>
      <ol class="steps">
        {measured && <Step icon={activity} title={t('start.look')} text={t('start.lookText')} act={t('start.lookDo')} path={measured.url} />}
        {may('datasources:create') && <Step icon={database} title={t('start.connect')} text={t('start.connectText')} act={t('datasources.add')} path="datasources/new" />}
        <Step icon={fileText} title={t('start.bring')} text={t('start.bringText')} act={t('start.bringDo')} path="dashboards/import" />
      </ol>
    </Card>
  )
}
