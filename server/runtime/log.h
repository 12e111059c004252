#pragma once

#include "platform/config/settings.h"
#include "platform/feature/recentlog.h"
#include "runtime/logfile.h"

namespace mdash {

struct LogSink
{
    bool isOn = false;
    std::optional<LogLevel> level; // absent: LogOptions::level
    bool isJson = false;
};

struct LogOptions
{
    LogLevel level = LogLevel::Info;
    std::vector<std::pair<QString, LogLevel>> filters; // category, its level in every sink
    LogSink console, file;
    LogFileOptions fileOptions;
};

/// Fails with InvalidInput for a filter that is none.
[[nodiscard]] Result<LogOptions> readLogOptions(const Settings &settings);

/// From now on the log has one line a message: time, level, category, text; and nothing less important than the level. What the
/// file does not take goes to the console; RecentLog::ofProcess() gets what either takes. Call once.
void setUpLog(const LogOptions &options);

/// Closes the log file, if there is one, and logs that in a new one.
void reopenLog();

} // namespace mdash
