// Stores unsaved changes in IndexedDB as they are made. Each editor session has its own draft, so tabs do not overwrite each other.
import { effect, signal } from '@preact/signals'
import { basePath } from '../api/client'
import { organisationId, user } from '../app/session'
import { t } from '../ui/i18n'
import type { Editing, WorkingCopy } from './editing'
import { isDeepEqual } from './json'
import type { Stored } from './stored'

export type StoredDraft = { key: string; at: number; stored: Stored; work: WorkingCopy }

const STORE = 'drafts'
const DEBOUNCE_MS = 300
let database: Promise<IDBDatabase> | undefined

async function inStore<T>(createRequest: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  database ??= new Promise((resolve, reject) => {
    const opening = indexedDB.open('mdash.editor')
    opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore(STORE, { keyPath: 'key' }))
    opening.addEventListener('success', () => resolve(opening.result))
    opening.addEventListener('error', () => reject(opening.error))
  })
  const transaction = (await database).transaction(STORE, 'readwrite')
  const request = createRequest(transaction.objectStore(STORE))
  return new Promise((resolve, reject) => {
    transaction.addEventListener('complete', () => resolve(request.result))
    transaction.addEventListener('abort', () => reject(transaction.error))
  })
}

export class Drafts {
  readonly state = signal<'kept' | 'waiting' | 'failed'>('kept')
  /** Drafts from other tabs and earlier sessions, newest first. */
  readonly others = signal<StoredDraft[]>([])
  readonly #editing: Editing
  readonly #prefix: string
  readonly #key: string

  constructor(editing: Editing) {
    this.#editing = editing
    this.#prefix = JSON.stringify([basePath(), organisationId.peek(), user.peek()?.id, editing.uid])
    this.#key = this.#prefix + crypto.getRandomValues(new Uint32Array(2)).join()
  }

  /** Restores this tab's draft and loads the list of other drafts. */
  async resume(): Promise<void> {
    try {
      const all = await inStore<StoredDraft[]>((store) => store.getAll(IDBKeyRange.bound(this.#prefix, `${this.#prefix}~`)))
      const own = all.find((draft) => draft.key === sessionStorage.getItem(this.#prefix))
      this.others.value = all.filter((draft) => !isDeepEqual(draft.work, this.#editing.work.peek())).toSorted((a, b) => b.at - a.at)
      if (own) await this.take(own)
      sessionStorage.setItem(this.#prefix, this.#key)
    } catch {
      this.state.value = 'failed'
    }
  }

  /** The draft keeps its base version, so that saving merges any later changes. */
  async take(draft: StoredDraft): Promise<void> {
    const { stored, work } = this.#editing
    stored.value = { ...stored.peek(), json: draft.stored.json, version: draft.stored.version }
    work.value = { json: draft.stored.json, library: {} }
    this.#editing.undos.value = []
    this.#editing.set(t('edit.takeDraft'), draft.work)
    if (await this.#write()) await this.drop(draft)
  }

  async drop(draft: StoredDraft): Promise<void> {
    await inStore((store) => store.delete(draft.key))
    this.others.value = this.others.peek().filter((other) => other !== draft)
  }

  async #write(): Promise<boolean> {
    const { stored, work, isChanged } = this.#editing
    const draft: StoredDraft = { key: this.#key, at: Date.now(), stored: stored.peek(), work: work.peek() }
    try {
      await (isChanged.peek() ? inStore((store) => store.put(draft)) : inStore((store) => store.delete(draft.key)))
      if (work.peek() === draft.work) this.state.value = 'kept'
      return true
    } catch {
      this.state.value = 'failed'
      return false
    }
  }

  /** Stores every change until the returned function is called. */
  follow(): () => void {
    const { work, isChanged } = this.#editing
    let timer = 0
    const write = (): void => {
      clearTimeout(timer)
      timer = 0
      void this.#write()
    }
    const stop = effect(() => {
      if (!work.value || !isChanged.value) return write()
      if (this.state.peek() === 'kept') this.state.value = 'waiting'
      timer ||= window.setTimeout(write, DEBOUNCE_MS)
    })
    const warn = (event: Event): void => {
      if (isChanged.peek() && this.state.peek() !== 'kept') event.preventDefault()
    }
    addEventListener('beforeunload', warn)
    return () => {
      stop()
      write()
      removeEventListener('beforeunload', warn)
    }
  }
}
