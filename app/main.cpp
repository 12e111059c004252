// Entry point of metrics-dashboard-console: parses the command line, opens the windows and runs the event loop.
#include "commandline.h"
#include "pagelist.h"
#include "shell/screenshot.h"
#include "shell/uilanguage.h"
#include "widgets/consolestyle.h"
#include "widgets/icons.h"
#include "windowmanager.h"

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

/// Message handler for --screenshot. Headless platforms print irrelevant warnings, which would hide the console's own error message.
void dropWarnings(QtMsgType type, const QMessageLogContext &, const QString &text)
{
    if (type == QtCriticalMsg || type == QtFatalMsg)
        QTextStream(stderr) << text << '\n';
}

/// Uses a temporary QCoreApplication: translation requires an application object, and --help must work without a display.
mdash::Result<Command> readCommand(int argc, char *argv[], const QStringList &arguments)
{
    const QCoreApplication application(argc, argv);
    const UiLanguage language(requestedLanguage(arguments));
    return parseCommandLine(arguments, pageIds());
}

int open(const Command &command)
{
    QApplication::setStyle(new ConsoleStyle);
    QApplication::setWindowIcon(programIcon());
    QApplication::setDesktopFileName(u"metrics-dashboard-console"_s);
    WindowManager windowManager(command, QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation));
    const auto first = windowManager.start();
    if (!first)
        return reportFatal(first.error());
    if (OpenCluster *cluster = *first; cluster && !command.screenshot.isEmpty()) {
        new Screenshot(cluster->window(), cluster->client(), *cluster->window().page(cluster->window().url().page), command.screenshot,
                       [](const mdash::Result<void> &saved) { QApplication::exit(saved ? 0 : reportFatal(saved.error())); });
    }
    const int result = QApplication::exec();
    windowManager.signOut();
    return result;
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
    if (!command->screenshot.isEmpty())
        qInstallMessageHandler(dropWarnings);
    const QApplication application(argc, argv);
    const UiLanguage language(requestedLanguage(arguments));
    return open(*command);
}
