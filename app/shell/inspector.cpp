#include "shell/inspector.h"

#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QScrollBar>
#include <QTextEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

Inspector::Inspector(const ActiveTable &table, QWidget *parent)
    : QDockWidget(tr("Inspector"), parent), m_table(&table), m_text(new QTextEdit(this)),
      m_copy(new QPushButton(icon(u"copy"_s), tr("Copy all"), this))
{
    setObjectName(u"inspector"_s);
    m_text->setReadOnly(true);
    m_text->setAccessibleName(tr("Inspector"));
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setPlaceholderText(tr("Select a row to see all its fields."));
    m_text->document()->setDocumentMargin(8);
    auto *content = new QWidget(this);
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 6, 6);
    column->addWidget(m_text);
    column->addWidget(m_copy, 0, Qt::AlignLeft);
    setWidget(content);
    connect(m_copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_plain); });
    connect(&table, &ActiveTable::changed, this, &Inspector::follow);
    connect(&table, &ActiveTable::inspectionRequested, this, [this] { setVisible(!isVisible()); });
}

void Inspector::follow()
{
    if (!isVisible() || !m_table)
        return;
    const RowsView *view = m_table->view();
    const QModelIndex row = view ? view->currentIndex() : QModelIndex();
    const QString dim = palette().color(QPalette::PlaceholderText).name();
    QString html;
    m_plain.clear();
    for (int column = 0; view && row.isValid() && column < view->rows().columnCount(); ++column) {
        const Cell &cell = view->rows().cell(row.siblingAtColumn(column));
        const QString title = view->rows().headerData(column, Qt::Horizontal).toString();
        const QString value = cell.tip.contains(cell.text) ? cell.tip : (cell.text + u'\n' + cell.tip).trimmed();
        if (value.isEmpty())
            continue;
        m_plain += u"%1: %2\n"_s.arg(title, value);
        constexpr qsizetype maxShown = 10'000; // longer text is slow to lay out
        html += uR"(<p style="margin:0; color:%1">%2</p><p style="margin:0 0 8px 0; white-space:pre-wrap">%3</p>)"_s.arg(
            dim, title.toHtmlEscaped(), (value.size() > maxShown ? value.left(maxShown) + u'…' : value).toHtmlEscaped());
    }
    m_copy->setEnabled(!m_plain.isEmpty());
    const QString key = row.data(KeyedModel::KeyRole).toString();
    display(html, std::exchange(m_key, key) == key);
}

void Inspector::display(const QString &html, bool isSameRow)
{
    if (isSameRow && m_text->hasFocus() && m_text->textCursor().hasSelection())
        return; // keep the selection, which the user may be about to copy
    if (std::exchange(m_html, html) == html)
        return;
    const int scrolled = m_text->verticalScrollBar()->value();
    m_text->setHtml(html);
    if (isSameRow)
        m_text->verticalScrollBar()->setValue(scrolled);
}

void Inspector::showEvent(QShowEvent *event)
{
    QDockWidget::showEvent(event);
    follow();
}

void Inspector::changeEvent(QEvent *event)
{
    QDockWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        follow();
}

} // namespace mdash::console

#include "moc_inspector.cpp"
