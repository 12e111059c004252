#include "panels/sectionlayout.h"

#include "base/utf8.h"
#include "panels/placedpanels.h"
#include "panels/showrule.h"
#include "panels/variables/interpolate.h"

#include <QDeadlineTimer>

#include <algorithm>

namespace mdash {
namespace {

/// Returns the innermost section whose variables @p panel sees. A section also sees its own variables.
qint64 ownSectionOf(const PanelModel &panel)
{
    return panel.isRow() ? panel.id : panel.section;
}

/// Keeps letters (in lower case) and digits, and replaces the rest with dashes. Slugs from URLs are normalised in the same way, because
/// Grafana releases spell them differently.
std::string slugOfSection(std::string_view title)
{
    QString slug;
    for (const QChar character : fromUtf8(title.substr(0, longestPanelTitle)).toLower())
        slug += character.isLetterOrNumber() ? character : QChar(u' ');
    return slug.simplified().replace(u' ', u'-').toStdString();
}

/// Panels and sections by parent, and their clones. A clone's index is a number whose digits are the indexes of the enclosing repeats.
class SectionTree
{
public:
    SectionTree(const DashboardModel &dashboard, const VariableResolver &variables) : m_variables(variables)
    {
        for (const PanelModel &panel : dashboard.panels) {
            if (panel.section != 0 && !m_byId.contains(panel.section))
                continue;
            m_byId.emplace(panel.id, &panel);
            m_within[panel.section].push_back(&panel);
            for (qint64 outer = panel.section; outer != 0 && !panel.isRow(); outer = m_byId.at(outer)->section)
                ++m_panelCounts[outer];
        }
        for (auto &[section, panels] : m_within)
            sortForReading(panels);
    }

    const std::vector<const PanelModel *> &within(qint64 section) { return m_within[section]; }
    int panelsIn(qint64 section) { return m_panelCounts[section]; }

    const Clones &clonesOf(const PanelModel &panel)
    {
        const auto variable = m_variables.meantBy(panel.repeat, ownSectionOf(panel));
        if (!m_clones.contains(variable))
            m_clones.emplace(variable, m_variables.repeatValues(panel.repeat, ownSectionOf(panel)));
        return m_clones[variable];
    }

    /// At the top level, @p outer has no panel. Returns nullopt beyond the maximum index.
    std::optional<PanelInstance> cloneOf(const PanelModel &panel, const PanelInstance &outer, std::size_t index)
    {
        const Clones &clones = clonesOf(panel);
        const std::size_t number = static_cast<std::size_t>(outer.repeatIndex.value_or(0)) * clones.count() + index;
        if (number > maxRepeatIndex)
            return std::nullopt;
        PanelInstance instance{.panel = &panel, .grid = panel.grid, .scoped = outer.scoped};
        if (outer.repeatIndex || !panel.repeat.empty())
            instance.repeatIndex = static_cast<int>(number);
        if (outer.panel)
            instance.row = {outer.panel->id, outer.repeatIndex};
        std::erase_if(instance.scoped, [&](const auto &value) { // a section's own variable shadows the enclosing repeats
            return m_variables.meantBy(value.first, ownSectionOf(panel)) != m_variables.meantBy(value.first, panel.section);
        });
        clones.create(instance, index);
        return instance;
    }

    std::optional<PanelInstance> find(qint64 id, std::size_t number)
    {
        if (id == 0 || !m_byId.contains(id))
            return id == 0 && number == 0 ? std::optional(PanelInstance()) : std::nullopt;
        const PanelModel &panel = *m_byId.at(id);
        const std::size_t count = clonesOf(panel).count();
        const auto outer = find(panel.section, number / count);
        return outer ? cloneOf(panel, *outer, number % count) : std::nullopt;
    }

    std::optional<PanelInstance> find(const PanelInstance::Row &place)
    {
        return place.id > 0 ? find(place.id, static_cast<std::size_t>(place.repeatIndex.value_or(0))) : std::nullopt;
    }

private:
    const VariableResolver &m_variables;
    std::map<qint64, const PanelModel *> m_byId;
    std::map<qint64, std::vector<const PanelModel *>> m_within;
    std::map<qint64, int> m_panelCounts;
    std::map<std::optional<std::size_t>, Clones> m_clones; // by variable
};

class SectionPlacing
{
public:
    SectionPlacing(const DashboardModel &dashboard, const VariableResolver &variables, const SectionChoice &choice)
        : m_tree(dashboard, variables), m_variables(variables), m_choice(choice)
    {
        for (const auto &[parameter, slug] : choice.tabs)
            m_tabs[slugOfSection(parameter)] = slugOfSection(slug);
        for (auto inner = choice.revealed ? m_tree.find(*choice.revealed) : std::nullopt; inner && inner->row;
             inner = m_tree.find(*inner->row))
            m_revealed.push_back(*inner->row);
    }

    Layout layOut()
    {
        placeWithin({}, {});
        if (m_isSpent)
            m_placed.cut();
        Layout layout = m_placed.take();
        layout.isSettled = m_isFinal;
        return layout;
    }

private:
    /// @p path has the slugs of @p outer and its enclosing sections, each followed by a dash.
    void placeWithin(const PanelInstance &outer, const std::string &path)
    {
        std::vector<PanelInstance> shown = shownWithin(outer);
        if (shown.empty())
            return;
        if (!shown.front().panel->isRow()) {
            placePanels(std::move(shown), outer.panel ? outer.panel->autoGrid : std::nullopt);
            return;
        }
        giveSlugs(shown);
        if (shown.front().panel->isTab && !m_choice.everyTab) {
            placeTabs(shown, path);
            return;
        }
        for (PanelInstance &row : shown)
            placeRow(row, path);
    }

    std::vector<PanelInstance> shownWithin(const PanelInstance &outer)
    {
        constexpr int maxSteps = 20'000;
        std::vector<PanelInstance> shown;
        for (const PanelModel *panel : m_tree.within(outer.panel ? outer.panel->id : 0)) {
            std::vector<std::string> names = panel->isRow() ? referencedNames(panel->title) : std::vector<std::string>();
            names.push_back(panel->repeat);
            for (const ShowRule::Test &test : panel->rule.tests)
                names.push_back(test.variable);
            m_isFinal = m_isFinal && m_variables.isDone(names, ownSectionOf(*panel));
            for (std::size_t i = 0; i < m_tree.clonesOf(*panel).count(); ++i) {
                auto clone = m_tree.cloneOf(*panel, outer, i);
                m_isSpent = m_isSpent || !clone || ++m_steps > maxSteps || m_deadline.hasExpired();
                if (!clone || m_isSpent || !m_isFinal || m_placed.isFull())
                    return shown;
                if (passesRule(*clone))
                    shown.push_back(*std::move(clone));
            }
        }
        return shown;
    }

    bool passesRule(PanelInstance &instance) const
    {
        const PanelModel &panel = *instance.panel;
        if (panel.rule.tests.empty())
            return true;
        const Scope scope = scopeOfInstance(instance, m_variables);
        if (panel.isRow() || panel.targets.empty())
            return isShownBy(panel.rule, scope, m_choice.range, std::nullopt);
        const bool with = isShownBy(panel.rule, scope, m_choice.range, true), without = isShownBy(panel.rule, scope, m_choice.range, false);
        if (with != without)
            instance.shownWithData = with;
        return with || without;
    }

    void giveSlugs(std::vector<PanelInstance> &sections) const
    {
        std::map<std::string, int> taken;
        for (PanelInstance &section : sections) {
            std::string slug = slugOfSection(interpolate(section.panel->title, scopeOfInstance(section, m_variables), "text"));
            if (slug.empty())
                slug = std::string(section.panel->isTab ? "tab" : "row");
            while (const int before = taken[slug]++)
                slug.append(1, '-').append(std::to_string(before + 1));
            section.tabSlug = std::move(slug);
        }
    }

    [[nodiscard]] bool isRevealed(const PanelInstance &section) const
    {
        return std::ranges::count(m_revealed, PanelInstance::Row{section.panel->id, section.repeatIndex}) > 0;
    }

    void placeTabs(std::vector<PanelInstance> &tabs, const std::string &path)
    {
        const std::string parameter = path + "dtab";
        auto chosen = std::ranges::find_if(tabs, [this](const PanelInstance &tab) { return isRevealed(tab); });
        if (chosen == tabs.end())
            chosen = std::ranges::find(tabs, m_tabs[parameter], &PanelInstance::tabSlug);
        const PanelInstance &open = chosen == tabs.end() ? tabs.front() : *chosen;
        std::optional<int> y;
        for (PanelInstance &tab : tabs) {
            tab.tabParameter = parameter;
            tab.collapsed = &tab != &open;
            tab.hiddenPanels = m_tree.panelsIn(tab.panel->id);
            y = m_placed.add(tab, y);
        }
        placeWithin(open, path + open.tabSlug + '-');
    }

    void placeRow(PanelInstance &row, const std::string &path)
    {
        const PanelModel &model = *row.panel;
        const bool canClose = !model.hidesHeader && !model.isTab && !isRevealed(row);
        row.collapsed = canClose && !isRowOpen(row, m_choice.openRows, m_choice.cloneState);
        row.hiddenPanels = m_tree.panelsIn(model.id);
        row.grid.h = model.hidesHeader ? 0 : 1;
        m_placed.add(row);
        if (!row.collapsed)
            placeWithin(row, path + row.tabSlug + '-');
    }

    void placePanels(std::vector<PanelInstance> panels, const std::optional<AutoGrid> &grid)
    {
        const int fitting = grid && m_choice.width ? static_cast<int>(*m_choice.width) / grid->minWidth : gridColumns;
        const int columns = std::clamp(std::min(fitting, static_cast<int>(panels.size())), 1, grid ? grid->columns : 1);
        int position = 0;
        std::optional<int> line; // current line of an automatic grid
        for (PanelInstance &panel : panels) {
            if (grid) {
                panel.grid.x = gridColumns * position / columns;
                panel.grid.w = gridColumns * (position + 1) / columns - panel.grid.x;
                position = (position + 1) % columns;
            }
            const int y = m_placed.add(std::move(panel), line);
            line = position > 0 ? std::optional(y) : std::nullopt;
        }
    }

    SectionTree m_tree;
    const VariableResolver &m_variables;
    const SectionChoice &m_choice;
    std::map<std::string, std::string> m_tabs;
    std::vector<PanelInstance::Row> m_revealed;
    PlacedPanels m_placed;
    QDeadlineTimer m_deadline{5'000}; // for the regular expressions of show rules
    int m_steps = 0; // clones examined so far, including hidden ones
    bool m_isSpent = false;
    bool m_isFinal = true;
};

} // namespace

Scope scopeOfInstance(const PanelInstance &instance, const VariableResolver &variables)
{
    Scope scope(&variables.scope(ownSectionOf(*instance.panel)));
    for (const auto &[name, value] : instance.scoped)
        scope.set(name, value);
    return scope;
}

Layout layOutSections(const DashboardModel &dashboard, const VariableResolver &variables, const SectionChoice &choice)
{
    return SectionPlacing(dashboard, variables, choice).layOut();
}

std::vector<PanelInstance> findInSections(const DashboardModel &dashboard, const VariableResolver &variables,
                                          const std::vector<PanelInstance::Row> &wanted)
{
    SectionTree tree(dashboard, variables);
    std::vector<PanelInstance> found;
    for (const PanelInstance::Row &place : wanted) {
        if (auto instance = tree.find(place))
            found.push_back(*std::move(instance));
    }
    return found;
}

} // namespace mdash
