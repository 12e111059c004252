#pragma once

#include "base/error.h"
#include "client/pageurl.h"
#include "client/signin.h"

#include <QSize>

namespace mdash::console {

/// The parsed command line.
struct Command
{
    enum class Kind { Open, Help, Version };
    Kind kind = Kind::Open;
    QString profile; // profile name; may be empty
    QUrl node; // may be empty
    bool isReadOnly = false, startsInTray = false;
    Credentials credentials;
    QString page; // page id; empty for the first page
    QString screenshot; // output file; empty for no screenshot
    QSize size;
    QString theme; // overrides the theme preference; empty to use the saved one
    std::optional<PageUrl> url; // if set, `profile`, `node` and `page` are empty
    QString helpText;
};

/// Returns the value of `--language`, or an empty string. It is read first, so that errors about the other arguments can be translated.
[[nodiscard]] QString requestedLanguage(const QStringList &arguments);

/// Parses @p arguments, which exclude the program name, and reads the secret files that they name. An error names the invalid argument.
[[nodiscard]] Result<Command> parseCommandLine(const QStringList &arguments, const QStringList &pages);

} // namespace mdash::console
