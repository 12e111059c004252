import type { JSX } from 'preact'
import type { MissingSource } from '../api/panelview'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { t } from '../ui/i18n'
import { nameOf } from './sourcechoice'

function sentenceOf(source: MissingSource): string {
  const standIn = source.candidates.find((one) => one.uid === source.uid)
  if (standIn) return t('sources.shownFrom', nameOf(source), standIn.name)
  return source.candidates.length > 0 ? t('sources.severalFit', nameOf(source)) : t('sources.noneFits', nameOf(source), source.type)
}

/** Says once for all panels which data sources are not here, and what is shown instead. */
export default function SourcesNotice({
  missing,
  onChoose,
}: {
  missing: MissingSource[]
  onChoose: (() => void) | undefined
}): JSX.Element {
  const act = onChoose && missing.some((source) => source.candidates.length > 0) && (
    <Button small label={t('sources.choose')} onClick={onChoose} />
  )
  return (
    <div class="dash-notice">
      <Banner state={missing.every((source) => source.uid) ? 'info' : 'warning'} word={t('sources.word')} act={act}>
        {missing.map(sentenceOf).join(' ')}
      </Banner>
    </div>
  )
}
