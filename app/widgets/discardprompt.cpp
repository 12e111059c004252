#include "widgets/discardprompt.h"

#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/page.h"

#include <QCoreApplication>
#include <QDialog>
#include <QPointer>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct DiscardPrompt
{
    Q_DECLARE_TR_FUNCTIONS(DiscardPrompt)
};

} // namespace

bool confirmDiscard(QWidget &owner, QStringList losses)
{
    constexpr qsizetype maxListed = 8, maxLineLength = 200;
    losses.removeAll(QString());
    if (losses.isEmpty())
        return true;
    QStringList lines;
    for (const QString &loss : losses.first(std::min(losses.size(), maxListed)))
        lines.append(u"•  "_s + loss.left(maxLineLength));
    if (losses.size() > maxListed)
        lines.append(DiscardPrompt::tr("… and %1 more").arg(losses.size() - maxListed));
    const QPointer<QWidget> survivor(&owner);
    QDialog dialog(owner.window());
    dialog.setWindowTitle(DiscardPrompt::tr("Unsaved changes"));
    dialog.setMinimumWidth(460);
    auto *discard = destructive(new QPushButton(DiscardPrompt::tr("Discard and close"), &dialog));
    auto *cancel = new QPushButton(DiscardPrompt::tr("Cancel"), &dialog);
    QLabel *list = hintLabel(lines.join(u'\n'), &dialog);
    list->setForegroundRole(QPalette::WindowText);
    auto *column = new QVBoxLayout(&dialog);
    column->setContentsMargins(20, 18, 20, 16);
    column->setSpacing(14);
    column->addWidget(new Heading(DiscardPrompt::tr("Discard unsaved changes?"), &dialog, Heading::Level::Detail));
    column->addWidget(list);
    column->addLayout(buttonRow(discard, cancel));
    cancel->setDefault(true);
    cancel->setFocus();
    QObject::connect(discard, &QPushButton::clicked, &dialog, &QDialog::accept);
    QObject::connect(cancel, &QPushButton::clicked, &dialog, &QDialog::reject);
    return dialog.exec() == QDialog::Accepted && survivor;
}

QStringList unsavedChangesIn(const QWidget &widget)
{
    QList<const Page *> pages = widget.findChildren<const Page *>();
    if (const auto *page = qobject_cast<const Page *>(&widget))
        pages.append(page);
    QStringList changes;
    for (const Page *page : std::as_const(pages)) {
        for (const QString &change : page->unsavedChanges())
            changes.append(DiscardPrompt::tr("%1: %2").arg(page->place().title, change));
    }
    return changes;
}

} // namespace mdash::console
