import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { createFolder, deleteFolder, moveFolder, renameFolder, type Folder } from '../../api/folders'
import type { Result } from '../../api/result'
import { navigate } from '../../app/router'
import { errorSentence } from '../../ui/errors'
import { TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { FormDialog, validationFailure } from '../../ui/saving'
import { toast } from '../../ui/toast'
import type { TreeNode } from '../../ui/tree'
import { confirmWithUsages } from '../admin/deletion'
import { affectedByDeletion, reportDeleted } from './contents'
import { below, without } from './foldertree'
import { MoveDialog } from './movedialog'

export type FolderAct =
  | { kind: 'create'; parent: string | undefined }
  | { kind: 'rename'; folder: Folder }
  | { kind: 'move'; folder: TreeNode }
  | { kind: 'delete'; folder: TreeNode }

type Props = { act: FolderAct; tree: TreeNode[]; onClose: () => void; onChanged: () => void }

export function FolderDialog({ act, tree, onClose, onChanged }: Props): JSX.Element | null {
  if (act.kind === 'move') return <MoveFolder folder={act.folder} tree={tree} onClose={onClose} onChanged={onChanged} />
  if (act.kind === 'delete') return <DeleteFolder folder={act.folder} onClose={onClose} onChanged={onChanged} />
  const create = act.kind === 'create'
  return (
    <NameDialog title={create ? t('browse.newFolder') : t('browse.renameTitle')} act={create ? t('browse.create') : t('browse.renameAct')} start={create ? '' : act.folder.title} onClose={onClose}
      onName={(name) => (create ? createFolder(name, act.parent) : renameFolder(act.folder.uid, name, act.folder.version))}
      onDone={(folder) => {
        onChanged()
        if (create) navigate(`dashboards/f/${encodeURIComponent(folder.uid)}`)
        toast(create ? t('browse.created', folder.title) : t('browse.renamed', folder.title))
      }} />
  )
}

type NameDialogProps = { title: string; act: string; start: string; onClose: () => void; onName: (name: string) => Promise<Result<Folder>>; onDone: (folder: Folder) => void }

function NameDialog({ title, act, start, onClose, onName, onDone }: NameDialogProps): JSX.Element {
  const [name, setName] = useState(start)
  const save = (): Promise<Result<Folder>> | Result<Folder> => (name.trim() ? onName(name.trim()) : validationFailure(t('browse.nameMissing')))
  return (
    <FormDialog narrow title={title} submitLabel={act} save={save} onSaved={onDone} onClose={onClose}>
      <TextField label={t('table.name')} value={name} onValue={setName} autocomplete="off" maxLength={189} />
    </FormDialog>
  )
}

function MoveFolder({ folder, tree, onClose, onChanged }: { folder: TreeNode; tree: TreeNode[]; onClose: () => void; onChanged: () => void }): JSX.Element {
  const [busy, setBusy] = useState(false)
  const move = async (target: string, name: string): Promise<void> => {
    setBusy(true)
    const answer = await moveFolder(folder.id, target)
    setBusy(false)
    if (!answer.ok) {
      toast(errorSentence(answer.error), { state: 'warning' })
      return
    }
    onChanged()
    onClose()
    toast(t('browse.moved', 1, name))
  }
  return <MoveDialog title={t('browse.moveFolder', folder.label)} moved={{ folders: [folder.id] }} tree={without(tree, below(tree, folder.id))} busy={busy} onClose={onClose} onMove={(target, name) => void move(target, name)} />
}

/** Asks first, and says what goes with it. */
function DeleteFolder({ folder, onClose, onChanged }: { folder: TreeNode; onClose: () => void; onChanged: () => void }): null {
  useEffect(() => {
    const run = async (): Promise<void> => {
      const question = { title: t('browse.deleteFolderTitle', folder.label), effect: t('browse.deleteEffectFolder'), act: t('browse.delete'), typed: folder.label }
      const yes = await confirmWithUsages(question, affectedByDeletion([folder.id], [], [folder]))
      onClose()
      if (!yes) return
      const answer = await deleteFolder(folder.id)
      if (!answer.ok) {
        toast(errorSentence(answer.error), { state: 'warning' })
        return
      }
      reportDeleted(t('browse.deleted', 1))
      navigate('dashboards')
      onChanged()
    }
    void run()
  }, [])
  return null
}
