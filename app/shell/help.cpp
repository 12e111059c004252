#include "shell/help.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDialog>
#include <QDir>
#include <QMessageBox>
#include <QPushButton>
#include <QTextBrowser>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct Help
{
    Q_DECLARE_TR_FUNCTIONS(Help)
};

/// The second place is that of a console that runs in its build directory.
QString manualPath()
{
    const QDir program(QCoreApplication::applicationDirPath());
    const QString installed = program.filePath(u"../share/doc/metrics-dashboard-console/docs/README.md"_s);
    const QString built = program.filePath(u"../../../docs/README.md"_s);
    return QDir::cleanPath(QFile::exists(installed) || !QFile::exists(built) ? installed : built);
}

} // namespace

void showManual(QWidget &window)
{
    auto *dialog = new QDialog(&window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(Help::tr("Manual"));
    dialog->resize(window.size() * 0.85);
    auto *pages = new QTextBrowser(dialog);
    pages->setAccessibleName(dialog->windowTitle());
    pages->setOpenExternalLinks(true);
    if (const QString path = manualPath(); QFile::exists(path))
        pages->setSource(QUrl::fromLocalFile(path));
    else
        pages->setPlainText(Help::tr("The manual is not installed. It belongs at %1.").arg(path));
    auto *back = new QPushButton(Help::tr("Back"), dialog);
    back->setAutoDefault(false);
    back->setEnabled(false);
    auto *column = new QVBoxLayout(dialog);
    column->addWidget(back, 0, Qt::AlignLeft);
    column->addWidget(pages);
    QObject::connect(back, &QPushButton::clicked, pages, &QTextBrowser::backward);
    QObject::connect(pages, &QTextBrowser::backwardAvailable, back, &QWidget::setEnabled);
    dialog->show();
}

void showAbout(QWidget &window)
{
    const QString text = Help::tr(
        "Metrics Dashboard Console %1 runs on Qt %2. It is free software under the GNU General Public License, and has no warranty.");
    auto *box = new QMessageBox(QMessageBox::NoIcon, Help::tr("About"),
                                text.arg(QCoreApplication::applicationVersion(), QLatin1StringView(qVersion())), QMessageBox::Ok, &window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

} // namespace mdash::console
