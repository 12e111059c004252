#include "pages/alerting/alertingwidgets.h"

#include <QAction>
#include <QBoxLayout>
#include <QCoreApplication>
#include <QLabel>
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
    QLabel *heading = alertingText(text, parent);
    QFont strong;
    strong.setWeight(QFont::DemiBold);
    heading->setFont(strong);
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
    for (QToolButton *scroll : tabs->findChildren<QToolButton *>()) { // Qt names them in English where its own texts are not installed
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

bool selectAlertingRow(RowsView &view, const KeyedModel &model, const QString &key)
{
    const QModelIndex index = view.rows().mapFromSource(model.find(key));
    if (index.isValid())
        view.selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    return index.isValid();
}

} // namespace mdash::console
