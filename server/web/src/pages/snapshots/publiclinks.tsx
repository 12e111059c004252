import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  changePublicLink,
  createPublicLink,
  deletePublicLink,
  listPublicLinks,
  publicOptionsOf,
  type PublicLink,
  type PublicOptions,
} from '../../api/collections'
import { url } from '../../app/router'
import type { Option } from '../../ui/choiceprops'
import { errorSentence } from '../../ui/errors'
import { Check } from '../../ui/field'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { PagedList, usePages } from '../../ui/pagedlist'
import { SearchPicker } from '../../ui/picker'
import { FormDialog } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import { actionsColumn, AddButton, CopyLink, NameCell, RowAction, type CloseProps } from '../admin/cells'
import { confirmAndRemove } from '../admin/deletion'
import { contentFinder, nothingSelected } from '../admin/finders'

type Opened = { link: PublicLink; options: PublicOptions }

export function PublicLinkList(): JSX.Element {
  const pages = usePages(listPublicLinks)
  const [opened, setOpened] = useState<Opened>()
  const open = async (link: PublicLink): Promise<void> => {
    const response = await publicOptionsOf(link)
    if (response.ok) setOpened({ link, options: response.value })
    else toast(errorSentence(response.error), { state: 'warning' })
  }
  const remove = (link: PublicLink): Promise<void> =>
    confirmAndRemove({ name: link.title, effect: t('collections.revokeEffect'), remove: () => deletePublicLink(link), onDone: pages.again })
  const columns: Column<PublicLink>[] = [
    {
      id: 'title',
      title: t('collections.dashboard'),
      cell: (one) => <NameCell name={one.title} path={`d/${one.dashboardUid}`} badge={!one.isEnabled && t('collections.paused')} />,
    },
    actionsColumn((one) => (
      <>
        <CopyLink of={one.title} href={url(`public-dashboards/${one.accessToken}`)} />
        <RowAction label={t('permission.edit')} of={one.title} run={() => open(one)} />
        <RowAction label={t('admin.remove')} of={one.title} run={() => remove(one)} />
      </>
    )),
  ]
  const actions = <AddButton label={t('collections.publish')}>{(close) => <LinkForm onSaved={pages.again} onClose={close} />}</AddButton>
  return (
    <>
      <PagedList
        label={t('collections.public')}
        pages={pages}
        columns={columns}
        keyOf={(one) => one.uid}
        actions={actions}
        about={t('collections.publicAbout')}
      />
      {opened && <LinkForm {...opened} onSaved={pages.again} onClose={() => setOpened(undefined)} />}
    </>
  )
}

function LinkForm({ link, options, ...dialog }: CloseProps & Partial<Opened> & { onSaved: () => void }): JSX.Element {
  const [draft, bind] = useRecord(options ?? { isEnabled: true, timeSelectionEnabled: false, annotationsEnabled: false })
  const [dashboard, setDashboard] = useState<Option>()
  const create = () => (dashboard ? createPublicLink(dashboard.value, draft) : nothingSelected(t('collections.dashboard')))
  // The other switches may have been changed by someone else.
  const changed = Object.fromEntries(Object.entries(draft).filter(([name, isOn]) => isOn !== options?.[name as keyof PublicOptions]))
  const check = (name: keyof PublicOptions, label: string): JSX.Element => (
    <Check label={label} checked={draft[name]} onChecked={bind(name).onValue} />
  )
  return (
    <FormDialog
      {...dialog}
      narrow
      title={link?.title ?? t('collections.publish')}
      save={link ? () => changePublicLink(link, changed) : create}
    >
      <p>{t('collections.publicAbout')}</p>
      {!link && (
        <SearchPicker label={t('collections.dashboard')} find={contentFinder('dash-db')} value={dashboard} onValue={setDashboard} />
      )}
      {check('isEnabled', t('collections.enabled'))}
      {check('timeSelectionEnabled', t('collections.timeSelection'))}
      {check('annotationsEnabled', t('collections.annotations'))}
    </FormDialog>
  )
}
