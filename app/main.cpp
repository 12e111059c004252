// metrics-dashboard-console: parses the command line, opens the windows, waits.
#include "commandline.h"
#include "desk.h"
#include "pagelist.h"
#include "shell/picture.h"
#include "shell/spokenlanguage.h"
#include "widgets/consolestyle.h"
#include "widgets/icons.h"

#include <QApplication>
#include <QStandardPaths>
#include <QTextStream>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::console;

namespace {

int reportFatal(const mdash::Error &error)
{
    QTextStream(stderr) << "metrics-dashboard-console: " << error.detail << '\n';
    return 1;
}

int print(const QString &text)
{
    QTextStream(stdout) << text;
    return 0;
}

/// Platforms without a screen warn of what no picture misses; whoever makes one waits for a sentence of ours.
void dropWarnings(QtMsgType type, const QMessageLogContext &, const QString &text)
{
    if (type == QtCriticalMsg || type == QtFatalMsg)
        QTextStream(stderr) << text << '\n';
}

/// With an application that needs no screen, since --help needs none; without any, nothing is translated.
mdash::Result<Command> readCommand(int argc, char *argv[], const QStringList &arguments)
{
    const QCoreApplication application(argc, argv);
    const SpokenLanguage language(askedLanguage(arguments));
    return parseCommandLine(arguments, pageIds());
}

int open(const Command &command)
{
    QApplication::setStyle(new ConsoleStyle);
    QApplication::setWindowIcon(programIcon());
    QApplication::setDesktopFileName(u"metrics-dashboard-console"_s);
    Desk desk(command, QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation));
    const auto first = desk.start();
    if (!first)
        return reportFatal(first.error());
    if (OpenCluster *cluster = *first; cluster && !command.picture.isEmpty()) {
        new Picture(cluster->window(), cluster->client(), *cluster->window().page(cluster->window().address().page), command.picture,
                    [](const mdash::Result<void> &saved) { QApplication::exit(saved ? 0 : reportFatal(saved.error())); });
    }
    const int verdict = QApplication::exec();
    desk.signOut();
    return verdict;
}

} // namespace

int main(int argc, char *argv[])
{
    QCoreApplication::setApplicationName(u"metrics-dashboard-console"_s);
    QCoreApplication::setApplicationVersion(u"" MDASH_VERSION ""_s);
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments.append(QString::fromLocal8Bit(argv[i]));
    const auto command = readCommand(argc, argv, arguments);
    if (!command)
        return reportFatal(command.error());
    if (command->kind == Command::Kind::Help)
        return print(command->helpText);
    if (command->kind == Command::Kind::Version)
        return print(u"Metrics Dashboard Console %1\n"_s.arg(QCoreApplication::applicationVersion()));
    if (!command->picture.isEmpty())
        qInstallMessageHandler(dropWarnings);
    const QApplication application(argc, argv);
    const SpokenLanguage language(askedLanguage(arguments));
    return open(*command);
}
