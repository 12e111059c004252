// One grid of live, draggable panels.
import { createContext, type JSX } from 'preact'
import { useContext, useMemo } from 'preact/hooks'
import type { PanelCell } from '../../dashboards/cell'
import { Panel } from '../../dashboards/panel'
import { EditsContext } from '../../panels/environment'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { Menu } from '../../ui/menu'
import { createPanel } from '../actions'
import { metadataOf, panelOf, type DashboardDraft } from '../document/dashboarddraft'
import { COLUMNS, type Box } from '../document/boxes'
import { boxesOf, childrenOf, kindOf, nameOf, withItem, type Steps } from '../document/layout'
import { panelTitle } from '../document/names'
import { useEditing, type Editing } from '../editing'
import { isDeepEqual, objectAt, textAt, valueAt, type JsonObject } from '../json'
import { openEditorView } from '../views'
import { dragToMove, dragToResize } from './dragging'
import { draggedPanel, dropPanel, moveByKey, toggleKeyboardDrag } from './dragstate'
import { panelItems } from './menus'
import { savedRow, shownBoxes, type Copies } from './repeats'
import { tileEdits } from './tileedits'
import { useTileOrder } from './tileorder'
import gripIcon from 'icon:grip-vertical'
import moreIcon from 'icon:ellipsis-vertical'
import pencilIcon from 'icon:pencil'
import plusIcon from 'icon:plus'

/** Cells by panel name: one cell, or one per copy of a repeated panel. */
export const CellsContext = createContext(new Map<string, PanelCell[]>())

/** Labels for options that apply to viewers but that the editor does not simulate. */
export const notesOf = (spec: JsonObject, repeat = textAt(spec, 'repeat.value')): string[] => [
  ...(repeat ? [t('edit.repeats', repeat)] : []),
  ...(valueAt(spec, 'conditionalRendering.spec.items.0') ? [t('edit.hasRule')] : []),
]

type TileContentProps = {
  name: string
  title: string
  notes: string
  cell: PanelCell | undefined
  isLinked: boolean
  isDragged: boolean
  isSized: boolean
}

function TileContent({ name, title, notes, cell, isLinked, isDragged, isSized }: TileContentProps): JSX.Element {
  const editing = useEditing()
  const panel = useMemo(
    () =>
      cell && (
        <EditsContext.Provider value={tileEdits(editing, name)}>
          <Panel key={cell.serial} cell={cell} alone />
        </EditsContext.Provider>
      ),
    [cell, isLinked, title],
  )
  return (
    <>
      <div class="tile-head">
        <Button
          kind="ghost"
          small
          class="tile-grip"
          icon={gripIcon}
          name={t('edit.grip', title)}
          keys="Enter"
          data-focus={name}
          aria-pressed={isDragged}
          onClick={(event) => event.detail === 0 && toggleKeyboardDrag(editing, name)}
          onKeyDown={(event) => moveByKey(editing, event)}
          onBlur={() => isDragged && dropPanel(editing)}
        />
        <span class="grow" />
        <Button
          kind="ghost"
          small
          icon={pencilIcon}
          name={t('edit.editNamed', title)}
          keys="e"
          onClick={() => openEditorView({ editPanel: name })}
        />
        <Menu
          label={t('menu.of', title)}
          items={panelItems(editing, name, isLinked)}
          trigger={(button) => <Button {...button} kind="ghost" small icon={moreIcon} name={t('menu.of', title)} />}
        />
      </div>
      {panel ?? (
        <div class="panel alone">
          <div class="p-head">
            <h2 class="clip">{title}</h2>
          </div>
        </div>
      )}
      {notes && <span class="badge info tile-notes">{notes}</span>}
      {isSized && <span class="tile-corner" />}
    </>
  )
}

const areaOf = ({ x, y, w, h }: Box): { gridArea: string } => ({ gridArea: `${y + 1} / ${x + 1} / span ${h} / span ${w}` })

/** When a drag displaces a panel, only its outermost element re-renders. */
function Tile({ box, ...contentProps }: TileContentProps & { box: Box }): JSX.Element {
  const content = useMemo(() => <TileContent {...contentProps} />, Object.values(contentProps))
  return (
    <div class={contentProps.isDragged ? 'tile held' : 'tile'} data-tile={contentProps.name} style={areaOf(box)}>
      {content}
    </div>
  )
}

/** An additional copy of a repeated panel. It is edited through the original. */
export function Copy({ cell, box }: { cell: PanelCell | undefined; box: Box }): JSX.Element {
  const panel = useMemo(() => cell && <Panel key={cell.serial} cell={cell} alone />, [cell])
  return (
    <div class="tile tile-copy" style={areaOf(box)}>
      {panel}
      <span class="badge tile-notes">{t('edit.repeatedCopy')}</span>
    </div>
  )
}

const copiesIn =
  (draft: DashboardDraft, cells: Map<string, PanelCell[]>): Copies =>
  (name) => {
    const placed = (cells.get(name) ?? []).map((cell) => cell.placed.peek())
    if (placed[0]?.repeatIndex === undefined) return [undefined]
    const { repeat, repeatDirection } = panelOf(draft, name)
    if (!repeat) return [undefined]
    const isSpread = repeatDirection !== 'v' && (placed.length > 1 || placed[0].w === COLUMNS)
    return placed.map(({ x, w }) => (isSpread ? { x, w } : undefined))
  }

function startPointerDrag(editing: Editing, copies: Copies, event: PointerEvent): void {
  const target = event.target as HTMLElement
  const tile = target.closest<HTMLElement>('[data-tile]')
  if (!tile || event.button !== 0 || target.closest('a, button:not(.tile-grip), .popover')) return
  const name = tile.dataset['tile'] ?? ''
  if (target.closest('.tile-corner')) dragToResize(editing, name, event, tile)
  else if (target.closest('.tile-head, .p-head'))
    dragToMove(editing, name, event, tile, (steps, y) => savedRow(shownBoxes(objectAt(editing.draft.peek(), steps), copies), name, y))
}

export function Tiles({ steps, isOptional = false }: { steps: Steps; isOptional?: boolean }): JSX.Element {
  const [editing, cells] = [useEditing(), useContext(CellsContext)]
  const [draft, dragged] = [editing.draft.value, draggedPanel.value]
  const grid = objectAt(draft, steps)
  const tiles = useMemo(() => {
    const items = new Map(childrenOf(grid).map((item) => [nameOf(item), objectAt(item, 'spec')]))
    return boxesOf(grid).map(({ name, ...box }) => {
      const head = metadataOf(draft, name)
      const isLinked = Boolean(head['libraryPanel'])
      const notes = [...(isLinked ? [t('edit.libraryPanel')] : []), ...notesOf(items.get(name) ?? {}, textAt(head, 'repeat') || undefined)]
      return { name, box, isLinked, title: panelTitle(draft, name), notes: notes.join(' · '), isSized: kindOf(grid) === 'GridLayout' }
    })
  }, [draft, grid])
  const order = useTileOrder(useMemo(() => tiles.map((tile) => tile.name), [tiles]))
  const places = new Map(order.map((name, at) => [name, at]))
  const ordered = tiles.toSorted((a, b) => (places.get(a.name) ?? 0) - (places.get(b.name) ?? 0))
  const copies = copiesIn(draft, cells)
  const isTarget = dragged !== null && isDeepEqual(dragged.steps, steps)
  const shown = useMemo(
    () => shownBoxes(isTarget ? withItem(grid, dragged.item, dragged.box) : grid, copies),
    [draft, cells, isTarget && dragged],
  )
  const firsts = new Map(shown.filter((box) => box.copy === 0).map((box) => [box.name, box]))
  const shadow = isTarget ? firsts.get(dragged.name) : undefined
  const touch = (): void => editing.reveal(steps)
  return (
    <div
      class="tiles"
      data-grid={JSON.stringify(steps)}
      onFocusIn={touch}
      onPointerDown={(event) => {
        touch()
        startPointerDrag(editing, copies, event)
      }}
    >
      {shadow && <div class="tile-shadow" style={areaOf(shadow)} />}
      {ordered.map((tile) => (
        <Tile
          key={tile.name}
          {...tile}
          box={firsts.get(tile.name) ?? tile.box}
          cell={cells.get(tile.name)?.[0]}
          isDragged={dragged?.name === tile.name}
        />
      ))}
      {shown
        .filter(({ name, copy }) => copy > 0 && places.has(name))
        .map((box) => (
          <Copy key={`${box.name} ${box.copy}`} box={box} cell={cells.get(box.name)?.[box.copy]} />
        ))}
      {tiles.length === 0 && !shadow && !isOptional && (
        <div class="tiles-empty">
          <Button icon={plusIcon} label={t('edit.addPanel')} onClick={() => createPanel(editing)} />
        </div>
      )}
    </div>
  )
}
