#include "pages/alerting/rules/statetimeline.h"

#include "models/texts.h"
#include "pages/alerting/common/instancelabels.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct InstanceBands
{
    AlertLabels labels;
    std::vector<LaneChart::Band> bands; // newest first, so that short ones stay visible
};

/// Names each lane by the labels that distinguish it.
std::vector<LaneChart::Lane> instanceLanesOf(std::vector<InstanceBands> instances)
{
    const InstanceLabels shown(instances);
    std::vector<LaneChart::Lane> lanes;
    for (auto &[labels, bands] : instances) {
        for (LaneChart::Band &band : bands)
            band.state.tip =
                u"%1: %2 – %3"_s.arg(band.state.text, &band == &bands.back() ? u"…"_s : timeText(band.from), timeText(band.to));
        std::erase_if(bands, [](const LaneChart::Band &band) { return band.to <= band.from; });
        const QString own = shown.cell(labels).text, all = alertLabelsText(labels);
        lanes.push_back({own.isEmpty() ? all : own, all, std::move(bands)});
    }
    std::ranges::stable_sort(lanes, {}, &LaneChart::Lane::name);
    return lanes;
}

} // namespace

StateTimeline::StateTimeline(QWidget *parent) : LaneChart(Axis::Time, parent)
{
    setAccessibleName(tr("State timeline"));
    setBackgroundRole(QPalette::Base);
}

void StateTimeline::setChanges(const std::vector<StateChange> &changes, bool isCut, qint64 now, qint64 spanMs)
{
    constexpr qint64 minimum = 60'000;
    const qint64 oldest = changes.empty() ? now : changes.back().at;
    const qint64 to = changes.empty() ? now : std::max(now, changes.front().at + 1'000); // the local clock may be behind the server's
    const qint64 from = to - (spanMs > 0 ? spanMs : std::max(minimum, (to - oldest) * 11 / 10));
    std::map<std::string, std::size_t> positions; // by fingerprint
    std::vector<InstanceBands> instances;
    for (const StateChange &change : changes) {
        const auto [position, isNew] = positions.emplace(change.fingerprint, instances.size());
        if (isNew)
            instances.push_back({change.labels, {{0, to, {}}}});
        std::vector<Band> &bands = instances[position->second].bands;
        bands.back().from = change.at;
        bands.back().state = alertStateCell(change.to);
        bands.push_back({isCut ? oldest : std::min(from, oldest), change.at, alertStateCell(change.from)});
    }
    setAccessibleDescription(
        tr("Instances: %1. State changes: %2. The History table lists them.").arg(instances.size()).arg(changes.size()));
    setLanes(instanceLanesOf(std::move(instances)), from, to);
}

} // namespace mdash::console

#include "moc_statetimeline.cpp"
