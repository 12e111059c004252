#include "models/nodemetrics.h"

#include "api/framejson.h"

#include <cmath>
#include <set>

namespace mdash::console {
namespace {

using Sums = std::map<QString, std::map<qint64, double>>; // by node and time

void add(const Frame &frame, std::string_view metric, Sums &sums)
{
    const auto time =
        std::find_if(frame.fields.begin(), frame.fields.end(), [](const Field &field) { return field.type() == FieldType::Time; });
    for (const Field &field : frame.fields) {
        const Labels labels = field.labels.value_or(Labels());
        const auto name = labels.find("__name__"), node = labels.find("node");
        const bool isMatch = field.type() == FieldType::Number && (name == labels.end() ? field.name : name->second) == metric;
        if (!isMatch || time == frame.fields.end())
            continue;
        auto &points = sums[node == labels.end() ? QString() : QString::fromStdString(node->second)];
        for (std::size_t row = 0; row < field.values.size(); ++row) {
            const double value = field.values.isNull(row) ? std::nan("") : field.values.numbers()[row];
            if (std::isfinite(value))
                points[time->values.times()[row]] += value;
        }
    }
}

} // namespace

NodePoints pointsOf(const MetricReport &response, std::string_view metric)
{
    Sums sums;
    for (const RawJson &text : response.frames) {
        const auto document = JsonDocument::parse(text.text);
        if (const auto frame = document ? readFrame(document->root()) : Result<Frame>(tl::unexpected(document.error())))
            add(*frame, metric, sums);
    }
    NodePoints points;
    for (const auto &[node, values] : sums) {
        for (const auto &[at, value] : values)
            points[node].emplace_back(static_cast<double>(at), value);
    }
    return points;
}

NodePoints growthOf(const NodePoints &counters)
{
    NodePoints growth;
    for (const auto &[node, points] : counters) {
        auto &rates = growth[node];
        for (std::size_t i = 1; i < points.size(); ++i) {
            const QPointF &now = points[i], &before = points[i - 1];
            // The newest point is at the end of the range. If it is less than one step after the previous point, it may not contain a new
            // sample.
            if (i + 1 == points.size() && i > 1 && now.x() - before.x() < before.x() - points[i - 2].x())
                break;
            const double grown = now.y() >= before.y() ? now.y() - before.y() : now.y();
            rates.emplace_back(now.x(), grown / (now.x() - before.x()) * 1000);
        }
    }
    return growth;
}

std::vector<QPointF> totalOf(const NodePoints &nodes, double validMs)
{
    std::set<double> times;
    for (const auto &[node, points] : nodes)
        std::ranges::transform(points, std::inserter(times, times.end()), &QPointF::x);
    std::vector<QPointF> total;
    for (const double time : times) {
        QPointF &sum = total.emplace_back(time, 0);
        for (const auto &[node, points] : nodes) {
            const auto after = std::ranges::upper_bound(points, time, {}, &QPointF::x);
            if (after != points.begin() && time - std::prev(after)->x() < validMs)
                sum.ry() += std::prev(after)->y();
        }
    }
    return total;
}

NodePoints sharesOf(const NodePoints &parts, NodePoints wholes)
{
    NodePoints shares = parts;
    for (auto &[node, points] : shares) {
        const std::vector<QPointF> &all = wholes[node];
        for (QPointF &point : points) {
            const auto whole = std::ranges::lower_bound(all, point.x(), {}, &QPointF::x);
            const bool exists = whole != all.end() && whole->x() == point.x() && whole->y() > 0;
            point.setY(exists ? std::min(1.0, point.y() / whole->y()) : 0); // a query and its failure may be counted at different times
        }
    }
    return shares;
}

} // namespace mdash::console
