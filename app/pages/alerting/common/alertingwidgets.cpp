#include "pages/alerting/common/alertingwidgets.h"

#include "widgets/card.h"

#include <QAction>
#include <QBoxLayout>
#include <QCoreApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSplitter>
#include <QTabWidget>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

QLabel *alertingText(const QString &text, QWidget *parent)
{
    auto *label = new QLabel(text, parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

QLabel *alertingHeading(const QString &text, QWidget *parent)
{
    auto *heading = new Heading(text, parent);
    heading->setWordWrap(true);
    return heading;
}

RowsView *alertingTable(KeyedModel &model, const QString &name, int wideColumn, const QString &emptyText, QWidget *parent)
{
    auto *view = new RowsView(model, parent);
    view->setAccessibleName(name);
    view->setWideColumn(wideColumn);
    view->setEmptyText(emptyText);
    return view;
}

QTabWidget *alertingTabs(QWidget *parent)
{
    auto *tabs = new QTabWidget(parent);
    tabs->setDocumentMode(true);
    for (QToolButton *scroll : tabs->findChildren<QToolButton *>()) { // Qt's own names are English unless its translations are installed
        scroll->setAccessibleName(scroll->objectName() == "ScrollLeftButton"_L1 ? QCoreApplication::translate("Alerting", "Earlier tabs")
                                                                                : QCoreApplication::translate("Alerting", "Later tabs"));
    }
    return tabs;
}

void addAlertingButtons(QBoxLayout &row, const QList<QAction *> &actions)
{
    for (QAction *action : actions) {
        auto *button = new QToolButton;
        button->setDefaultAction(action);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        row.addWidget(button);
    }
}

void showRowsAndRequested(KeyedModel &model, const std::vector<Row> &rows, RowsView &view, QString &wanted)
{
    const QString key = wanted; // setRows() moves the selection, which can make the caller clear the key
    model.setRows(rows);
    wanted = view.selectKey(key) ? QString() : key;
}

QString textAsTyped(const QPlainTextEdit &field)
{
    return field.document()->toRawText().replace(QChar::ParagraphSeparator, u'\n').replace(QChar::LineSeparator, u'\n');
}

QBoxLayout &besideEditor(QBoxLayout &body, QWidget *editor)
{
    auto *splitter = new QSplitter;
    auto *left = new QWidget;
    auto *layout = new QVBoxLayout(left);
    layout->setContentsMargins({});
    splitter->addWidget(left);
    splitter->addWidget(editor);
    splitter->setSizes({700, 480});
    splitter->setChildrenCollapsible(false);
    body.addWidget(splitter, 1);
    return *layout;
}

} // namespace mdash::console
