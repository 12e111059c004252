import type { JSX } from 'preact'
import { choice, flag, multiSelect, text } from '../../queries/form/setting'
import { SettingFields } from '../../queries/form/settingfields'
import { msg, t } from '../../ui/i18n'
import { linkListing } from '../document/dashboarddraft'
import { textAt, type JsonObject } from '../json'
import { Entries } from './entries'

const SETTINGS = [
  text('title', msg('edit.title')),
  choice('type', msg('edit.leadsTo'), { link: msg('edit.anAddress'), dashboards: msg('edit.taggedDashboards') }),
  text('url', msg('edit.address'), { when: ['type', 'link', undefined], wide: true }),
  text('tooltip', msg('edit.tooltip'), { when: ['type', 'link', undefined], wide: true }),
  multiSelect('tags', msg('edit.tags'), { when: ['type', 'dashboards'], wide: true }),
  flag('asDropdown', msg('edit.asMenu'), { when: ['type', 'dashboards'] }),
  flag('keepTime', msg('edit.keepTime')),
  flag('includeVars', msg('edit.includeVars')),
  flag('targetBlank', msg('edit.newTab')),
]

const create = (like?: JsonObject): JsonObject => ({
  title: t('edit.link'),
  type: 'link',
  url: '',
  icon: 'external link',
  tooltip: '',
  tags: [],
  asDropdown: false,
  keepTime: false,
  includeVars: false,
  targetBlank: false,
  ...like,
})

export function LinkList(): JSX.Element {
  return (
    <Entries
      listing={linkListing}
      undoLabel={t('edit.editLinks')}
      add={t('edit.addLink')}
      create={create}
      hint={(link) => textAt(link, 'url')}
    >
      {(entry) => <SettingFields settings={SETTINGS} {...entry} />}
    </Entries>
  )
}
