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
    Placing(const RepeatValues &repeats, const std::map<qint64, bool> &openRows) : m_repeats(repeats), m_openRows(openRows) {}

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
        const auto opened = m_openRows.find(row.id);
        heading.collapsed = opened == m_openRows.end() ? row.collapsed : !opened->second;
        heading.hiddenPanels = heading.collapsed ? static_cast<int>(section.panels.size()) : 0;
        m_placed.add(heading);
        if (heading.collapsed)
            return;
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
    std::map<std::string, Clones> m_clones; // by variable
    std::map<qint64, int> m_count; // clones of each panel so far
    PlacedPanels m_placed;
};

} // namespace

Layout layOut(const DashboardModel &dashboard, const RepeatValues &repeats, const std::map<qint64, bool> &openRows)
{
    Placing placing(repeats, openRows);
    for (const Section &section : sectionsOf(dashboard))
        placing.place(section);
    return placing.take();
}

} // namespace mdash
