#include "shell/tablestatestore.h"

#include "widgets/columnchoice.h"
#include "widgets/filterbar.h"
#include "widgets/rowsview.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct NamedTable
{
    QString name; // stable across runs and languages
    RowsView &view;
    FilterBar *bar = nullptr;

    [[nodiscard]] QJsonObject state() const
    {
        QJsonObject all = view.columnChoice().state();
        all.insert(u"filter", bar ? bar->text() : QString());
        return all;
    }
};

std::vector<NamedTable> tablesOf(const Page &page)
{
    const QList<FilterBar *> bars = page.findChildren<FilterBar *>();
    std::vector<NamedTable> tables;
    for (RowsView *view : page.findChildren<RowsView *>()) {
        QString name = page.place().id + u':' + view->columnChoice().kind();
        while (std::ranges::count(tables, name, &NamedTable::name) > 0)
            name += u'+';
        const auto bar = std::ranges::find_if(bars, [view](const FilterBar *each) { return &each->view() == view; });
        tables.push_back({name, *view, bars.value(bar - bars.begin())});
    }
    return tables;
}

} // namespace

TableStateStore::TableStateStore(PageRegistry &pageRegistry) : m_pageRegistry(pageRegistry)
{
    connect(&pageRegistry, &PageRegistry::created, this, &TableStateStore::setResult);
}

void TableStateStore::setResult(Page *page, int rank)
{
    if (rank < 0) { // a tab starts with the columns of the navigation's page, and the filter from its URL
        const QJsonObject now = state();
        for (const NamedTable &table : tablesOf(*page)) {
            if (now.contains(table.name))
                table.view.columnChoice().restore(now[table.name].toObject());
        }
        return;
    }
    for (const NamedTable &table : tablesOf(*page))
        m_defaults.insert(table.name, table.state());
    apply(*page, m_wanted);
}

void TableStateStore::apply(const Page &page, const QJsonObject &state) const
{
    for (const NamedTable &table : tablesOf(page)) {
        const QJsonObject wanted = (state.contains(table.name) ? state : m_defaults)[table.name].toObject();
        if (!m_defaults.contains(table.name) || wanted == table.state())
            continue;
        table.view.columnChoice().restore(wanted);
        if (table.bar)
            table.bar->setText(wanted[u"filter"].toString());
    }
}

QJsonObject TableStateStore::state() const
{
    QJsonObject all = m_wanted;
    for (const Page *page : m_pageRegistry.pages()) {
        for (const NamedTable &table : tablesOf(*page)) {
            if (m_defaults.contains(table.name) && m_defaults[table.name] != table.state())
                all.insert(table.name, table.state());
            else
                all.remove(table.name);
        }
    }
    return all;
}

void TableStateStore::restore(const QJsonObject &state)
{
    m_wanted = state;
    for (const Page *page : m_pageRegistry.pages())
        apply(*page, state);
}

} // namespace mdash::console
