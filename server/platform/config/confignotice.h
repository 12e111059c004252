#pragma once

#include <QDebug>
#include <QString>

#include <vector>

namespace mdash {

/// A part of the configuration that does not work as it would in Grafana, but does not stop the node.
struct ConfigNotice
{
    /// An error is a lost protection or a sign-in problem. It fails `check-config --strict`.
    enum class Level { Error, LostFunction, Note };

    Level level = Level::Note;
    QString subject; // the names of the settings, never their values; may be empty
    QString text;

    [[nodiscard]] QString line() const { return subject.isEmpty() ? text : subject + QLatin1StringView(": ") + text; }
    void log() const { (level == Level::Error ? qCritical() : level == Level::LostFunction ? qWarning() : qInfo()).noquote() << line(); }
};
using ConfigNotices = std::vector<ConfigNotice>;

} // namespace mdash
