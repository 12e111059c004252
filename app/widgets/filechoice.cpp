#include "widgets/filechoice.h"

#include <QFileDialog>

namespace mdash::console {
namespace {

QFileDialog *fileDialog(QWidget *parent, const QString &title, std::function<void(const QString &)> chosen)
{
    auto *dialog = new QFileDialog(parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, std::move(chosen));
    return dialog;
}

} // namespace

void chooseFileToRead(QWidget *parent, const QString &title, const QString &kinds, std::function<void(const QString &)> chosen)
{
    QFileDialog *dialog = fileDialog(parent, title, std::move(chosen));
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilter(kinds);
    dialog->open();
}

void chooseFileToWrite(QWidget *parent, const QString &title, const QString &proposed, std::function<void(const QString &)> chosen)
{
    QFileDialog *dialog = fileDialog(parent, title, std::move(chosen));
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QFileInfo(proposed).suffix());
    dialog->selectFile(proposed);
    dialog->open();
}

} // namespace mdash::console
