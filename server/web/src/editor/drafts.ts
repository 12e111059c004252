// Unsaved work, kept in the browser's database as it changes. Each opening of the editor has a draft of its own, so tabs leave each other's alone.
import { effect, signal } from '@preact/signals'
import { basePath } from '../api/client'
import { organisationId, user } from '../app/session'
import { t } from '../ui/i18n'
import type { Editing, Work } from './editing'
import { isSame } from './json'
import type { Stored } from './stored'

export type Draft = { key: string; at: number; stored: Stored; work: Work }

const STORE = 'drafts'
const PAUSE_MS = 300
let database: Promise<IDBDatabase> | undefined

async function inStore<T>(ask: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  database ??= new Promise((resolve, reject) => {
    const opening = indexedDB.open('mdash.editor')
    opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore(STORE, { keyPath: 'key' }))
    opening.addEventListener('success', () => resolve(opening.result))
    opening.addEventListener('error', () => reject(opening.error))
  })
  const transaction = (await database).transaction(STORE, 'readwrite')
  const asked = ask(transaction.objectStore(STORE))
  return new Promise((resolve, reject) => {
    transaction.addEventListener('complete', () => resolve(asked.result))
    transaction.addEventListener('abort', () => reject(transaction.error))
  })
}

export class Drafts {
  readonly state = signal<'kept' | 'waiting' | 'failed'>('kept')
  /** Of other tabs and of earlier days, the newest first */
  readonly others = signal<Draft[]>([])
  readonly #editing: Editing
  readonly #prefix: string
  readonly #key: string

  constructor(editing: Editing) {
    this.#editing = editing
    this.#prefix = JSON.stringify([basePath(), organisationId.peek(), user.peek()?.id, editing.uid])
    this.#key = this.#prefix + crypto.getRandomValues(new Uint32Array(2)).join()
  }

  /** Goes on with what this tab left, and finds what others left. */
  async resume(): Promise<void> {
    try {
      const all = await inStore<Draft[]>((store) => store.getAll(IDBKeyRange.bound(this.#prefix, `${this.#prefix}~`)))
      const own = all.find((draft) => draft.key === sessionStorage.getItem(this.#prefix))
      this.others.value = all.filter((draft) => !isSame(draft.work, this.#editing.work.peek())).toSorted((a, b) => b.at - a.at)
      if (own) await this.take(own)
      sessionStorage.setItem(this.#prefix, this.#key)
    } catch {
      this.state.value = 'failed'
    }
  }

  /** The draft keeps the version that it began with, so that a save merges what came since. */
  async take(draft: Draft): Promise<void> {
    const { stored, work } = this.#editing
    stored.value = { ...stored.peek(), json: draft.stored.json, version: draft.stored.version }
    work.value = { json: draft.stored.json, library: {} }
    this.#editing.undos.value = []
    this.#editing.set(t('edit.takeDraft'), draft.work)
    if (await this.#write()) await this.drop(draft)
  }

  async drop(draft: Draft): Promise<void> {
    await inStore((store) => store.delete(draft.key))
    this.others.value = this.others.peek().filter((other) => other !== draft)
  }

  async #write(): Promise<boolean> {
    const { stored, work, isChanged } = this.#editing
    const draft: Draft = { key: this.#key, at: Date.now(), stored: stored.peek(), work: work.peek() }
    try {
      await (isChanged.peek() ? inStore((store) => store.put(draft)) : inStore((store) => store.delete(draft.key)))
      if (work.peek() === draft.work) this.state.value = 'kept'
      return true
    } catch {
      this.state.value = 'failed'
      return false
    }
  }

  /** Keeps each change until the returned function is called. */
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
      timer ||= window.setTimeout(write, PAUSE_MS)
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
