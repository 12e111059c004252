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
import type { Option } from '../../ui/choice'
import { errorSentence } from '../../ui/errors'
import { Check } from '../../ui/field'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { PagedList, usePages } from '../../ui/pagedlist'
import { SearchPicker } from '../../ui/picker'
import { FormDialog } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import { actsColumn, Adder, CopyLink, Named, RowAct, type Closes } from '../admin/cells'
import { askAndRemove } from '../admin/deletion'
import { contentFinder, notChosen } from '../admin/finders'

type Opened = { link: PublicLink; options: PublicOptions }

export function PublicLinkList(): JSX.Element {
  const pages = usePages(listPublicLinks)
  const [opened, setOpened] = useState<Opened>()
  const open = async (link: PublicLink): Promise<void> => {
    const answer = await publicOptionsOf(link)
    if (answer.ok) setOpened({ link, options: answer.value })
    else toast(errorSentence(answer.error), { state: 'warning' })
  }
  const remove = (link: PublicLink): Promise<void> =>
    askAndRemove({ name: link.title, effect: t('collections.revokeEffect'), remove: () => deletePublicLink(link), onDone: pages.again })
  const columns: Column<PublicLink>[] = [
    {
      id: 'title',
      title: t('collections.dashboard'),
      cell: (one) => <Named name={one.title} path={`d/${one.dashboardUid}`} badge={!one.isEnabled && t('collections.paused')} />,
    },
    actsColumn((one) => (
      <>
        <CopyLink of={one.title} href={url(`public-dashboards/${one.accessToken}`)} />
        <RowAct label={t('permission.edit')} of={one.title} run={() => open(one)} />
        <RowAct label={t('admin.remove')} of={one.title} run={() => remove(one)} />
      </>
    )),
  ]
  const acts = <Adder label={t('collections.publish')}>{(close) => <LinkForm onSaved={pages.again} onClose={close} />}</Adder>
  return (
    <>
      <PagedList
        label={t('collections.public')}
        pages={pages}
        columns={columns}
        keyOf={(one) => one.uid}
        acts={acts}
        about={t('collections.publicAbout')}
      />
      {opened && <LinkForm {...opened} onSaved={pages.again} onClose={() => setOpened(undefined)} />}
    </>
  )
}

function LinkForm({ link, options, ...dialog }: Closes & Partial<Opened> & { onSaved: () => void }): JSX.Element {
  const [draft, bind] = useRecord(options ?? { isEnabled: true, timeSelectionEnabled: false, annotationsEnabled: false })
  const [dashboard, setDashboard] = useState<Option>()
  const create = () => (dashboard ? createPublicLink(dashboard.value, draft) : notChosen(t('collections.dashboard')))
  const check = (name: keyof PublicOptions, label: string): JSX.Element => (
    <Check label={label} checked={draft[name]} onChecked={bind(name).onValue} />
  )
  return (
    <FormDialog
      {...dialog}
      narrow
      title={link?.title ?? t('collections.publish')}
      save={link ? () => changePublicLink(link, draft) : create}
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
