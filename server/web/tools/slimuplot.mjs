// Disables unused uPlot features, so that the bundler drops their code. We have our own legend, time axis, join() and cursor sync. Faceted
// data, a vertical x axis, focus and changing the series of an existing chart are unused. Charts must set `time: false`. The build fails if
// the source of a new uPlot release no longer matches.
const SWITCHES = [
  ['const showLegend = legend.show;', 'const showLegend = false;'],
  [/let isTime = [^;]+;/g, 'const isTime = false;'],
  [/^const \[ timeIncrs(Ms|S),.*$/gm, ''],
  [/^\tconst _(tzDate|fmtDate|timeAxisSplits|timeAxisVals|timeSeriesVal) .*$/gm, ''],
  [/^\t?uPlot\.(join|fmtDate|tzDate|sync) .*$/gm, ''],
  [/\b(mode == 1|scaleX\.ori == 0)\b/g, 'true'],
  [/\b(mode == 2|scaleX\.ori == 1|src != null|syncKey != null|focus\.prox >= 0)\b/g, 'false'],
  [/^\tconst events = \{\};$[^]*?^\t\};$/m, ''],
  [/^\tconst syncKey = [^]*?self\.pub = pub;$/m, 'function pubSync() {}'],
  ['sync.unsub(self);', ''],
  [/^\tself\.((add|set|del)(Series|Band)|batch|setLegend|valToIdx|posToIdx) = .*$/gm, ''],
]

export const slimUplot = () => ({
  name: 'mdash-slim-uplot',
  transform: {
    filter: { id: /uPlot\.esm\.js$/ },
    handler(source) {
      let code = source
      for (const [on, off] of SWITCHES) {
        const switched = code.replace(on, off)
        if (switched === code) this.error(`uPlot has no ${on} any more`)
        code = switched
      }
      return { code, map: null }
    },
  },
})
