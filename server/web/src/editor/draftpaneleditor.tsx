// The panel editor on a panel of the draft, which it sees as a classic one of today, whatever is stored.
import type { JSX } from 'preact'
import { useLayoutEffect, useMemo } from 'preact/hooks'
import { ok, type Result } from '../api/result'
import { useDashboard } from '../dashboards/context'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { t } from '../ui/i18n'
import { Failed, Loading } from '../ui/states'
import { useData } from '../ui/usedata'
import { showPanel } from './acts'
import { contentOf, idOf, panelOf, placeOf, settingsOf, variablesAt, withPanel, type Board } from './document/board'
import { numberAt } from './document/layout'
import { panelTitle } from './document/names'
import { useEditing } from './editing'
import { isSame, textAt, withValue, type JsonObject } from './json'
import { unlink } from './library/dialogs'
import { loadLibraryPanel, modelOf, type LibraryPanel } from './library/elements'
import { PanelEditor } from './panel/paneleditor'
import { upgradedPanel } from './stored'

/** A panel of an old kind stays as it is until something of it is changed. */
type Opened = { asStored: JsonObject; upgraded: JsonObject; shared: LibraryPanel | undefined }

async function open(board: Board, name: string, libraryUid: string): Promise<Result<Opened>> {
  const shared = libraryUid ? await loadLibraryPanel(libraryUid) : ok(undefined)
  if (!shared.ok) return shared
  const asStored = shared.value ? modelOf(shared.value.model) : panelOf(board, name)
  const upgraded = await upgradedPanel(asStored, numberAt(board.rest, 'schemaVersion', 0) || undefined)
  return upgraded.ok ? ok({ asStored, upgraded: upgraded.value, shared: shared.value }) : upgraded
}

function OpenPanel({ name, opened: { asStored, upgraded, shared } }: { name: string; opened: Opened }): JSX.Element {
  const [editing, model] = [useEditing(), useDashboard()]
  const [board, { library }] = [editing.board.value, editing.work.value]
  const panel = useMemo(() => {
    const now = shared ? (library[shared.uid]?.model ?? asStored) : panelOf(board, name)
    return withValue(upgraded !== asStored && isSame(now, asStored) ? upgraded : now, 'id', idOf(board, name))
  }, [board, asStored])
  const dashboard = {
    ...settingsOf(board),
    uid: editing.uid,
    templating: { list: variablesAt(board, placeOf(board, name)?.gridSteps ?? []) },
  }
  const others = Object.keys(board.elements)
    .filter((other) => other !== name)
    .map((other) => contentOf(board, other))
  const onChange = (next: JsonObject, mergeKey?: string): void => {
    const [label, how] = [t('edit.editNamed', panelTitle(board, name)), { key: mergeKey && `${name} ${mergeKey}` }]
    if (!shared) return editing.change(label, (now) => withPanel(now, name, next), how)
    editing.set(
      label,
      {
        library: { ...library, [shared.uid]: { name: shared.name, before: library[shared.uid]?.before ?? asStored, model: modelOf(next) } },
      },
      how,
    )
  }
  return (
    <>
      {shared && (
        <div class="dash-notice">
          <Banner
            state="info"
            word={t('edit.libraryWord', shared.name)}
            act={<Button small label={t('edit.unlink')} onClick={() => void unlink(editing, name)} />}
          >
            {t('edit.libraryUsers', shared.meta.connectedDashboards)}
          </Banner>
        </div>
      )}
      <div class="edit-panel">
        <PanelEditor
          panel={panel}
          dashboard={dashboard}
          others={others}
          view={{ ...model.range.value, variables: model.url.value.variables }}
          onRange={model.setRange}
          onChange={onChange}
        />
      </div>
    </>
  )
}

export default function OnePanel({ name }: { name: string }): JSX.Element {
  const editing = useEditing()
  const libraryUid = textAt(contentOf(editing.board.value, name), 'libraryPanel.uid')
  // A library panel is read again when its edits have been saved.
  const { value, error, again } = useData(`${libraryUid} ${libraryUid in editing.work.value.library}`, () =>
    open(editing.board.peek(), name, libraryUid),
  )
  useLayoutEffect(() => showPanel(editing, name), [])
  if (value && (value.shared?.uid ?? '') === libraryUid) return <OpenPanel name={name} opened={value} />
  return error ? <Failed error={error} acts={<Button label={t('panel.retry')} onClick={again} />} /> : <Loading />
}
