// Plays a playlist. The URL stays that of the playlist, so a restarted display resumes playing.
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { request } from '../api/client'
import { array, object, string } from '../api/decode'
import { ok, type Result } from '../api/result'
import { kiosk } from '../app/kiosk'
import { navigate, place, url, type PageProps } from '../app/router'
import { resolveTime } from '../dashboards/time/timetext'
import { Button } from '../ui/button'
import { t } from '../ui/i18n'
import { Blank, Failed } from '../ui/states'
import { useData } from '../ui/usedata'
import { Placeholder, useDashboardPage } from './dashboardhost'
import nextIcon from 'icon:chevron-right'
import pauseIcon from 'icon:pause'
import playIcon from 'icon:play'

type LoadedPlaylist = { name: string; period: number; dashboards: { uid: string; url: string }[] }

const DEFAULT_INTERVAL_MS = 300_000
const MAX_TIMER_MS = 2 ** 31 - 1

/** Parses `1m30s` or a plain number of seconds. */
const periodOf = (interval: string): number =>
  Math.min(
    Number(interval) * 1000 || resolveTime(`now${interval.replace(/\d+/g, '+$&')}`, { now: 0, zone: 'UTC' }) || DEFAULT_INTERVAL_MS,
    MAX_TIMER_MS,
  )

async function load(uid: string, signal: AbortSignal): Promise<Result<LoadedPlaylist>> {
  const path = `api/playlists/${encodeURIComponent(uid)}`
  const playlist = await request(path, object({ name: string, interval: string }), { signal })
  if (!playlist.ok) return playlist
  const dashboards = await request(`${path}/dashboards`, array(object({ uid: string, url: string })), { signal })
  return dashboards.ok
    ? ok({ name: playlist.value.name, period: periodOf(playlist.value.interval), dashboards: dashboards.value })
    : dashboards
}

const choices = (): string => String(new URLSearchParams([...place.value.query].filter(([name]) => name !== 'kiosk')))

/** Tracks the current dashboard. Rotation pauses while a dialog is open or after the user has changed the URL. */
function useRotation({ period, dashboards }: LoadedPlaylist, onCycleEnd: () => void) {
  const [position, setPosition] = useState(0)
  const [isPaused, setPaused] = useState(false)
  const [atStart] = useState(choices)
  const count = Math.max(1, dashboards.length)
  const isSuspended = isPaused || choices() !== atStart
  const step = (by: number): void => {
    const query = new URLSearchParams(atStart)
    const mode = place.peek().query.get('kiosk')
    if (mode !== null) query.set('kiosk', mode)
    if (choices() !== atStart) navigate(query.size ? `?${query}` : place.peek().path, { replace: true })
    if ((position % count) + by === count) onCycleEnd()
    setPosition((position + by + count) % count)
    scrollTo(0, 0)
  }
  useEffect(() => {
    if (isSuspended) return undefined
    const timer = setInterval(() => document.querySelector('dialog[open]') || step(1), period)
    return () => clearInterval(timer)
  }, [isSuspended, position, period, dashboards, onCycleEnd])
  const toggle = (): void => {
    if (isSuspended) step(0)
    setPaused(!isSuspended)
  }
  return { position: position % count, isSuspended, step, toggle }
}

function Playing({ playlist, onCycleEnd }: { playlist: LoadedPlaylist; onCycleEnd: () => void }): JSX.Element {
  const Dashboard = useDashboardPage(true)
  const { position, isSuspended, step, toggle } = useRotation(playlist, onCycleEnd)
  const shown = playlist.dashboards[position]
  if (!shown || !Dashboard)
    return (
      <Placeholder name="player" title={playlist.name}>
        {!shown && (
          <Blank state="unknown" icon={playIcon} title={t('player.emptyTitle')}>
            {t('player.empty')}
          </Blank>
        )}
      </Placeholder>
    )
  return (
    <>
      <nav class={`row show-bar${kiosk.value === 'off' || isSuspended ? '' : ' shy'}`} aria-label={t('player.playlist')}>
        <b class="clip">{playlist.name}</b>
        <span class="muted turn">{t('player.turn', position + 1, playlist.dashboards.length)}</span>
        <span class="group">
          <Button small class="backwards" icon={nextIcon} name={t('player.previous')} onClick={() => step(-1)} />
          <Button
            small
            icon={isSuspended ? playIcon : pauseIcon}
            name={isSuspended ? t('player.resume') : t('player.pause')}
            onClick={toggle}
          />
          <Button small icon={nextIcon} name={t('player.next')} onClick={() => step(1)} />
        </span>
        <a class="btn small" href={url(shown.url)}>
          {t('player.stop')}
        </a>
      </nav>
      <Dashboard params={{ uid: shown.uid }} />
    </>
  )
}

export default function PlayerPage({ params: { uid = '' } }: PageProps): JSX.Element {
  const { value, error, again } = useData(uid, (signal) => load(uid, signal))
  if (value && error?.kind !== 'missing') return <Playing key={uid} playlist={value} onCycleEnd={again} />
  return (
    <Placeholder name="player" title={t('player.playlist')}>
      {error && <Failed error={error} />}
    </Placeholder>
  )
}
