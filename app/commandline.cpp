#include "commandline.h"

#include "base/textfile.h"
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
                           "Shows and administers a cluster of Metrics Dashboard. Any of its nodes will do.\n\n"
                           "Options:\n"
                           "  --profile NAME         a cluster of the list; default: the last one, unless it is production\n"
                           "  --readonly             change nothing in any cluster\n"
                           "  --tray                 open no window, only watch from the tray\n"
                           "  --connect URL          a node, such as https://node-a:3000\n"
                           "  --user NAME            who signs in, with --password-file\n"
                           "  --password-file FILE   its first line is the password\n"
                           "  --token-file FILE      its first line is the token of a service account\n"
                           "  --code-file FILE       its first line is a one-time code; --code - reads it from standard input\n"
                           "  --page PAGE            %1\n"
                           "  --picture FILE         save the page as PNG as soon as its data is there, and end\n"
                           "  --size WIDTHxHEIGHT    of the window, such as 1600x1000\n"
                           "  --look NAME            light, dark or contrast; default: as chosen in the menu, else as the desktop\n"
                           "  --language TAG         %2; default: as chosen in the menu, else as the desktop\n"
                           "  --help, --version\n\n"
                           "An address opens a cluster of the list, but never one of production.\n"
                           "Without a screen: QT_QPA_PLATFORM=offscreen\n")
        .arg(pages.join(u", "_s), Language::tags().join(u", "_s));
}

/// The first line of @p path; `-` is standard input.
Result<Secret> firstLine(const QString &option, const QString &path)
{
    QFile file(path);
    const bool isOpen = path == u'-' ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly);
    if (!isOpen)
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--%1: %2 cannot be read: %3").arg(option, path, file.errorString()));
    constexpr qint64 mostBytes = 65'536;
    const QByteArray line = decodeMarked(path == u'-' ? file.readLine() : file.read(mostBytes)).replace('\r', '\n').split('\n').first();
    if (line.isEmpty())
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--%1: the first line of %2 is empty").arg(option, path));
    return Secret(line);
}

/// At most one way to sign in is said.
Result<Credentials> credentialsIn(const QCommandLineParser &parser)
{
    const std::pair<QString, Credentials::Kind> ways[] = {{u"password-file"_s, Credentials::Kind::Password},
                                                          {u"token-file"_s, Credentials::Kind::Token},
                                                          {u"code-file"_s, Credentials::Kind::Code},
                                                          {u"code"_s, Credentials::Kind::Code}};
    Credentials credentials{.user = parser.value(u"user"_s), .secret = {}};
    QString said;
    for (const auto &[option, kind] : ways) {
        if (!parser.isSet(option))
            continue;
        if (!said.isEmpty())
            return fail(ErrorCode::InvalidInput, CommandLine::tr("--%1 and --%2: expected one of them").arg(said, option));
        said = option;
        if (option == "code"_L1 && parser.value(option) != u'-')
            return fail(ErrorCode::InvalidInput,
                        CommandLine::tr("--code: expected -, since others see the arguments of programs; or use --code-file"));
        const auto secret = firstLine(option, parser.value(option));
        if (!secret)
            return tl::unexpected(secret.error());
        credentials.kind = kind;
        credentials.secret = *secret;
    }
    if (said == "password-file"_L1 && credentials.user.isEmpty())
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--password-file: expected --user, too"));
    return credentials;
}

Result<QSize> sizeIn(const QString &text)
{
    const QSize size(text.section(u'x', 0, 0).toInt(), text.section(u'x', 1, 1).toInt());
    if (size.width() < 400 || size.height() < 300 || size.width() > 8000 || size.height() > 8000)
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--size is \"%1\", expected one like 1600x1000").arg(text));
    return size;
}

Result<std::optional<PageAddress>> addressIn(const QCommandLineParser &parser, const QStringList &pages)
{
    const QStringList words = parser.positionalArguments();
    if (words.isEmpty())
        return std::nullopt;
    if (words.size() > 1 || !isPageAddress(words.first()))
        return fail(ErrorCode::InvalidInput,
                    CommandLine::tr("unknown argument \"%1\", see --help").arg(words.value(isPageAddress(words.first()) ? 1 : 0)));
    if (parser.isSet(u"profile"_s) || parser.isSet(u"connect"_s) || parser.isSet(u"page"_s))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("An address: expected no --profile, --connect or --page"));
    return parsePageAddress(words.first(), pages);
}

/// The rest of what opens the window.
Result<Command> commandIn(const QCommandLineParser &parser, const QStringList &pages)
{
    const auto address = addressIn(parser, pages);
    if (!address)
        return tl::unexpected(address.error());
    Command command;
    command.address = *address;
    command.page = parser.value(u"page"_s);
    if (!command.page.isEmpty() && !pages.contains(command.page))
        return fail(ErrorCode::InvalidInput,
                    CommandLine::tr("--page is \"%1\", expected one of %2").arg(command.page, pages.join(u", "_s)));
    command.profile = parser.value(u"profile"_s);
    command.isReadOnly = parser.isSet(u"readonly"_s);
    command.startsInTray = parser.isSet(u"tray"_s);
    if (parser.isSet(u"profile"_s) && (command.profile.isEmpty() || parser.isSet(u"connect"_s)))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--profile: expected a name, and no --connect"));
    if (parser.isSet(u"connect"_s)) {
        const auto node = parseNodeAddress(parser.value(u"connect"_s));
        if (!node)
            return fail(ErrorCode::InvalidInput, u"--connect: "_s + node.error().detail);
        command.node = *node;
    }
    if (parser.isSet(u"size"_s)) {
        const auto size = sizeIn(parser.value(u"size"_s));
        if (!size)
            return tl::unexpected(size.error());
        command.size = *size;
    }
    command.look = parser.value(u"look"_s);
    if (parser.isSet(u"look"_s) && !QStringList{u"light"_s, u"dark"_s, u"contrast"_s}.contains(command.look))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--look is \"%1\", expected light, dark or contrast").arg(command.look));
    if (const QString language = parser.value(u"language"_s); parser.isSet(u"language"_s) && !Language::nearest(language))
        return fail(ErrorCode::InvalidInput,
                    CommandLine::tr("--language is \"%1\", expected one of %2").arg(language, Language::tags().join(u", "_s)));
    const bool namesCluster = !command.node.isEmpty() || !command.profile.isEmpty() || command.address;
    command.picture = parser.value(u"picture"_s);
    if (parser.isSet(u"picture"_s) && (command.picture.isEmpty() || !namesCluster))
        return fail(ErrorCode::InvalidInput, CommandLine::tr("--picture: expected a file, and --connect or --profile"));
    const auto credentials = credentialsIn(parser);
    if (!credentials)
        return tl::unexpected(credentials.error());
    if (!credentials->secret.isEmpty() && !namesCluster)
        return fail(ErrorCode::InvalidInput, CommandLine::tr("A password, token or code: expected --connect or --profile, too"));
    command.credentials = *credentials;
    return command;
}

bool readArguments(QCommandLineParser &parser, const QStringList &arguments)
{
    for (const QString &name : {u"connect"_s, u"user"_s, u"password-file"_s, u"token-file"_s, u"code-file"_s, u"code"_s, u"page"_s,
                                u"picture"_s, u"size"_s, u"look"_s, u"language"_s})
        parser.addOption(QCommandLineOption(name, {}, u"VALUE"_s));
    parser.addOptions({{u"profile"_s, {}, u"NAME"_s}, QCommandLineOption(u"readonly"_s), QCommandLineOption(u"tray"_s)});
    parser.addOption(QCommandLineOption(QStringList{u"h"_s, u"help"_s}));
    parser.addOption(QCommandLineOption(QStringList{u"v"_s, u"version"_s}));
    return parser.parse(QStringList{u"metrics-dashboard-console"_s} + arguments);
}

} // namespace

QString askedLanguage(const QStringList &arguments)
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
