#pragma once

#include "platform/config/confignotice.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// The result of `check-config` for a node that will start.
struct ConfigReport
{
    ConfigNotices notices;
    QStringList reached; // with --connect
    qint64 heartbeatAt = 0; // likewise, if the node of the data directory is running in that database

    [[nodiscard]] bool hasErrors() const;
    [[nodiscard]] QString text() const;
};

/// Fails with the error that a start would give. Uses the network only if @p connects, and changes no data.
[[nodiscard]] Result<ConfigReport> checkConfiguration(const NodeOptions &options, bool connects);
/// The output of `check-config --json`.
[[nodiscard]] Result<QString> configReportJson(const NodeOptions &options, const ConfigReport &report);

} // namespace mdash
