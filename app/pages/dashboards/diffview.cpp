#include "pages/dashboards/diffview.h"

#include "models/dashboarddiff.h"
#include "models/offthread.h"
#include "pages/dashboards/difflines.h"
#include "widgets/rowsview.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Row changeRow(const PartChange &change)
{
    const QString kind = change.kind == PartChange::Kind::Added     ? DiffView::tr("Added")
                         : change.kind == PartChange::Kind::Removed ? DiffView::tr("Removed")
                                                                    : DiffView::tr("Changed");
    const QString what = change.what.join(u", "_s);
    return {change.key, {{change.name, {}}, {kind, {}}, {what, {}, State::None, what}}, {}, change.lines};
}

} // namespace

DiffView::DiffView(QWidget *parent)
    : QSplitter(Qt::Vertical, parent), m_changes({{u"part"_s, tr("Part")}, {u"change"_s, tr("Change")}, {u"what"_s, tr("Details")}}),
      m_view(new RowsView(m_changes, this)), m_lines(new DiffLines(this))
{
    setChildrenCollapsible(false);
    setStretchFactor(1, 1);
    setSizes({130, 200});
    m_view->setAccessibleName(tr("Changes by panel"));
    m_view->setWideColumn(2);
    connect(m_view, &RowsView::selectionMoved, this, [this] { m_lines->setLines(m_view->selectedValues().value(0).toString()); });
}

void DiffView::showMessage(const QString &message)
{
    m_requests.restart();
    m_changes.setRows({});
    m_view->setEmptyText(message);
    m_lines->setLines({});
}

void DiffView::compare(std::string before, std::string after)
{
    showMessage(tr("Comparing"));
    offThread(
        m_requests.context(), [old = std::move(before), now = std::move(after)] { return changesBetween(old, now); },
        [this](const Result<std::vector<PartChange>> &changes) {
            if (!changes || changes->empty())
                return showMessage(changes ? UserText(tr("No differences.")) : changes.error().detail);
            std::vector<Row> rows;
            for (const PartChange &change : *changes)
                rows.push_back(changeRow(change));
            list(rows);
        });
}

void DiffView::list(const std::vector<Row> &rows)
{
    m_changes.setRows(rows);
    if (m_view->selectedKeys().isEmpty())
        m_view->selectKey(m_view->rows().index(0, 0).data(KeyedModel::KeyRole).toString());
}

} // namespace mdash::console

#include "moc_diffview.cpp"
