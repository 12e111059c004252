#include "pages/overview/chaincolumns.h"

#include <QCoreApplication>

namespace mdash::console {
namespace {

constexpr std::size_t mostBoxesInColumn = 5;

struct ChainColumnTexts
{
    Q_DECLARE_TR_FUNCTIONS(Chain)
};

/// A box, and those of its replicas.
using BoxFamily = std::vector<ChainBox>;

int urgencyOf(State state)
{
    return state == State::Down ? 3 : state == State::Warning || state == State::Degraded ? 2 : state == State::Ok ? 1 : 0;
}

QString headingOfColumn(ChainPart::Kind kind, std::size_t count)
{
    switch (kind) {
    case ChainPart::Kind::LoadBalancer: return ChainColumnTexts::tr("Users");
    case ChainPart::Kind::Node: return ChainColumnTexts::tr("Nodes (%1)").arg(count);
    case ChainPart::Kind::Source: return ChainColumnTexts::tr("Data sources (%1)").arg(count);
    case ChainPart::Kind::Receiver: return ChainColumnTexts::tr("Contact points (%1)").arg(count);
    default: return chainKindText(kind);
    }
}

ChainBox groupBoxOf(const std::vector<const BoxFamily *> &members)
{
    ChainBox group{{}, members.front()->front().kind, ChainColumnTexts::tr("%1 more").arg(members.size()), {{}, {}, State::Unknown}};
    int up = 0, troubled = 0;
    for (const BoxFamily *family : members) {
        const State state = family->front().state.state;
        up += state == State::Ok ? 1 : 0;
        troubled += urgencyOf(state) > 1 ? 1 : 0;
        group.isSinglePoint |= std::ranges::any_of(*family, &ChainBox::isSinglePoint);
        if (urgencyOf(state) > urgencyOf(group.state.state))
            group.state.state = state;
    }
    group.state.text =
        troubled > 0 ? ChainColumnTexts::tr("%1 with problems").arg(troubled) : ChainColumnTexts::tr("%1 known to work").arg(up);
    if (troubled == 0 && up < std::ssize(members))
        group.state.state = State::Unknown;
    return group;
}

std::vector<ChainBox> shownBoxesOf(const std::vector<BoxFamily> &families, const QStringList &selectedIds, bool isExpanded)
{
    std::vector<const BoxFamily *> ranked;
    std::size_t total = 0;
    for (const BoxFamily &family : families) {
        ranked.push_back(&family);
        total += family.size();
    }
    const auto isSelected = [&](const ChainBox &box) { return selectedIds.contains(box.id); };
    std::ranges::stable_sort(ranked, std::greater(), [&](const BoxFamily *family) {
        return std::pair(std::ranges::any_of(*family, isSelected), urgencyOf(family->front().state.state));
    });
    std::vector<const BoxFamily *> grouped;
    for (std::size_t used = 0; const BoxFamily *family : ranked) {
        used += family->size();
        if (total > mostBoxesInColumn && used >= mostBoxesInColumn && family != ranked.front())
            grouped.push_back(family);
    }
    std::vector<ChainBox> boxes;
    for (const BoxFamily &family : families) {
        if (isExpanded || std::ranges::count(grouped, &family) == 0)
            boxes.insert(boxes.end(), family.begin(), family.end());
    }
    if (!grouped.empty())
        boxes.push_back(isExpanded ? ChainBox{{}, boxes.front().kind, ChainColumnTexts::tr("Show fewer")} : groupBoxOf(grouped));
    return boxes;
}

} // namespace

std::vector<ChainColumn> chainColumnsOf(const std::vector<ChainBox> &boxes, const QStringList &selectedIds,
                                        const std::set<ChainPart::Kind> &expanded)
{
    std::map<ChainPart::Kind, std::vector<BoxFamily>> byKind;
    for (const ChainBox &box : boxes) {
        if (box.kind == ChainPart::Kind::Replica && byKind.contains(ChainPart::Kind::Source))
            byKind[ChainPart::Kind::Source].back().push_back(box);
        else
            byKind[box.kind].push_back({box});
    }
    std::vector<ChainColumn> columns;
    columns.reserve(byKind.size());
    for (const auto &[kind, families] : byKind)
        columns.push_back({kind, headingOfColumn(kind, families.size()), shownBoxesOf(families, selectedIds, expanded.contains(kind))});
    return columns;
}

} // namespace mdash::console
