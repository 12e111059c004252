#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace mdash::console {

/// Opens a non-blocking dialog to select an existing file. @p kinds is a name filter such as `Profiles (*.json)`.
void chooseFileToRead(QWidget *parent, const QString &title, const QString &kinds, std::function<void(const QString &)> chosen);
/// Opens a save dialog. A name without an extension gets the extension of @p proposed.
void chooseFileToWrite(QWidget *parent, const QString &title, const QString &proposed, std::function<void(const QString &)> chosen);

} // namespace mdash::console
