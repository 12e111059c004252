// Layout settings of the dashboard, a row or a tab, and their show/hide rules.
import type { JSX } from 'preact'
import { navigate } from '../../app/router'
import { choice, flag, list, numeric, onlyWhen, text, under, type SettingOption, type Setting } from '../../queries/form/setting'
import { SettingFields } from '../../queries/form/settingfields'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { SelectField } from '../../ui/field'
import { msg, t } from '../../ui/i18n'
import { requireV2, sectionTitle } from '../actions'
import { withLayout } from '../document/arranging'
import { positionOf, variablesAt, type DashboardDraft } from '../document/dashboarddraft'
import { childrenOf, isGrid, isLayoutKind, kindOf, convertLayout, type Steps } from '../document/layout'
import { panelTitle, sectionPathTitle } from '../document/names'
import { useEditing, type Editing } from '../editing'
import { listAt, objectAt, textAt, valueAt, withValue, type JsonObject } from '../json'
import { editorViewUrl } from '../views'
import { VariableList } from './variables'

const [STANDARD, CUSTOM] = [msg('edit.standard'), msg('edit.inPixels')]
const FILLS = flag('fillScreen', msg('edit.fillScreen'))
const AUTO_GRID = under('spec', [
  numeric('maxColumnCount', msg('edit.columns'), { defaultValue: 3, bounds: [1, 24] }),
  choice('columnWidthMode', msg('edit.columnWidth'), {
    standard: STANDARD,
    narrow: msg('edit.narrow'),
    wide: msg('edit.wide'),
    custom: CUSTOM,
  }),
  numeric('columnWidth', msg('edit.widthPixels'), { when: ['columnWidthMode', 'custom'], bounds: [50, 4000] }),
  choice('rowHeightMode', msg('edit.rowHeight'), { standard: STANDARD, short: msg('edit.short'), tall: msg('edit.tall'), custom: CUSTOM }),
  numeric('rowHeight', msg('edit.heightPixels'), { when: ['rowHeightMode', 'custom'], bounds: [50, 4000] }),
  FILLS,
])

/** The form for the object at `steps` in the draft. */
function Fields({ steps, settings }: { steps: Steps; settings: Setting[] }): JSX.Element {
  const editing = useEditing()
  const onValue = (next: JsonObject, key?: string): void =>
    editing.change(t('edit.editLayout'), (draft) => withValue(draft, steps, next), { key })
  return <SettingFields settings={settings} value={objectAt(editing.draft.value, steps)} onValue={onValue} />
}

function NeedsV2({ onChanged }: { onChanged?: () => void }): JSX.Element {
  const editing = useEditing()
  return (
    <Banner
      state="info"
      word={t('edit.classicWord')}
      act={<Button small label={t('edit.toV2')} onClick={async () => (await requireV2(editing)) && onChanged?.()} />}
    >
      {t('edit.classicLacks')}
    </Banner>
  )
}

function rearrange(editing: Editing, steps: Steps, kind: string): void {
  if (isLayoutKind(kind))
    editing.change(t('edit.editLayout'), (draft) =>
      withLayout(draft, steps, (layout) => convertLayout(layout, kind, sectionTitle(kind, 1))),
    )
}

export function LayoutForm({ steps = ['layout'] }: { steps?: Steps }): JSX.Element {
  const editing = useEditing()
  const layout = objectAt(editing.draft.value, steps)
  const kinds = { GridLayout: t('edit.grid'), AutoGridLayout: t('edit.autoGrid'), RowsLayout: t('edit.rows'), TabsLayout: t('edit.tabs') }
  if (!editing.draft.value.isV2) return <NeedsV2 />
  return (
    <>
      <SelectField
        label={t('edit.arrangedIn')}
        value={kindOf(layout)}
        options={Object.entries(kinds).map(([value, word]) => ({ value, text: word }))}
        onValue={(kind) => rearrange(editing, steps, kind)}
        help={!isGrid(layout) && t('edit.flattens')}
      />
      {kindOf(layout) === 'AutoGridLayout' && <Fields steps={steps} settings={AUTO_GRID} />}
    </>
  )
}

const variableNames = (draft: DashboardDraft, steps: Steps): SettingOption[] =>
  variablesAt(draft, steps).map((variable) => [textAt(variable, 'name')])
const [ON_VARIABLE, ON_DATA, ON_RANGE] = [
  'ConditionalRenderingVariable',
  'ConditionalRenderingData',
  'ConditionalRenderingTimeRangeSize',
] as const

function conditionSettings(variables: SettingOption[], isPanel: boolean): Setting {
  const specs: JsonObject = {
    [ON_VARIABLE]: { variable: variables[0]?.[0] ?? '', operator: 'equals', value: '' },
    [ON_DATA]: { value: true },
    [ON_RANGE]: { value: '1d' },
  }
  const newCondition = (kind: string): JsonObject => ({ kind, spec: specs[kind] })
  const kinds = {
    [ON_VARIABLE]: msg('edit.onVariable'),
    [ON_RANGE]: msg('edit.onRange'),
    ...(isPanel && { [ON_DATA]: msg('edit.onData') }),
  }
  const items = [
    choice('', msg('edit.dependsOn'), kinds, {
      shape: { read: (item) => valueAt(item, 'kind'), write: (kind) => newCondition(textAt(kind)) },
    }),
    ...onlyWhen(
      ['kind', ON_VARIABLE],
      [
        choice('spec.variable', msg('edit.variable'), variables),
        choice('spec.operator', msg('edit.comparison'), {
          equals: msg('edit.equals'),
          notEquals: msg('edit.notEquals'),
          matches: msg('edit.matches'),
          notMatches: msg('edit.notMatches'),
        }),
        text('spec.value', msg('edit.value')),
      ],
    ),
    flag('spec.value', msg('edit.hasData'), { when: ['kind', ON_DATA] }),
    text('spec.value', msg('edit.shorterThan'), { when: ['kind', ON_RANGE] }),
  ]
  return list('conditionalRendering', msg('edit.conditions'), items, {
    add: [msg('edit.addCondition'), () => newCondition(variables.length > 0 ? ON_VARIABLE : ON_RANGE)],
    shape: {
      read: (group) => listAt(group, 'spec.items'),
      write: (all, group) =>
        listAt(all).length > 0
          ? withValue(group ?? { kind: 'ConditionalRenderingGroup', spec: { visibility: 'show', condition: 'and' } }, 'spec.items', all)
          : undefined,
    },
  })
}

const VISIBILITY_SETTINGS = onlyWhen(
  ['conditionalRendering.kind', 'ConditionalRenderingGroup'],
  under('conditionalRendering.spec', [
    choice('visibility', msg('edit.then'), { show: msg('edit.showIt'), hide: msg('edit.hideIt') }),
    choice('condition', msg('edit.when'), { and: msg('edit.allHold'), or: msg('edit.oneHolds') }),
  ]),
)

export function PanelRules({ name }: { name: string }): JSX.Element {
  const editing = useEditing()
  const draft = editing.draft.value
  const place = positionOf(draft, name)
  if (!place) return <p>{t('dash.noPanel')}</p>
  if (!draft.isV2) return <NeedsV2 />
  if (kindOf(place.grid) !== 'AutoGridLayout')
    return (
      <Banner
        state="info"
        word={t('edit.fixedWord')}
        act={<Button small label={t('edit.useAutoGrid')} onClick={() => rearrange(editing, place.gridSteps, 'AutoGridLayout')} />}
      >
        {t('edit.rulesNeedAuto')}
      </Banner>
    )
  return (
    <>
      <h2>{t('edit.rulesOf', panelTitle(draft, name))}</h2>
      <Fields
        steps={[...place.itemSteps, 'spec']}
        settings={[conditionSettings(variableNames(draft, place.gridSteps), true), ...VISIBILITY_SETTINGS]}
      />
    </>
  )
}

const rowsWithHeader = (draft: DashboardDraft): number[] =>
  childrenOf(draft.layout).flatMap((row, at) => (valueAt(row, 'spec.hideHeader') ? [] : [at]))

export function SectionForm({ steps }: { steps: Steps }): JSX.Element {
  const editing = useEditing()
  const draft = editing.draft.value
  if (!valueAt(draft, [...steps, 'layout'])) return <p>{t('edit.noSection')}</p>
  const variables = variableNames(draft, steps)
  const ofRow = [flag('collapse', msg('edit.collapse')), ...(draft.isV2 ? [flag('hideHeader', msg('edit.hideHeader')), FILLS] : [])]
  const repeat = choice('repeat', msg('edit.repeat'), [['', msg('edit.noRepeat')], ...variables], {
    shape: { read: (stored) => valueAt(stored, 'value'), write: (value) => value && { mode: 'variable', value } },
  })
  // The two schemas count sections without a header differently.
  const followRow = (): void => {
    const at = rowsWithHeader(editing.draft.peek())[rowsWithHeader(draft).indexOf(Number(steps.at(-2)))] ?? 0
    navigate(editorViewUrl({ editview: 'section', of: steps.toSpliced(-2, 1, at).join('.') }), { replace: true })
  }
  return (
    <>
      <h2>{sectionPathTitle(draft, steps)}</h2>
      <Fields
        steps={steps}
        settings={[text('title', msg('edit.title'), { wide: true }), repeat, ...(steps.at(-3) === 'rows' ? ofRow : [])]}
      />
      {draft.isV2 ? (
        <>
          <LayoutForm steps={[...steps, 'layout']} />
          <h2>{t('edit.rules')}</h2>
          <Fields steps={steps} settings={[conditionSettings(variables, false), ...VISIBILITY_SETTINGS]} />
          <h2>{t('edit.ownVariables')}</h2>
          <VariableList section={steps} />
        </>
      ) : (
        <NeedsV2 onChanged={followRow} />
      )}
    </>
  )
}
