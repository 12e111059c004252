// metrics-dashboard-console: parses the command line, gives the window its pages, waits.
#include "commandline.h"
#include "pages/alerting/hapage.h"
#include "pages/dashboards/dashboardspage.h"
#include "pages/licence/licencepage.h"
#include "pages/overview/overviewpage.h"
#include "pages/users/userspage.h"
#include "shell/connectpanel.h"
#include "shell/mainwindow.h"
#include "shell/picture.h"
#include "shell/spokenlanguage.h"
#include "widgets/consolestyle.h"
#include "widgets/icons.h"

#include <QApplication>
#include <QDir>
#include <QEventLoop>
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

QString fileOf(const QString &name)
{
    return QDir(QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation)).filePath(name);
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
    return parseCommandLine(arguments, {u"overview"_s, u"users"_s, u"dashboards"_s, u"alerting/ha"_s, u"licence"_s});
}

int open(const Command &command)
{
    QApplication::setStyle(new ConsoleStyle);
    QApplication::setWindowIcon(icon(u"chart-line"_s));
    ClusterClient client(fileOf(u"certificates.json"_s));
    ClusterNews news(client);
    Jobs jobs;
    Looks looks;
    if (command.looks)
        looks.choose(*command.looks);
    MainWindow window(client, news, jobs, looks);
    window.add(new OverviewPage(client, news));
    window.add(new UsersPage(client, jobs));
    window.add(new DashboardsPage(client, jobs));
    window.add(new HaPage(client, news));
    window.add(new LicencePage(client, jobs));
    window.go(command.page);
    if (command.size.isValid())
        window.resize(command.size);
    window.connectPanel().setAddress(command.node.toString(), command.credentials.user);
    if (!command.node.isEmpty())
        client.open(command.node, command.credentials);
    if (!command.picture.isEmpty()) {
        new Picture(window, client, *window.page(command.page), command.picture,
                    [](const mdash::Result<void> &saved) { QApplication::exit(saved ? 0 : reportFatal(saved.error())); });
    }
    window.show();
    const int verdict = QApplication::exec();
    QEventLoop last;
    client.signOut(&last, [&last] { last.quit(); });
    last.exec();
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
