#include "runtime/log.h"

#include "base/json.h"

#include <QDir>
#include <QLoggingCategory>
#include <QRegularExpression>

#include <atomic>
#include <cstdio>
#include <fnmatch.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

LogLevel levelNamed(const QString &name)
{
    if (name == "trace"_L1 || name == "debug"_L1)
        return LogLevel::Debug;
    if (name == "info"_L1)
        return LogLevel::Info;
    return name == "warn"_L1 ? LogLevel::Warn : LogLevel::Error;
}

LogLevel levelOf(QtMsgType type)
{
    switch (type) {
    case QtDebugMsg: return LogLevel::Debug;
    case QtInfoMsg: return LogLevel::Info;
    case QtWarningMsg: return LogLevel::Warn;
    default: return LogLevel::Error;
    }
}

QStringList rulesFor(const QString &categories, LogLevel level)
{
    const auto rule = [&](const QString &type, LogLevel itsLevel) {
        return u"%1.%2=%3"_s.arg(categories, type, itsLevel >= level ? u"true"_s : u"false"_s);
    };
    return {rule(u"debug"_s, LogLevel::Debug), rule(u"info"_s, LogLevel::Info), rule(u"warning"_s, LogLevel::Warn)};
}

class LogWriter
{
public:
    explicit LogWriter(const LogOptions &options) : m_options(options), m_file(options.fileOptions) {}

    void write(QtMsgType type, const QMessageLogContext &context, const QString &message)
    {
        thread_local bool isWriting = false; // Qt may have something to say about the file
        const char *category = context.category ? context.category : "default";
        const auto lineFor = [&](const LogSink &sink) {
            return (sink.isJson ? jsonLine(type, category, message) : qFormatLogMessage(type, context, message).toUtf8()) + '\n';
        };
        bool isForConsole = isWriting || takes(m_options.console, type, category);
        const bool isForFile = !isWriting && takes(m_options.file, type, category);
        if (isForConsole || isForFile)
            RecentLog::ofProcess().add(levelOf(type), category, message);
        if (isForFile) {
            isWriting = true;
            const auto written = m_file.write(lineFor(m_options.file), QDateTime::currentDateTime());
            if (!m_isFileFailing.exchange(!written) && !written)
                write(QtWarningMsg, {}, written.error().detail);
            isWriting = false;
            isForConsole = isForConsole || !written;
        }
        if (isForConsole) {
            const QByteArray line = lineFor(m_options.console);
            std::fwrite(line.constData(), 1, static_cast<std::size_t>(line.size()), stderr); // whole, whatever other threads log
        }
    }

    void closeFile() { m_file.close(); }

private:
    [[nodiscard]] bool takes(const LogSink &sink, QtMsgType type, const char *category) const
    {
        const auto names = [category](const auto &filter) { return fnmatch(qPrintable(filter.first), category, 0) == 0; };
        return sink.isOn && (levelOf(type) >= sink.level.value_or(m_options.level) || std::ranges::any_of(m_options.filters, names));
    }

    static QByteArray jsonLine(QtMsgType type, const char *category, const QString &message)
    {
        std::string line;
        JsonWriter json(line);
        json.beginObject().member("t", QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs));
        json.member("level", logLevelNames[static_cast<std::size_t>(levelOf(type))])
            .member("logger", category)
            .member("msg", message)
            .endObject();
        return QByteArray::fromStdString(line);
    }

    const LogOptions m_options;
    LogFile m_file;
    std::atomic<bool> m_isFileFailing{false};
};

LogWriter *logWriter = nullptr; // never deleted: libraries log until the process has ended

LogSink readSink(const Settings &settings, const QString &section)
{
    const QString mode = section.section(u'.', 1), level = settings.text(section, u"level"_s);
    return {settings.list(u"log"_s, u"mode"_s).contains(mode, Qt::CaseInsensitive),
            level.isEmpty() ? std::nullopt : std::optional(levelNamed(level)), settings.text(section, u"format"_s) == "json"_L1};
}

LogFileOptions readLogFile(const Settings &settings)
{
    const QString section = u"log.file"_s, folder = settings.path(u"paths"_s, u"logs"_s);
    const QDir logs(folder.isEmpty() ? settings.path(u"paths"_s, u"data"_s) + u"/log"_s : folder);
    return {.path = logs.filePath(settings.text(section, u"file_name"_s)),
            .rotates = settings.boolean(section, u"log_rotate"_s),
            .rotatesDaily = settings.boolean(section, u"daily_rotate"_s),
            .maxLines = settings.integer(section, u"max_lines"_s),
            .maxBytes = qint64{1} << settings.integer(section, u"max_size_shift"_s),
            .retentionDays = settings.integer(section, u"max_days"_s)};
}

} // namespace

Result<LogOptions> readLogOptions(const Settings &settings)
{
    LogOptions log{levelNamed(settings.text(u"log"_s, u"level"_s)),
                   {},
                   readSink(settings, u"log.console"_s),
                   readSink(settings, u"log.file"_s),
                   readLogFile(settings)};
    if (settings.text(u"DEFAULT"_s, u"app_mode"_s) == "development"_L1 && !settings.isConfigured(u"log"_s, u"level"_s))
        log.level = LogLevel::Debug;
    log.console.isOn = log.console.isOn || !log.file.isOn;
    static const QRegularExpression filter(u"^([\\w.*-]+):(debug|info|warn|error|critical)$"_s);
    for (const QString &each : settings.list(u"log"_s, u"filters"_s)) {
        const auto match = filter.match(each);
        if (!match.hasMatch())
            return fail(ErrorCode::InvalidInput,
                        u"[log] filters = %1: expected a logger name and a level, such as mdash.access:warn"_s.arg(each));
        log.filters.emplace_back(match.captured(1), levelNamed(match.captured(2)));
    }
    return log;
}

void setUpLog(const LogOptions &options)
{
    const LogLevel least = std::min(options.console.level.value_or(options.level), options.file.level.value_or(options.level));
    QStringList rules{u"*.debug=false"_s}; // of libraries
    rules += rulesFor(least == LogLevel::Debug ? u"mdash.*"_s : u"*"_s, least);
    for (const auto &[category, level] : options.filters)
        rules += rulesFor(category, level);
    QLoggingCategory::setFilterRules(rules.join(u'\n'));
    qSetMessagePattern(u"%{time yyyy-MM-ddTHH:mm:ss.zzzt} "
                       "%{if-debug}debug%{endif}%{if-info}info%{endif}%{if-warning}warn%{endif}%{if-critical}error%{endif}%{if-fatal}error%{endif} "
                       "%{if-category}%{category} %{endif}%{message}"_s);
    logWriter = new LogWriter(options);
    qInstallMessageHandler(
        [](QtMsgType type, const QMessageLogContext &context, const QString &message) { logWriter->write(type, context, message); });
}

void reopenLog()
{
    if (!logWriter)
        return;
    logWriter->closeFile();
    qInfo("received SIGHUP, and reopened the log");
}

} // namespace mdash
