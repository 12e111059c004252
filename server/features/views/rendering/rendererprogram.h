#pragma once

#include <QCoreApplication>
#include <QStandardPaths>

namespace mdash {

/// Path of the renderer, which stands beside the node's program; empty if it is not there.
[[nodiscard]] inline QString rendererProgram()
{
    return QStandardPaths::findExecutable(QStringLiteral("metrics-dashboard-renderer"), {QCoreApplication::applicationDirPath()});
}

} // namespace mdash
