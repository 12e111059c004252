#include "pages/dashboards/differenceview.h"

#include "models/dashboarddifference.h"
#include "models/offthread.h"
#include "pages/dashboards/differencelines.h"
#include "widgets/rowsview.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Row changeRow(const PartChange &change)
{
    const QString kind = change.kind == PartChange::Kind::Added     ? DifferenceView::tr("Added")
                         : change.kind == PartChange::Kind::Removed ? DifferenceView::tr("Removed")
                                                                    : DifferenceView::tr("Changed");
    const QString what = change.what.join(u", "_s);
    return {change.key, {{change.name, {}}, {kind, {}}, {what, {}, State::None, what}}, {}, change.lines};
}

} // namespace

DifferenceView::DifferenceView(QWidget *parent)
    : QSplitter(Qt::Vertical, parent), m_changes({{u"part"_s, tr("Part")}, {u"change"_s, tr("Change")}, {u"what"_s, tr("What differs")}}),
      m_view(new RowsView(m_changes, this)), m_lines(new DifferenceLines(this))
{
    setChildrenCollapsible(false);
    setStretchFactor(1, 1);
    setSizes({130, 200});
    m_view->setAccessibleName(tr("Difference by panel"));
    m_view->setWideColumn(2);
    connect(m_view, &RowsView::selectionMoved, this, [this] { m_lines->setLines(m_view->selectedValues().value(0).toString()); });
}

void DifferenceView::say(const QString &sentence)
{
    ++m_question;
    m_changes.setRows({});
    m_view->setEmptyText(sentence);
    m_lines->setLines({});
}

void DifferenceView::compare(std::string before, std::string after)
{
    say(tr("Comparing"));
    offThread(
        this, [old = std::move(before), now = std::move(after)] { return changesBetween(old, now); },
        [this, question = m_question](const Result<std::vector<PartChange>> &changes) {
            if (question != m_question)
                return;
            if (!changes || changes->empty())
                return say(changes ? tr("They are the same.") : changes.error().detail);
            std::vector<Row> rows;
            for (const PartChange &change : *changes)
                rows.push_back(changeRow(change));
            list(rows);
        });
}

void DifferenceView::list(const std::vector<Row> &rows)
{
    m_changes.setRows(rows);
    if (m_view->selectedKeys().isEmpty())
        m_view->selectKey(m_view->rows().index(0, 0).data(KeyedModel::KeyRole).toString());
}

} // namespace mdash::console

#include "moc_differenceview.cpp"
