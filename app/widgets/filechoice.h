#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace mdash::console {

/// Asks for a file that is there, without blocking. @p kinds is such as `Profiles (*.json)`.
void chooseFileToRead(QWidget *parent, const QString &title, const QString &kinds, std::function<void(const QString &)> chosen);
/// Asks where to save; the ending of @p proposed is added to a name that has none.
void chooseFileToWrite(QWidget *parent, const QString &title, const QString &proposed, std::function<void(const QString &)> chosen);

} // namespace mdash::console
