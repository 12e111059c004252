import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { mapResult } from '../../api/lists'
import {
  createOrganisation,
  deleteOrganisation,
  getOrganisation,
  listOrganisations,
  renameOrganisation,
  type Organisation,
} from '../../api/people'
import { usagesOf } from '../../api/permissions'
import { navigate } from '../../app/router'
import { organisationId } from '../../app/session'
import { Button } from '../../ui/button'
import { FormCard } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { PagedList, usePages } from '../../ui/pagedlist'
import { FormDialog } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import type { SubpageParams } from '../area'
import { PreferencesCard } from '../profile/preferencesform'
import { AddButton, EntryHeader, NameCell, NameField, type CloseProps } from './cells'
import { confirmAndDelete } from './deletion'
import { Members } from './members'
import { ViewerQueriesCard } from './viewerqueries'

export function OrganisationList({ adding }: SubpageParams): JSX.Element {
  const columns: Column<Organisation>[] = [
    {
      id: 'name',
      title: t('table.name'),
      cell: (one) => (
        <NameCell name={one.name} path={`admin/orgs/edit/${one.id}`} badge={one.id === organisationId.value && t('admin.current')} />
      ),
    },
    { id: 'id', title: t('admin.id'), number: true, cell: (one) => one.id },
  ]
  const actions = (
    <AddButton label={t('admin.newOrganisation')} open={adding}>
      {(close) => <NewOrganisation onClose={close} />}
    </AddButton>
  )
  return (
    <PagedList
      label={t('admin.organisations')}
      pages={usePages(listOrganisations)}
      columns={columns}
      keyOf={(one) => String(one.id)}
      actions={actions}
    />
  )
}

function NewOrganisation({ onClose }: CloseProps): JSX.Element {
  const [name, setName] = useState('')
  return (
    <FormDialog
      narrow
      title={t('admin.newOrganisation')}
      submitLabel={t('admin.create')}
      save={() => createOrganisation(name.trim())}
      onSaved={({ orgId }) => navigate(`admin/orgs/edit/${orgId}`)}
      onClose={onClose}
    >
      <NameField value={name} onValue={setName} />
      <p class="help">{t('admin.organisationAbout')}</p>
    </FormDialog>
  )
}

function NameCard({ organisation, onSaved }: { organisation: Organisation; onSaved: () => void }): JSX.Element {
  const [name, setName] = useState(organisation.name)
  return (
    <FormCard
      title={t('datasources.organization')}
      value={name}
      shared={{ load: async () => mapResult(await getOrganisation(organisation.id), (stored) => stored.name), onValue: setName }}
      submitLabel={t('browse.renameAct')}
      save={() => renameOrganisation(organisation.id, name.trim())}
      onSaved={onSaved}
    >
      <NameField value={name} onValue={setName} />
    </FormCard>
  )
}

const remove = ({ id, name }: Organisation): Promise<void> =>
  confirmAndDelete({
    name,
    typed: name,
    effect: t('admin.deleteOrganisationEffect'),
    uses: usagesOf(`orgs/${id}`),
    remove: () => deleteOrganisation(id),
    onDone: () => navigate('admin/orgs'),
  })

/** The page of any organisation, for server administrators. */
export function OrganisationPage({ params }: SubpageParams): JSX.Element {
  const id = Number(params['id'])
  const stored = useData('organisation', (signal) => getOrganisation(id, signal))
  const isCurrent = id === organisationId.value
  return (
    <Loaded data={stored}>
      {(organisation) => (
        <>
          <EntryHeader name={organisation.name} badge={isCurrent && t('admin.current')}>
            <Button
              kind="danger"
              label={t('browse.deleteAsk')}
              disabledReason={isCurrent ? t('admin.leaveFirst') : undefined}
              onClick={() => void remove(organisation)}
            />
          </EntryHeader>
          <NameCard organisation={organisation} onSaved={stored.again} />
          <Members orgId={id} />
        </>
      )}
    </Loaded>
  )
}

export function OwnOrganisation(): JSX.Element {
  const stored = useData('organisation', (signal) => getOrganisation(organisationId.value ?? 0, signal))
  return (
    <div class="record-columns">
      <div class="stack">
        <Loaded data={stored}>{(organisation) => <NameCard organisation={organisation} onSaved={stored.again} />}</Loaded>
        <ViewerQueriesCard />
      </div>
      <PreferencesCard owner="org" title={t('admin.defaults')} />
    </div>
  )
}
