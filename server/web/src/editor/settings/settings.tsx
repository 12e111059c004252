import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { place, url } from '../../app/router'
import { Permissions } from '../../pages/admin/permissions'
import { reportInvalidField } from '../../queries/form/invalid'
import { t } from '../../ui/i18n'
import { LinkTabs } from '../../ui/tabs'
import { useEditing } from '../editing'
import { editorViewUrl } from '../views'
import { AnnotationList } from './annotations'
import { LayoutForm, PanelRules, SectionForm } from './arrangement'
import { General } from './general'
import { JsonText } from './jsontext'
import { LinkList } from './links'
import { VariableList } from './variables'
import { Versions } from './versions'

/** The `editview` values in links from older Grafana releases. */
const LEGACY_VIEW_NAMES: Record<string, string> = { templating: 'variables', dashboard_json: 'json-model' }

function DashboardSettings({ view, locked }: { view: string; locked: string }): JSX.Element {
  const { uid, stored } = useEditing()
  const general = { id: 'settings', label: t('edit.general'), body: <General /> }
  const tabs = [
    general,
    { id: 'variables', label: t('edit.variables'), body: <VariableList /> },
    { id: 'annotations', label: t('edit.annotations'), body: <AnnotationList /> },
    { id: 'links', label: t('edit.links'), body: <LinkList /> },
    { id: 'layout', label: t('edit.layout'), body: <LayoutForm /> },
    { id: 'versions', label: t('edit.versions'), body: <Versions locked={locked} /> },
    ...(stored.value.canAdmin
      ? [{ id: 'permissions', label: t('edit.permissions'), body: <Permissions kind="dashboards" uid={uid} /> }]
      : []),
    { id: 'json-model', label: t('edit.json'), body: <JsonText /> },
  ]
  const open = tabs.find(({ id }) => id === (LEGACY_VIEW_NAMES[view] ?? view)) ?? general
  return (
    <>
      <LinkTabs
        label={t('edit.settings')}
        current={open.id}
        tabs={tabs.map(({ id, label }) => ({ id, label, href: url(editorViewUrl({ editview: id })) }))}
      />
      {open.body}
    </>
  )
}

/** Switching to another tab or entry would discard invalid input. */
function blockIfInvalid(event: MouseEvent): void {
  if (!(event.target as Element).closest('.tabs a, .edit-entry') || !reportInvalidField(event.currentTarget as Element)) return
  event.preventDefault()
  event.stopPropagation()
}

/** Changes go into the draft immediately, so there is no Apply button. */
export default function Settings({ view, locked }: { view: string; locked: string }): JSX.Element {
  const { wantsFocus } = useEditing()
  const root = useRef<HTMLDivElement>(null)
  const of = place.value.query.get('of') ?? ''
  useLayoutEffect(() => {
    wantsFocus.value = of
    root.current?.querySelector<HTMLElement>('[aria-current], input, select, button')?.focus()
  }, [of])
  const steps = of.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step))
  return (
    <div class="stack edit-settings" ref={root} onClickCapture={blockIfInvalid}>
      {view === 'section' ? (
        <SectionForm steps={steps} />
      ) : view === 'rules' ? (
        <PanelRules name={of} />
      ) : (
        <DashboardSettings view={view} locked={locked} />
      )}
    </div>
  )
}
