// uPlot's sources have switches for its legend, its time axis and join(), but its package has them all on. Ours are our own, so this
// switches them off and the bundler drops their code. Charts must say `time: false`. A release that reads otherwise stops the build.
const SWITCHES = [
  ['const showLegend = legend.show;', 'const showLegend = false;'],
  [/let isTime = [^;]+;/g, 'const isTime = false;'],
  [/^const \[ timeIncrs(Ms|S),.*$/gm, ''],
  [/^\tconst _(tzDate|fmtDate|timeAxisSplits|timeAxisVals|timeSeriesVal) .*$/gm, ''],
  [/^\tuPlot\.(join|fmtDate|tzDate) .*$/gm, ''],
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
