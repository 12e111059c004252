#include "pages/access/relatedrows.h"

#include "models/offthread.h"
#include "models/texts.h"
#include "pages/access/rowactions.h"
#include "widgets/actionbar.h"
#include "widgets/freshness.h"
#include "widgets/rowsview.h"

#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

RelatedRows::RelatedRows(ClusterClient &client, QWidget &page, const QString &title, std::vector<Column> columns, const QString &none)
    : QWidget(&page), m_client(client), m_rows(std::move(columns)), m_view(new RowsView(m_rows, this)), m_buttons(new ActionBar(this)),
      m_actions(new RowActions(*m_view, page, [this](QAction *action) { addRowAction(action); })), m_layout(new QVBoxLayout(this)),
      m_none(none)
{
    setWindowTitle(title);
    m_view->setAccessibleName(tr("Details: %1").arg(title));
    m_view->setWideColumn(0);
    m_layout->setContentsMargins(0, 6, 0, 0);
    m_layout->setSpacing(6);
    m_layout->addWidget(m_buttons, 0, Qt::AlignRight);
    m_layout->addWidget(m_view, 1);
    m_buttons->hide();
}

void RelatedRows::addRowAction(QAction *action)
{
    m_buttons->add(action);
    m_buttons->show();
    m_view->addRowAction(action);
}

void RelatedRows::put(const std::vector<Row> &rows, const QString &whenEmpty)
{
    m_rows.setRows(rows);
    m_view->setEmptyText(whenEmpty);
    m_actions->follow();
}

void RelatedRows::showFor(qint64 id)
{
    const QString path = !m_path.contains("%1"_L1) ? m_path : id ? QString(m_path).replace("%1"_L1, QString::number(id)) : QString();
    if (std::exchange(m_requestedPath, path) != path) {
        put({}, {});
        setFreshness(*this, Freshness::Loading);
    }
    if (path.isEmpty() || !isVisible())
        return;
    m_client.send({.path = path}, this, [this, path](const Result<ApiResponse> &response) {
        offThread(
            this, [response, rowsOf = m_rowsOf] { return response.and_then(rowsOf); },
            [this, path](const Result<std::vector<Row>> &rows) {
                if (path != m_requestedPath)
                    return;
                showOutcome(*this, rows);
                m_view->setToolTip(rows ? QString() : plainTip(rows.error().detail));
                if (rows)
                    put(*rows, m_none);
            });
    });
}

} // namespace mdash::console

#include "moc_relatedrows.cpp"
