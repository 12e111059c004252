#include "panels/layout.h"

#include "panels/placedpanels.h"

namespace mdash {
namespace {

/// A row with the panels under it; the panels before the first row have none.
struct Section
{
    const PanelModel *row = nullptr;
    std::vector<const PanelModel *> panels;
};

std::vector<const PanelModel *> inReadingOrder(const std::vector<PanelModel> &panels)
{
    std::vector<const PanelModel *> order;
    for (const PanelModel &panel : panels)
        order.push_back(&panel);
    sortForReading(order);
    return order;
}

std::vector<Section> sectionsOf(const DashboardModel &dashboard)
{
    std::vector<Section> sections(1);
    for (const PanelModel *panel : inReadingOrder(dashboard.panels)) {
        if (panel->isRow()) {
            sections.push_back({panel, inReadingOrder(panel->panels)});
            continue;
        }
        // What follows a row that was saved closed stands below it, not under it.
        if (sections.back().row && sections.back().row->collapsed)
            sections.emplace_back();
        sections.back().panels.push_back(panel);
    }
    return sections;
}

class Placing
{
public:
    Placing(const RepeatValues &repeats, const std::map<qint64, bool> &openRows, const RowCloneState &cloneState)
        : m_repeats(repeats), m_openRows(openRows), m_cloneState(cloneState)
    {}

    void place(const Section &section)
    {
        if (!section.row) {
            for (const PanelModel *panel : section.panels)
                placeRepeated({.panel = panel, .grid = panel->grid});
            return;
        }
        const PanelModel &row = *section.row;
        const Clones &clones = clonesOf(row);
        for (std::size_t i = 0; i < clones.count() && !m_placed.isFull(); ++i) {
            PanelInstance heading{.panel = &row, .grid = {0, 0, gridColumns, 1}};
            if (!row.repeat.empty())
                heading.repeatIndex = static_cast<int>(i);
            clones.create(heading, i);
            placeRow(section, std::move(heading));
        }
    }

    Layout take() { return m_placed.take(); }

private:
    const Clones &clonesOf(const PanelModel &panel)
    {
        if (!panel.repeat.empty() && !m_clones.contains(panel.repeat))
            m_clones.emplace(panel.repeat, m_repeats(panel.repeat));
        return m_clones[panel.repeat];
    }

    void placeRow(const Section &section, PanelInstance heading)
    {
        const PanelModel &row = *section.row;
        heading.collapsed = !isRowOpen(heading, m_openRows, m_cloneState);
        heading.hiddenPanels = heading.collapsed ? static_cast<int>(section.panels.size()) : 0;
        m_placed.add(heading);
        if (heading.collapsed) {
            for (const PanelModel *panel : section.panels) // the panels of later clones keep their repeatIndex
                m_count[panel->id] += static_cast<int>(clonesOf(*panel).count());
            return;
        }
        for (const PanelModel *panel : section.panels)
            placeRepeated(
                {.panel = panel, .grid = panel->grid, .row = PanelInstance::Row{row.id, heading.repeatIndex}, .scoped = heading.scoped});
    }

    void placeRepeated(const PanelInstance &instance)
    {
        const PanelModel &panel = *instance.panel;
        const Clones &clones = clonesOf(panel);
        for (std::size_t i = 0; i < clones.count() && !m_placed.isFull(); ++i) {
            PanelInstance clone = instance;
            if (!panel.repeat.empty() || (instance.row && instance.row->repeatIndex))
                clone.repeatIndex = m_count[panel.id]++;
            clones.create(clone, i);
            m_placed.add(std::move(clone));
        }
    }

    const RepeatValues &m_repeats;
    const std::map<qint64, bool> &m_openRows;
    const RowCloneState &m_cloneState;
    std::map<std::string, Clones> m_clones; // by variable
    std::map<qint64, int> m_count; // clones of each panel so far
    PlacedPanels m_placed;
};

} // namespace

std::vector<std::string> repeatValuesOf(const PanelInstance &instance)
{
    std::vector<std::string> values;
    for (const auto &[name, value] : instance.scoped)
        values.insert(values.end(), value.values.begin(), value.values.end());
    return values;
}

bool isRowOpen(const PanelInstance &row, const std::map<qint64, bool> &openRows, const RowCloneState &cloneState)
{
    if (const auto isOpen = cloneState ? cloneState(row) : std::nullopt)
        return *isOpen;
    const auto found = openRows.find(row.panel->id);
    return found == openRows.end() ? !row.panel->collapsed : found->second;
}

Layout layOut(const DashboardModel &dashboard, const RepeatValues &repeats, const std::map<qint64, bool> &openRows,
              const RowCloneState &cloneState)
{
    Placing placing(repeats, openRows, cloneState);
    for (const Section &section : sectionsOf(dashboard))
        placing.place(section);
    return placing.take();
}

} // namespace mdash
