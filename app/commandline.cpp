#include "commandline.h"

#include "base/textfile.h"
#include "base/try.h"
#include "client/nodeaddress.h"
#include "languages/language.h"

#include <QCommandLineParser>
#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct CommandLine
{
    Q_DECLARE_TR_FUNCTIONS(CommandLine)
};

QString helpText(const QStringList &pages)
{
    return CommandLine::tr("Usage: metrics-dashboard-console [options] [mdash://PROFILE/PAGE?object=…&filter=…]\n\n"
                           "Monitors and administers a Metrics Dashboard cluster through any of its nodes.\n\n"
                           "Options:\n"
                           "  --profile NAME         open a saved cluster profile; default: the last one used, unless it is production\n"
                           "  --readonly             disable changes in all clusters\n"
                           "  --tray                 monitor from the system tray without opening a window\n"
                           "  --connect URL          connect to a node, such as https://node-a:3000\n"
                           "  --user NAME            sign in as this user; use with --password-file\n"
                           "  --password-file FILE   read the password from the first line of FILE\n"
                           "  --token-file FILE      read a service account token from the first line of FILE\n"
                           "  --code-file FILE       read a one-time code from the first line of FILE; --code - reads standard input\n"
                           "  --page PAGE            %1\n"
                           "  --screenshot FILE      save the page as PNG when its data has loaded, then exit\n"
                           "  --size WIDTHxHEIGHT    window size, such as 1600x1000\n"
                           "  --theme NAME           light, dark or contrast; default: the menu setting, or the system theme\n"
                           "  --language TAG         %2; default: the menu setting, or the system language\n"
                           "  --help, --version\n\n"
                           "An mdash:// link opens a saved profile, unless it is a production cluster.\n"
                           "To run without a display, set QT_QPA_PLATFORM=offscreen.\n")
        .arg(pages.join(u", "_s), Language::tags().join(u", "_s));
}

/// Reads the first line of @p path. `-` means standard input.
Result<Secret> firstLine(const QString &option, const QString &path)
{
    QFile file(path);
    const bool isOpen = path == u'-' ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly);
    if (!isOpen)
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--%1: %2 cannot be read: %3").arg(option, path, file.errorString()));
    constexpr qint64 maxBytes = 65'536;
    const QByteArray line = decodeMarked(path == u'-' ? file.readLine() : file.read(maxBytes)).replace('\r', '\n').split('\n').first();
    if (line.isEmpty())
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--%1: the first line of %2 is empty").arg(option, path));
    return Secret(line);
}

/// Fails if more than one sign-in method is given.
Result<Credentials> credentialsIn(const QCommandLineParser &parser)
{
    const std::pair<QString, Credentials::Kind> ways[] = {{u"password-file"_s, Credentials::Kind::Password},
                                                          {u"token-file"_s, Credentials::Kind::Token},
                                                          {u"code-file"_s, Credentials::Kind::Code},
                                                          {u"code"_s, Credentials::Kind::Code}};
    Credentials credentials{.user = parser.value(u"user"_s), .secret = {}};
    QString text;
    for (const auto &[option, kind] : ways) {
        if (!parser.isSet(option))
            continue;
        if (!text.isEmpty())
            return fail(ErrorCode::InvalidInput, CommandLine::tr("--%1 and --%2 cannot be used together").arg(text, option));
        text = option;
        if (option == "code"_L1 && parser.value(option) != u'-')
            return fail(
                ErrorCode::InvalidInput,
                CommandLine::tr(
                    "--code accepts only - (standard input), because other users can see command line arguments. You can also use --code-file"));
        const auto secret = TRY(firstLine(option, parser.value(option)));
        credentials.kind = kind;
        credentials.secret = secret;
    }
    if (text == "password-file"_L1 && credentials.user.isEmpty())
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--password-file requires --user"));
    return credentials;
}

Result<QSize> sizeIn(const QString &text)
{
    const QSize size(text.section(u'x', 0, 0).toInt(), text.section(u'x', 1, 1).toInt());
    if (size.width() < 400 || size.height() < 300 || size.width() > 8000 || size.height() > 8000)
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--size is \"%1\", expected a size such as 1600x1000").arg(text));
    return size;
}

Result<std::optional<PageUrl>> addressIn(const QCommandLineParser &parser, const QStringList &pages)
{
    const QStringList words = parser.positionalArguments();
    if (words.isEmpty())
        return std::nullopt;
    if (words.size() > 1 || !isPageUrl(words.first()))
        return fail(ErrorCode::InvalidInput,
                    CommandLine::tr("unknown argument \"%1\", see --help").arg(words.value(isPageUrl(words.first()) ? 1 : 0)));
    if (parser.isSet(u"profile"_s) || parser.isSet(u"connect"_s) || parser.isSet(u"page"_s))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("An mdash:// link cannot be used with --profile, --connect or --page"));
    return parsePageUrl(words.first(), pages);
}

/// Parses the options of Command::Kind::Open.
Result<Command> commandIn(const QCommandLineParser &parser, const QStringList &pages)
{
    const auto url = TRY(addressIn(parser, pages));
    Command command;
    command.url = url;
    command.page = parser.value(u"page"_s);
    if (!command.page.isEmpty() && !pages.contains(command.page))
        return fail(ErrorCode::InvalidInput,
                    CommandLine::tr("--page is \"%1\", expected one of %2").arg(command.page, pages.join(u", "_s)));
    command.profile = parser.value(u"profile"_s);
    command.isReadOnly = parser.isSet(u"readonly"_s);
    command.startsInTray = parser.isSet(u"tray"_s);
    if (parser.isSet(u"profile"_s) && (command.profile.isEmpty() || parser.isSet(u"connect"_s)))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--profile requires a name and cannot be used with --connect"));
    if (parser.isSet(u"connect"_s)) {
        const auto node = parseNodeAddress(parser.value(u"connect"_s));
        if (!node)
            return fail(ErrorCode::InvalidInput, u"--connect: "_s + node.error().detail);
        command.node = *node;
    }
    if (parser.isSet(u"size"_s)) {
        command.size = TRY(sizeIn(parser.value(u"size"_s)));
    }
    command.theme = parser.value(u"theme"_s);
    if (parser.isSet(u"theme"_s) && !QStringList{u"light"_s, u"dark"_s, u"contrast"_s}.contains(command.theme))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--theme is \"%1\", expected light, dark or contrast").arg(command.theme));
    if (const QString language = parser.value(u"language"_s); parser.isSet(u"language"_s) && !Language::nearest(language))
        return fail(ErrorCode::InvalidInput,
                    CommandLine::tr("--language is \"%1\", expected one of %2").arg(language, Language::tags().join(u", "_s)));
    const bool namesCluster = !command.node.isEmpty() || !command.profile.isEmpty() || command.url;
    command.screenshot = parser.value(u"screenshot"_s);
    if (parser.isSet(u"screenshot"_s) && (command.screenshot.isEmpty() || !namesCluster))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--screenshot requires a file name, and --connect or --profile"));
    const auto credentials = TRY(credentialsIn(parser));
    if (!credentials.secret.isEmpty() && !namesCluster)
        return fail(ErrorCode::InvalidInput, CommandLine::tr("A password, token or code requires --connect or --profile"));
    command.credentials = credentials;
    return command;
}

bool readArguments(QCommandLineParser &parser, const QStringList &arguments)
{
    for (const QString &name : {u"connect"_s, u"user"_s, u"password-file"_s, u"token-file"_s, u"code-file"_s, u"code"_s, u"page"_s,
                                u"size"_s, u"language"_s, u"screenshot"_s, u"theme"_s})
        parser.addOption(QCommandLineOption(name, {}, u"VALUE"_s));
    parser.addOptions({{u"profile"_s, {}, u"NAME"_s}, QCommandLineOption(u"readonly"_s), QCommandLineOption(u"tray"_s)});
    parser.addOption(QCommandLineOption(QStringList{u"h"_s, u"help"_s}));
    parser.addOption(QCommandLineOption(QStringList{u"v"_s, u"version"_s}));
    return parser.parse(QStringList{u"metrics-dashboard-console"_s} + arguments);
}

} // namespace

QString requestedLanguage(const QStringList &arguments)
{
    QCommandLineParser parser;
    readArguments(parser, arguments);
    return parser.value(u"language"_s);
}

Result<Command> parseCommandLine(const QStringList &arguments, const QStringList &pages)
{
    QCommandLineParser parser;
    if (!readArguments(parser, arguments))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("%1 See --help.").arg(parser.errorText()));
    if (parser.isSet(u"help"_s) || parser.isSet(u"version"_s)) {
        Command command;
        command.kind = parser.isSet(u"help"_s) ? Command::Kind::Help : Command::Kind::Version;
        command.helpText = helpText(pages);
        return command;
    }
    return commandIn(parser, pages);
}

} // namespace mdash::console
