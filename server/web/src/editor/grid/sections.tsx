// The draft's rows and tabs, nested to any depth.
import type { JSX } from 'preact'
import { useId } from 'preact/hooks'
import { Variables } from '../../dashboards/bar/variables'
import { useDashboard } from '../../dashboards/context'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { Menu, nextEntry } from '../../ui/menu'
import { createSection, showSection } from '../actions'
import { childrenOf, itemsIn, kindOf, layoutsIn, type Steps } from '../document/layout'
import { useEditing } from '../editing'
import { objectAt, objectsAt, textAt, type JsonObject } from '../json'
import { sectionItems } from './menus'
import { rowCells, RowCopy } from './rowcopies'
import { RowHandle, RowTitle } from './rowhead'
import { notesOf, Tiles } from './tiles'
import closedIcon from 'icon:chevron-right'
import moreIcon from 'icon:ellipsis-vertical'
import openIcon from 'icon:chevron-down'
import plusIcon from 'icon:plus'
import '../../ui/tabs.css'

const titleOf = (spec: JsonObject | undefined): string => textAt(spec, 'title') || t('edit.untitled')

function SectionActions({ steps, at, spec }: { steps: Steps; at: number; spec: JsonObject }): JSX.Element {
  const name = t('edit.sectionMenu', titleOf(spec))
  const notes = [...(spec['hideHeader'] ? [t('edit.hideHeader')] : []), ...(spec['collapse'] ? [t('edit.collapse')] : []), ...notesOf(spec)]
  return (
    <>
      <Menu
        align="start"
        label={name}
        items={sectionItems(useEditing(), steps, at)}
        trigger={(button) => <Button {...button} kind="ghost" small icon={moreIcon} name={name} />}
      />
      <span class="caption muted clip">{notes.join(' · ')}</span>
    </>
  )
}

/** The server numbers sections in document order. */
function OwnVariables({ section }: { section: Steps }): JSX.Element | null {
  const [draft, { session }] = [useEditing().draft.value, useDashboard()]
  if (objectsAt(draft, [...section, 'variables']).length === 0) return null
  const ids = new Set(session.dashboard.value?.layout.filter((placed) => placed.type === 'row').map((placed) => placed.id))
  const id = [...ids].toSorted((a, b) => a - b)[
    layoutsIn(draft.layout).findIndex(({ steps }) => steps.join() === [...section, 'layout'].join()) - 1
  ]
  return id === undefined ? null : <Variables section={id} />
}

function Row({ steps, at }: { steps: Steps; at: number }): JSX.Element {
  const { draft, openRows } = useEditing()
  const { session } = useDashboard()
  const own = [...steps, 'spec', 'rows', at, 'spec']
  const [spec, key, inner] = [objectAt(draft.value, own), own.join('.'), [...own, 'layout']]
  if (!draft.value.isV2 && spec['hideHeader']) return <Tiles steps={inner} isOptional />
  const isOpen = openRows.value[key] ?? !spec['collapse']
  const [original, ...copies] = textAt(spec, 'repeat.value') ? rowCells(draft.value, session.cells.value, own) : []
  return (
    <>
      <div class="edit-section listed">
        <div class="row edit-section-head" data-drop={isOpen ? undefined : JSON.stringify(inner)}>
          <RowHandle steps={steps} at={at} />
          <RowTitle own={own}>
            <h2>
              <Button
                kind="ghost"
                small
                icon={isOpen ? openIcon : closedIcon}
                label={<span class="clip">{original?.placed.value.title || titleOf(spec)}</span>}
                aria-expanded={isOpen}
                data-focus={key}
                onClick={() => {
                  openRows.value = { ...openRows.value, [key]: !isOpen }
                }}
              />
            </h2>
          </RowTitle>
          {!isOpen && <span class="caption muted nowrap">{t('row.panels', itemsIn(objectAt(spec, 'layout')).length)}</span>}
          <SectionActions steps={steps} at={at} spec={spec} />
        </div>
        {isOpen && <OwnVariables section={own} />}
        {isOpen && <Layout steps={inner} />}
      </div>
      {copies.map((cell) => (
        <RowCopy key={cell.serial} cell={cell} isOpen={isOpen} />
      ))}
    </>
  )
}

const MENU_KEY_EQUIVALENTS: Record<string, string> = { ArrowLeft: 'ArrowUp', ArrowRight: 'ArrowDown', Home: 'Home', End: 'End' }

function Tabs({ steps }: { steps: Steps }): JSX.Element {
  const [editing, id] = [useEditing(), useId()]
  const specs = childrenOf(objectAt(editing.draft.value, steps)).map((tab) => objectAt(tab, 'spec'))
  const open = editing.chosenIn(steps)
  const stepsOf = (at: number): Steps => [...steps, 'spec', 'tabs', at, 'spec']
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = nextEntry({ key: MENU_KEY_EQUIVALENTS[event.key] ?? '' }, specs.map(titleOf), open)
    if (to === undefined) return
    event.preventDefault()
    showSection(editing, steps, to)
  }
  return (
    <div class="edit-section">
      <div class="row edit-section-head">
        <div class="tabs" role="tablist" onKeyDown={onKeyDown}>
          {specs.map((spec, at) => (
            <button
              key={at}
              type="button"
              role="tab"
              id={`${id}-${at}`}
              aria-selected={at === open}
              tabIndex={at === open ? 0 : -1}
              data-focus={stepsOf(at).join('.')}
              data-drop={at === open ? undefined : JSON.stringify([...stepsOf(at), 'layout'])}
              onClick={() => showSection(editing, steps, at)}
            >
              {titleOf(spec)}
            </button>
          ))}
        </div>
        <Button
          kind="ghost"
          small
          icon={plusIcon}
          name={t('edit.addTab')}
          onClick={() => void createSection(editing, 'TabsLayout', steps)}
        />
        <SectionActions steps={steps} at={open} spec={specs[open] ?? {}} />
      </div>
      <div role="tabpanel" class="edit-section" aria-labelledby={`${id}-${open}`}>
        <OwnVariables section={stepsOf(open)} />
        <Layout key={open} steps={[...stepsOf(open), 'layout']} />
      </div>
    </div>
  )
}

export function Layout({ steps }: { steps: Steps }): JSX.Element | null {
  const layout = objectAt(useEditing().draft.value, steps)
  if (kindOf(layout) === 'RowsLayout')
    return (
      <>
        {childrenOf(layout).map((_, at) => (
          <Row key={at} steps={steps} at={at} />
        ))}
      </>
    )
  if (kindOf(layout) === 'TabsLayout') return childrenOf(layout).length > 0 ? <Tabs steps={steps} /> : null
  return <Tiles steps={steps} isOptional={steps.length === 1} />
}
