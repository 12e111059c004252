#include "panels/placedpanels.h"

#include <algorithm>
#include <utility>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxClones = 100;
constexpr std::size_t maxInstances = 2'000;
constexpr qsizetype maxLayoutNotices = 5;

} // namespace

Clones::Clones(std::optional<std::vector<ScopeValue>> all)
    : values(std::move(all).value_or(std::vector<ScopeValue>())), total(values.size())
{
    values.resize(std::min(total, maxClones));
    values.shrink_to_fit();
}

void Clones::create(PanelInstance &instance, std::size_t index) const
{
    const PanelModel &panel = *instance.panel;
    if (values.empty())
        return;
    instance.scoped.emplace_back(panel.repeat, values[index]);
    if (total > values.size() && (index == 0 || index + 1 == values.size()))
        instance.notice = panel.isTab ? userText("panels.tabRepeatLimited", u"Tab \"%1\" repeats for %2 values; the first %3 are shown"_s,
                                                 panel.title, total, maxClones)
                          : panel.isRow()
                              ? userText("panels.rowRepeatLimited", u"Row \"%1\" repeats for %2 values; the first %3 are shown"_s,
                                         panel.title, total, maxClones)
                              : userText("panels.panelRepeatLimited", u"Panel \"%1\" repeats for %2 values; the first %3 are shown"_s,
                                         panel.title, total, maxClones);
    if (panel.repeatsVertically || panel.isRow())
        return;
    const int perRow = std::min(static_cast<int>(values.size()), panel.maxPerRow);
    const int position = static_cast<int>(index) % perRow; // widths differ by one column if the row does not divide evenly
    instance.grid.x = gridColumns * position / perRow;
    instance.grid.w = gridColumns * (position + 1) / perRow - instance.grid.x;
}

void sortForReading(std::vector<const PanelModel *> &panels)
{
    std::ranges::stable_sort(panels, {}, [](const PanelModel *panel) { return std::pair(panel->grid.y, panel->grid.x); });
}

int PlacedPanels::topOfRepeatLine(const PanelInstance &instance) const
{
    const PanelModel &panel = *instance.panel;
    if (panel.isRow() || panel.repeatsVertically || instance.scoped.empty() || instance.scoped.back().first != panel.repeat)
        return 0;
    const PanelInstance *before = m_layout.instances.empty() ? nullptr : &m_layout.instances.back();
    if (before && before->grid.x < instance.grid.x && before->panel == &panel)
        return before->grid.y;
    return std::ranges::max(m_used);
}

int PlacedPanels::add(PanelInstance instance, std::optional<int> y)
{
    if (m_layout.instances.size() == maxInstances)
        cut();
    if (m_isFull)
        return 0;
    UserTextList &notices = m_layout.notices;
    if (!instance.notice.isEmpty() && notices.size() < maxLayoutNotices && !notices.contains(instance.notice))
        notices.push_back(instance.notice);
    const int top = topOfRepeatLine(instance);
    GridPos &grid = m_layout.instances.emplace_back(std::move(instance)).grid;
    const auto begin = m_used.begin() + grid.x;
    grid.y = y.value_or(std::max(*std::max_element(begin, begin + grid.w), top));
    std::fill(begin, begin + grid.w, grid.y + grid.h);
    return grid.y;
}

void PlacedPanels::cut()
{
    if (std::exchange(m_isFull, true))
        return;
    m_layout.notices.push_back(
        userText("panels.tooMany", u"The dashboard has more than %1 panels, including repeats; the rest are not shown"_s, maxInstances));
    if (!m_layout.instances.empty())
        m_layout.instances.back().notice = m_layout.notices.back();
}

} // namespace mdash
