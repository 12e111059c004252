#pragma once

#include <QCoreApplication>
#include <QStandardPaths>

namespace mdash {

/// The path of the renderer, which is installed next to the server executable. Empty if it is missing.
[[nodiscard]] inline QString rendererProgram()
{
    return QStandardPaths::findExecutable(QStringLiteral("metrics-dashboard-renderer"), {QCoreApplication::applicationDirPath()});
}

} // namespace mdash
